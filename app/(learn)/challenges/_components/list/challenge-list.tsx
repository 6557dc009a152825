"use client";
import { itemHref, listHref } from "@/app/_shared/homework/links";
import { buttonClass } from "@/app/_shared/ui/button";
import { cx } from "@/app/_shared/ui/cx";
import { Notice } from "@/app/_shared/ui/notice";
import { isSingleFile, samePageHref } from "@/app/_shared/ui/page-links";
import { KeepProgress } from "@/app/(learn)/_shared/progress/keep-progress";
import { useHomeworkSet } from "@/app/(learn)/_shared/progress/use-course";
import { useProgress } from "@/app/(learn)/_shared/progress/use-progress";
import { chaptersOf } from "@/lib/teaching/challenge/homework/course";
import { countSolved, statusOf } from "@/lib/teaching/challenge/homework/status";
import { Chapter } from "./chapter";
import { ProgressPanel } from "./progress-panel";

/** The course, or the homework set named in the address, with this browser's progress. */
export function ChallengeList() {
  const { ids, items, hasUnknownIds } = useHomeworkSet();
  const { progress } = useProgress();
  const isHomework = ids.length > 0;
  const next = items.find((item) => !["solved", "revealed"].includes(statusOf(item, progress)));
  const hasStarted = items.some((item) => statusOf(item, progress) !== "new");
  return (
    <main className="board min-h-page lg:grid lg:grid-cols-[57.5%_42.5%]">
      <div className="px-6 pt-6 pb-12 lg:pr-14 lg:pl-10">
        <h1 className="font-strong text-[2.375rem] leading-none tracking-display">
          {isHomework ? "Homework" : "Challenges"}
        </h1>
        <p className="mt-3 text-lg text-muted">
          Break a claim about a cluster, fix the cluster, then design your own. Take them in any order.{" "}
          {isHomework && !isSingleFile && (
            <a href={listHref([])} className="underline underline-offset-4">
              Show all challenges
            </a>
          )}
        </p>
        {hasUnknownIds && (
          <div role="alert" className="mt-4">
            <Notice look="warn" title="Part of this homework link was not recognised">
              It may be incomplete, or from a newer version of Faultline. Ask your teacher for it again.
            </Notice>
          </div>
        )}
        <div className="mt-4 empty:hidden">
          <KeepProgress />
        </div>
        <div className="mt-4 flex flex-wrap items-center gap-x-5 gap-y-2">
          {next !== undefined && (
            <a
              href={itemHref(next, ids)}
              className={cx(buttonClass("main", "large"), "py-2 text-center max-sm:w-full")}
            >
              {hasStarted ? "Continue" : "Start"}: {next.title}
            </a>
          )}
          <a
            href={samePageHref("#your-progress")}
            className="py-2.5 text-base underline underline-offset-4 lg:not-focus:sr-only"
          >
            {isSingleFile ? "Hand in" : "Hand in or set homework"}
          </a>
        </div>
        {chaptersOf(items).map((chapter) => (
          <Chapter
            key={chapter.title}
            title={chapter.title}
            items={chapter.items}
            progress={progress}
            setIds={ids}
          />
        ))}
      </div>
      <div className="border-line bg-surface max-lg:border-t lg:border-l">
        <ProgressPanel solved={countSolved(items, progress)} total={items.length} setIds={ids} />
      </div>
    </main>
  );
}
