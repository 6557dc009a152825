"use client";
import { useEffect, useMemo, useState } from "react";
import { listHref, shareableUrl } from "@/app/_shared/homework/links";
import { Button } from "@/app/_shared/ui/button";
import { TextField } from "@/app/_shared/ui/field";
import { Modal } from "@/app/_shared/ui/modal";
import { isSingleFile } from "@/app/_shared/ui/page-links";
import type { CourseItem } from "@/lib/teaching/challenge/homework/course";
import { countSolved, statusOf } from "@/lib/teaching/challenge/homework/status";
import {
  maxNameChars,
  type Progress,
  type Submission,
  submissionOf,
} from "@/lib/teaching/challenge/homework/submission";
import { LinkField } from "./link-field";
import { StatusBadge } from "./status-badge";
import { recordName } from "./store";
import { downloadSubmission } from "./submission-file";
import { submissionFragment } from "./submission-link";
import { useHomeworkSet } from "./use-course";
import { useProgress } from "./use-progress";

/** Some chat programs cut messages at this length. */
const safeLinkChars = 2000;

type HomeworkSet = ReturnType<typeof useHomeworkSet>;

/** Opens a dialog that offers this browser's progress as a file and, if the page has an address, as a link. */
export function ShareProgress({ className }: { readonly className: string }) {
  const [isOpen, setOpen] = useState(false);
  const { isLoaded } = useProgress();
  const set = useHomeworkSet();
  const isHomework = set.ids.length > 0;
  return (
    <>
      <button type="button" className={className} disabled={!isLoaded} onClick={() => setOpen(true)}>
        {isHomework ? "Hand in" : "Share progress"}
      </button>
      {isOpen && (
        <Modal
          title={isHomework ? "Hand in your homework" : "Share your progress"}
          onClose={() => setOpen(false)}
        >
          <ShareOptions {...set} />
        </Modal>
      )}
    </>
  );
}

function ShareOptions({ ids, items }: HomeworkSet) {
  const { progress } = useProgress();
  const submission = useMemo(() => submissionOf(progress, ids, new Date().toISOString()), [progress, ids]);
  const isHomework = ids.length > 0;
  const needsName = isHomework && progress.name.trim() === "";
  return (
    <div className="mt-2 grid grid-cols-1 gap-3 whitespace-normal">
      {isHomework && <Score items={items} progress={progress} />}
      <p className="text-muted">
        Send the {isSingleFile ? "file" : "link or the file"} to your teacher, or import it on another device.
        It holds your finished acts, moves, designs and code so far, and which hints and solutions you saw.
        Make a new one after doing more.
      </p>
      <TextField
        label={isHomework ? "Your name" : "Your name (optional)"}
        hint={isHomework ? "Required. If marking is anonymous, type your candidate number." : undefined}
        required={isHomework}
        value={progress.name}
        maxLength={maxNameChars}
        dir="auto"
        autoComplete="name"
        autoCapitalize="words"
        onChange={(event) => recordName(event.target.value)}
      />
      {!isSingleFile && <ProgressLink submission={needsName ? null : submission} />}
      <form method="dialog" className="flex flex-wrap justify-between gap-2">
        <Button
          tone={isSingleFile ? "main" : "plain"}
          disabled={needsName}
          onClick={() => downloadSubmission(submission)}
        >
          Download file
        </Button>
        <Button type="submit">Close</Button>
      </form>
    </div>
  );
}

/** The score, and the items that earn nothing yet. */
function Score({ items, progress }: { readonly items: readonly CourseItem[]; readonly progress: Progress }) {
  const solved = countSolved(items, progress);
  const unsolved = items.filter((item) => statusOf(item, progress) !== "solved");
  return (
    <div>
      <p className="font-strong text-title">{`You have solved ${solved} of ${items.length}.`}</p>
      {unsolved.length > 0 && (
        <>
          <p className="mt-1">If you hand in now, you get no marks for:</p>
          <ul className="mt-1 text-label">
            {unsolved.map((item) => {
              const status = statusOf(item, progress);
              return (
                <li key={item.id} className="flex justify-between gap-4 border-t border-line py-1.5">
                  {item.title}
                  <span className="shrink-0 text-muted">
                    {status === "new" ? "Not started" : <StatusBadge status={status} />}
                  </span>
                </li>
              );
            })}
          </ul>
        </>
      )}
    </div>
  );
}

/** Empty without a submission and while compressing, so that an outdated link is never copied. */
function ProgressLink({ submission }: { readonly submission: Submission | null }) {
  const [made, setMade] = useState<{ readonly submission: Submission; readonly link: string } | null>(null);
  useEffect(() => {
    if (submission === null) return;
    let isCurrent = true;
    void submissionFragment(submission).then((fragment) => {
      if (isCurrent)
        setMade({ submission, link: shareableUrl(`${listHref(submission.set ?? [])}#${fragment}`) });
    });
    return () => {
      isCurrent = false;
    };
  }, [submission]);
  const link = made?.submission === submission ? made.link : "";
  return (
    <>
      <LinkField label="Progress link" link={link} />
      {link.length > safeLinkChars && (
        <p className="text-note text-muted">Some chat programs cut links this long. The file is safer.</p>
      )}
    </>
  );
}
