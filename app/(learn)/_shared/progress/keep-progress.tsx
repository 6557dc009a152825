import { useSyncExternalStore } from "react";
import { hasUnsavedProgress, subscribeToProgress } from "@/app/_shared/drafts/storage";
import { isLasting } from "@/app/_shared/homework/links";
import { Button } from "@/app/_shared/ui/button";
import { Notice } from "@/app/_shared/ui/notice";
import { isSingleFile } from "@/app/_shared/ui/page-links";
import { useHydrated } from "@/app/_shared/ui/use-hydrated";
import { submissionOf } from "@/lib/teaching/challenge/homework/submission";
import { currentProgress } from "./store";
import { downloadSubmission } from "./submission-file";
import { useHomeworkSet } from "./use-course";

/**
 * Offers the progress file when the browser's copy is at risk: as soon as the browser refuses to store it, or after an
 * item of homework at an address that may not last, because a browser keeps its storage by address.
 */
export function KeepProgress({ isItemDone = false }: { readonly isItemDone?: boolean }) {
  const isUnsaved = useSyncExternalStore(subscribeToProgress, hasUnsavedProgress, () => false);
  const { ids } = useHomeworkSet();
  const isTemporary = useHydrated() && !isSingleFile && !isLasting(location.href);
  if (!isUnsaved && !(isTemporary && isItemDone && ids.length > 0)) return null;
  const save = () => downloadSubmission(submissionOf(currentProgress(), ids, new Date().toISOString()));
  return (
    <div role={isUnsaved ? "alert" : "status"} className="w-full">
      <Notice
        look={isUnsaved ? "warn" : "info"}
        title={isUnsaved ? "This browser cannot store your progress" : "This address may not work tomorrow"}
      >
        <p>
          {isUnsaved ? "Download it before you leave or reload this page." : "Keep a copy of your progress."}{" "}
          You can import the file later.
        </p>
        <Button className="mt-2" onClick={save}>
          Download progress file
        </Button>
      </Notice>
    </div>
  );
}
