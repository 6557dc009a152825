import { withSet } from "@/app/_shared/homework/links";
import { buttonClass } from "@/app/_shared/ui/button";
import { ConfirmButton } from "@/app/_shared/ui/confirm";
import { challengeHref, isSingleFile } from "@/app/_shared/ui/page-links";
import { ProgressBar } from "@/app/_shared/ui/progress-bar";
import { ShareProgress } from "@/app/(learn)/_shared/progress/share-progress";
import { deleteProgress } from "@/app/(learn)/_shared/progress/store";
import { useProgress } from "@/app/(learn)/_shared/progress/use-progress";
import { formatCount } from "@/lib/protocol/format";
import { forgetPlayStates } from "../play/play-state";
import { ImportProgress } from "./import-progress";
import { SetHomework } from "./set-homework";

type Props = { readonly solved: number; readonly total: number; readonly setIds: readonly string[] };

export function ProgressPanel({ solved, total, setIds }: Props) {
  const { acts } = useProgress().progress;
  return (
    <div id="your-progress" className="top-0 px-6 pt-6 pb-12 text-base lg:sticky lg:px-10">
      <h2 className="font-strong text-[2.375rem] leading-none tracking-display">{`${solved} of ${total} solved`}</h2>
      <ProgressBar label="Solved" value={solved} max={total} />
      {acts && (
        <p className="mt-4">You have also finished {formatCount(acts.length, "act")} of the lectures.</p>
      )}
      <p className="mt-4 text-muted">
        Your progress is stored in this browser, and you need no account. Share it to hand in homework or to
        continue on another device.
        {(solved > 0 || acts) &&
          " A browser may delete it without warning, as Safari does after a week without a visit, so keep a copy."}
      </p>
      <div className="mt-4 flex flex-wrap gap-2">
        <ShareProgress className={buttonClass("main", "normal")} />
        <ImportProgress />
        <ConfirmButton
          text="Start again"
          tone="quiet"
          question="Delete your progress?"
          explain="This deletes your name, finished acts, moves, designs and merge code from this browser, for every homework and take-home file. Links and files that you have shared still work."
          confirm="Delete"
          onConfirm={() => {
            deleteProgress();
            forgetPlayStates();
          }}
        />
      </div>
      {!isSingleFile && <ForTeachers setIds={setIds} />}
    </div>
  );
}

function ForTeachers({ setIds }: Pick<Props, "setIds">) {
  return (
    <>
      <h2 className="mt-8 border-t border-line pt-7 font-strong text-title">For teachers</h2>
      <p className="mt-2 text-muted">
        Choose some challenges and send them to your class. Add the links or files that come back to get a
        table of results. This verifies the solutions, not who wrote them.
      </p>
      <div className="mt-4 flex flex-wrap gap-2">
        <SetHomework setIds={setIds} />
        <a href={withSet(challengeHref("review"), setIds)} className={buttonClass("plain", "normal")}>
          Homework review
        </a>
      </div>
    </>
  );
}
