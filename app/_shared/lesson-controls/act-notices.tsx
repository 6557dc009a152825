import { type ReactNode, useState, useTransition } from "react";
import type { RunCommands } from "@/app/_shared/fault-controls/commands";
import { blockerTexts } from "@/app/_shared/results/disruption-text";
import { describeUnreachable } from "@/app/_shared/results/result-text";
import { accountOf, isPlayed } from "@/app/_shared/results/wording";
import type { NameOf } from "@/app/_shared/site/names";
import { Button } from "@/app/_shared/ui/button";
import { formatCount } from "@/lib/protocol/format";
import type { LessonSnapshot } from "@/lib/protocol/lab/lesson";
import type { TeacherSnapshot } from "@/lib/protocol/lab/teacher";
import { actNumber } from "@/lib/teaching/lesson/upcoming";
import type { RunLessonCommand } from "./rerun-warning";

type Props = {
  readonly lesson: LessonSnapshot;
  readonly teacher: TeacherSnapshot | null;
  /** Number of connected cities, including bots. */
  readonly here: number;
  readonly nameOf: NameOf;
  readonly run: RunCommands;
  readonly runLessonCommand: RunLessonCommand;
  /** Leaves out the result, for a page that has the projector beside it. */
  readonly isBrief?: boolean;
};

/** What the current act is waiting for or its result, and what the teacher can do about it. */
export function ActNotices({
  lesson: { act, acts },
  teacher,
  here,
  nameOf,
  run,
  runLessonCommand,
  isBrief = false,
}: Props) {
  if (act === null) return null;
  const { meantFor, slowNetwork, stalled, upcomingShortfall } = teacher ?? {};
  const shown = acts[act.index];
  const { result, headline, notes } =
    act.step === "explain" && isPlayed(shown) ? accountOf(shown, nameOf) : {};
  const status = act.blockedBy === undefined ? (act.waitingFor ?? (isBrief ? null : notes)) : null;
  const restart = { act: act.id, run, runLessonCommand };
  return (
    <>
      {act.blockedBy !== undefined && (
        <p role="alert" className="mt-3 rounded-2xl border-3 border-text bg-line px-4 py-3">
          <b className="block text-lead leading-tight font-strong">{blockerTexts[act.blockedBy].problem}</b>{" "}
          {blockerTexts[act.blockedBy].remedy}
        </p>
      )}
      {/* A laptop shows it on the copy of the projector, which a screen reader cannot enter. */}
      {headline && !isBrief && (
        <p role="status" aria-label="Result" className="mt-3 text-lead leading-tight font-strong lg:sr-only">
          {headline.join(" ")}
        </p>
      )}
      {status && (
        <p role="status" className="mt-3 text-muted">
          {status}
        </p>
      )}
      {slowNetwork && (
        <SlowNetwork
          {...restart}
          {...slowNetwork}
          nameOf={nameOf}
          runLessonCommand={result && !result.verdict.inconclusive ? runLessonCommand : run}
        />
      )}
      {result?.verdict.inconclusive != null && slowNetwork?.maxSites === undefined && (
        <RestartAct
          {...restart}
          bots={0}
          // There is no answer to lose, so this needs no confirmation.
          runLessonCommand={run}
          why="No answer is marked."
          label="Run this act again"
        />
      )}
      {meantFor !== undefined && (
        <RestartAct
          {...restart}
          bots={meantFor - here}
          why={`This act is designed for ${meantFor} sites.`}
          label={meantFor > here ? `Add ${formatCount(meantFor - here, "bot")}` : "Restart with everyone"}
        />
      )}
      {upcomingShortfall && <BotsForNextAct {...upcomingShortfall} acts={acts} run={run} />}
      {stalled !== undefined && !act.isReview && (
        <RestartAct
          {...restart}
          bots={stalled.botsNeeded}
          // Ask before discarding a result, but not before discarding a stalled run.
          runLessonCommand={act.step === "explain" ? runLessonCommand : run}
          why={`Nobody can write: ${describeUnreachable(stalled.missing.map(nameOf))}, and too few sites are left.`}
          label={`Restart with those present${stalled.botsNeeded === 0 ? "" : ` and ${formatCount(stalled.botsNeeded, "bot")}`}`}
        />
      )}
    </>
  );
}

function SlowNetwork({
  sites,
  nameOf,
  ...restart
}: NonNullable<TeacherSnapshot["slowNetwork"]> &
  Pick<Props, "nameOf" | "run" | "runLessonCommand"> & { readonly act: string }) {
  const who = sites.length > 2 ? `${sites.length} sites` : sites.map(nameOf).join(" and ");
  const problem = (
    <b className="font-strong text-text">The network has been too slow for {who} in this run.</b>
  );
  if (restart.maxSites === undefined)
    return (
      <p role="status" className="mt-3 text-muted">
        {problem} Try moving closer to the access point, or use another network.
      </p>
    );
  return (
    <RestartAct
      {...restart}
      bots={0}
      why={<>{problem} With fewer sites, the other students are clients, and the class may take turns.</>}
      label={`Run again with ${restart.maxSites} sites`}
    />
  );
}

function BotsForNextAct({
  acts,
  index,
  cities,
  bots,
  run,
}: NonNullable<TeacherSnapshot["upcomingShortfall"]> & Pick<LessonSnapshot, "acts"> & Pick<Props, "run">) {
  const [isAdding, startAdding] = useTransition();
  const add = async () => void (await run("", { do: "addBots", count: bots }));
  return (
    <div className="mt-3 flex flex-wrap items-center justify-between gap-3">
      <p className="text-muted">{`Act ${actNumber(acts, index)} needs ${cities} sites.`}</p>
      <Button disabled={isAdding} onClick={() => startAdding(add)}>
        Add {formatCount(bots, "bot")}
      </Button>
    </div>
  );
}

/** Offers to restart an act, after adding `bots` bots. */
function RestartAct({
  act,
  bots,
  maxSites,
  why,
  label,
  run,
  runLessonCommand,
}: {
  readonly act: string;
  readonly bots: number;
  readonly maxSites?: number | undefined;
  readonly why: ReactNode;
  readonly label: string;
  readonly run: RunCommands;
  readonly runLessonCommand: RunLessonCommand;
}) {
  const [isRestarting, setRestarting] = useState(false);
  async function restart(): Promise<void> {
    setRestarting(true);
    if (bots <= 0 || (await run("", { do: "addBots", count: bots })))
      await runLessonCommand("", { do: "act", id: act, ...(maxSites && { maxSites }) });
    setRestarting(false);
  }
  return (
    <div className="mt-3 flex flex-wrap items-center justify-between gap-3">
      <p role="status" className="text-muted">
        {why}
      </p>
      <Button disabled={isRestarting} onClick={() => void restart()}>
        {label}
      </Button>
    </div>
  );
}
