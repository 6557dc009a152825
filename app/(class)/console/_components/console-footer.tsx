import type { RunCommands } from "@/app/_shared/fault-controls/commands";
import { MechanismsButton } from "@/app/_shared/mechanisms/mechanisms-button";
import { describeAsleep } from "@/app/_shared/results/disruption-text";
import { plural } from "@/app/_shared/results/figures/figure";
import { isPlayed } from "@/app/_shared/results/wording";
import { type NameOf, namesOfClass } from "@/app/_shared/site/names";
import { LossMark } from "@/app/_shared/site/site-mark";
import { isToldByTotals, lossWordsOf } from "@/app/_shared/site/situation-text";
import { ConfirmButton } from "@/app/_shared/ui/confirm";
import { studentsHere } from "@/app/(class)/_shared/lab/attendance";
import { findingsOf } from "@/lib/analysis/results/findings";
import { abridge, cityOf, describeUnseenWrites, formatCount, listOf, lossWords } from "@/lib/protocol/format";
import type { LessonSnapshot } from "@/lib/protocol/lab/lesson";
import type { LabSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { isSiteRunning } from "@/lib/protocol/view";
import { tasks } from "@/lib/teaching/lesson/tasks";

const maxListedNames = 2;

/** Class summary: attendance, progress on the current task and lost writes. */
export function ConsoleFooter({
  lab,
  pod,
  run,
  onDetails,
  children,
}: {
  readonly lab: LabSnapshot;
  readonly pod: PodSnapshot | null;
  readonly run: RunCommands;
  readonly onDetails: () => void;
  /** Further buttons, shown beside Details. */
  readonly children: React.ReactNode;
}) {
  const presentCount =
    lab.cities.length > 0 ? studentsHere(lab) : (pod?.sites.filter(isSiteRunning).length ?? 0);
  const here = `${plural(presentCount, lab.cities.length > 0 || presentCount === 0 ? "student" : "site")} here`;
  const bots = lab.cities.filter((city) => city.isHere && city.isBot).length;
  const act = lab.lesson?.act ?? null;
  // After a "What if?", the cluster that counted the act's writes is gone.
  const done = act === null || act.isReview || (pod === null && !act.poll) ? null : progressLabel(act);
  const asleep = describeAsleep(lab);
  const pendingSites = lab.teacher === null || done === null ? [] : lab.teacher.quiet;
  const losses = lossCountOf(lab, pod);
  const page = lab.pagePreviews?.find((each) => each.pod === pod?.id)?.merge;
  const dropped = page === undefined ? 0 : page.crdt.kept - page.lww.kept;
  const doneCount = act?.poll ? act.answered : (lab.teacher?.done ?? 0);
  const answered = lab.lesson?.stop?.turnout?.answered;
  return (
    <footer className="flex flex-wrap items-baseline gap-x-6 gap-y-1 text-base">
      <Count value={presentCount} label={bots === 0 ? here : `${here}, and ${formatCount(bots, "bot")}`} />
      {asleep !== null && (
        <div className="flex items-baseline gap-2 rounded-lg bg-line ps-2.5">
          <p className="py-1 font-strong">{asleep}</p>
          <ConfirmButton
            size="small"
            tone="quiet"
            text="Remove"
            label="Remove absent students"
            question="Remove everyone who is asleep or away?"
            explain="Use this if they have left, or have joined again from another address. Their sites’ data and unmarked answers are deleted. Earlier results are kept."
            confirm="Remove"
            onConfirm={() => void run("The absent students were removed", { do: "kickAbsent" })}
          />
        </div>
      )}
      {done !== null && <Count value={doneCount} label={`${doneCount === 1 ? "has" : "have"} ${done}`} />}
      {answered !== undefined && (
        <Count value={answered} label={`${answered === 1 ? "has" : "have"} answered`} />
      )}
      {pendingSites.length > 0 && (
        <Count
          value={pendingSites.length}
          label={`not yet: ${listPending(pendingSites, namesOfClass(lab))}`}
        />
      )}
      {dropped > 0 && (
        <Count
          value={dropped}
          label={`page ${dropped === 1 ? "edit" : "edits"} dropped by last-write-wins`}
        />
      )}
      {losses && (losses.count > 0 || dropped === 0) && (
        <Count
          value={losses.count}
          prefix={losses.atLeast}
          label={`${plural(losses.count, "write")} ${losses.fate}`}
          mark={losses.count > 0 && <LossMark className="mr-1.5 inline size-5 align-baseline" />}
        />
      )}
      {losses?.absent && (
        <p className="text-muted">{describeUnseenWrites(losses.absent.map(cityOf), losses.count)}</p>
      )}
      <div className="ml-auto flex flex-wrap gap-x-6">
        {children}
        {pod !== null && <MechanismsButton lab={lab} pod={pod} />}
        <button type="button" className="min-h-10 font-city" onClick={onDetails}>
          Details
        </button>
      </div>
    </footer>
  );
}

/** The pod's running count includes background traffic, so an act's losses are shown only with its result. */
function lossCountOf({ lesson }: LabSnapshot, pod: PodSnapshot | null) {
  if (lesson === null)
    return pod && !isToldByTotals(pod)
      ? { count: pod.figures.lostWrites, absent: pod.mayHaveSaved, ...lossWordsOf(pod) }
      : null;
  const act = lesson.acts[lesson.act?.index ?? -1];
  // A sentence has an outcome under each rule, and "0 lost" would deny what last-write-wins dropped.
  if (!isPlayed(act) || act.result.sentence !== undefined) return null;
  const { lost: count, mayHaveSaved } = findingsOf(act).result.writes;
  const absent = mayHaveSaved.length > 0 ? mayHaveSaved : undefined;
  return { count, absent, ...lossWords(count, absent !== undefined, "lost in this act") };
}

/** "Lima (3), Tokyo, Lagos and 4 more", given each pending student's city. The cities with the most come first. */
function listPending(sites: readonly string[], nameOf: NameOf): string {
  const counts = new Map<string, number>();
  for (const site of sites) counts.set(site, (counts.get(site) ?? 0) + 1);
  const listed = abridge(
    [...counts].sort(([, a], [, b]) => b - a),
    maxListedNames,
  ).shown;
  const more = listed.reduce((rest, [, count]) => rest - count, sites.length);
  const names = listed.map(([site, count]) => (count > 1 ? `${nameOf(site)} (${count})` : nameOf(site)));
  return listOf(more > 0 ? [...names, `${more} more`] : names);
}

function Count({
  value,
  label,
  mark,
  prefix,
}: {
  readonly value: number | string;
  readonly label: string;
  readonly mark?: React.ReactNode;
  readonly prefix?: React.ReactNode;
}) {
  return (
    <p>
      {mark}
      {prefix}
      <b className="mr-1.5 text-[1.625rem] leading-none font-strong tracking-[-0.03em]">{value}</b>
      {label}
    </p>
  );
}

/** The current task as a past participle; null if there is no task. */
function progressLabel({ poll, check, terms, task }: NonNullable<LessonSnapshot["act"]>): string | null {
  if (poll) return poll.kind === "choice" ? "chosen" : "answered";
  return check || terms ? null : tasks[task.do].done;
}
