import { useSyncExternalStore } from "react";
import { hasUnsavedProgress, subscribeToProgress } from "@/app/_shared/drafts/storage";
import { useTemporaryAddress } from "@/app/_shared/homework/use-temporary-address";
import { Button } from "@/app/_shared/ui/button";
import { Notice } from "@/app/_shared/ui/notice";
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
  const isTemporary = useTemporaryAddress();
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
