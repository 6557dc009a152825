"use client";
import { type ReactNode, useMemo } from "react";
import { mapModelOf } from "@/app/_shared/map/map-model";
import { WorldMap } from "@/app/_shared/map/world-map";
import { AvailabilityStrip, availabilityLabel } from "@/app/_shared/player/availability-strip";
import { minDowntimeMs } from "@/lib/analysis/results/findings";
import { measureTable } from "@/lib/analysis/results/measures";
import { resolveCluster } from "@/lib/cluster/presets/cluster";
import { seconds } from "@/lib/protocol/format";
import type { Act } from "@/lib/teaching/lesson/schema";
import { resolveSizes } from "@/lib/teaching/lesson/sizes";
import { tasks } from "@/lib/teaching/lesson/tasks";

import { CorrectAnswers, OptionVerdicts } from "./option-verdicts";
import { customiseAct } from "./phrase";
import type { Runs } from "./question";
import { botsFor } from "./sentences";
import { runsPerTrial, type Trial } from "./use-trial";

const padding = { top: 1, right: 1, bottom: 1, left: 1 };

/** Shows the act's simulation results, so that the author can check the experiment before class. */
export function TrialPanel({
  act,
  trial: { runs, shown, problem },
  lang,
  onChange,
  onWatch,
  children,
}: {
  readonly act: Act;
  readonly trial: Trial;
  readonly lang: string;
  readonly onChange: (act: Act) => void;
  /** Opens the simulation of the whole lesson. */
  readonly onWatch: () => void;
  /** Action buttons for the lesson. */
  readonly children: ReactNode;
}) {
  const facts = useMemo(() => (shown === null ? null : mapModelOf([], shown.snapshot)), [shown]);
  return (
    <Panel actions={children}>
      {problem !== null ? (
        <section role="alert">
          <h2 className="text-lead font-strong tracking-[-0.03em]">This act cannot run</h2>
          <p className="mt-2 text-words text-muted">{problem}</p>
        </section>
      ) : (
        <section aria-busy={runs.length < runsPerTrial}>
          <h2 className="text-lead font-strong tracking-[-0.03em]">
            {runs.length < runsPerTrial
              ? "Simulating with bots…"
              : `Simulated ${runsPerTrial} times with bots`}
          </h2>
          {act.choice ? (
            <OptionVerdicts act={act} choice={act.choice} runs={runs} lang={lang} />
          ) : (
            <RunSummary act={act} runs={runs} lang={lang} onChange={onChange} />
          )}
          <FailedExpectations runs={runs.filter(({ attempt }) => !attempt?.option)} />
        </section>
      )}
      {shown !== null && facts !== null && problem === null && (
        <section>
          <h2 className="mb-3.5 text-lead font-strong tracking-[-0.03em]">
            {act.choice ? "With the first option" : "What the class sees"}
          </h2>
          <AvailabilityStrip served={shown.served} className="h-11.5 w-full" />
          <p className="mt-1 text-caption text-muted">{availabilityLabel}</p>
          <p className="mt-3 text-words text-muted">
            {shown.downMs < minDowntimeMs ? (
              "No downtime"
            ) : (
              <>
                <b className="font-strong text-text">{seconds(shown.downMs)}</b> of downtime
              </>
            )}
            <button
              type="button"
              className="float-right font-city text-text underline decoration-outline underline-offset-4"
              onClick={onWatch}
            >
              Watch a run
            </button>
          </p>
          <div className="mt-3 h-42 overflow-hidden rounded-2xl bg-canvas text-note lg:h-[clamp(6rem,100dvh-40rem,10.5rem)]">
            <WorldMap {...facts} margins={padding} mark={0.6} />
          </div>
        </section>
      )}
    </Panel>
  );
}

/** Takes its place while a stop is selected. */
export function StopPanel({ children }: { readonly children: ReactNode }) {
  return (
    <Panel actions={children}>
      <section>
        <h2 className="text-lead font-strong tracking-[-0.03em]">Nothing to simulate</h2>
        <p className="mt-2 text-words text-muted">
          No cluster runs during a stop. Students keep their cities.
        </p>
      </section>
    </Panel>
  );
}

function Panel({ actions, children }: { readonly actions: ReactNode; readonly children: ReactNode }) {
  return (
    <aside
      aria-label="Simulation results"
      className="flex flex-col gap-7 border-line bg-surface px-6 pt-7 max-lg:border-t lg:min-h-0 lg:overflow-y-auto lg:border-l lg:gap-4 lg:px-8"
    >
      {children}
      <div className="tall:sticky bottom-0 mt-auto bg-surface pt-2 pb-6">{actions}</div>
    </aside>
  );
}

function RunSummary({
  act,
  runs,
  lang,
  onChange,
}: Pick<Parameters<typeof TrialPanel>[0], "act" | "lang" | "onChange"> & { readonly runs: Runs }) {
  const metric = act.predict?.truth.metric ?? "lostShare";
  const { effect, showsEffect = (value) => value > 0, isLoss = false } = measureTable[metric];
  const [shown, notShown] = effect;
  const seen = runs.map(({ measures }) => showsEffect(measures[metric] ?? 0));
  const count = seen.filter(Boolean).length;
  const advice = runs.length === runsPerTrial ? adviceFor(act, count) : null;
  const isOver = runs.length === runsPerTrial;
  // If no run showed the effect, the headline counts the runs without it.
  const headlineCount = count === 0 ? runs.length : count;
  return (
    <>
      <p
        className="mt-2.5 mb-3 text-2xl leading-tight font-semibold tracking-[-0.02em]"
        aria-live={isOver ? "polite" : "off"}
      >
        <strong className="mr-1.5 text-[4rem] leading-none font-strong tracking-[-0.05em]">
          {runs.length === 0 ? "…" : headlineCount}
        </strong>
        {runs.length > 0 &&
          `${headlineCount === 1 ? "run" : "runs"} in which ${(count === 0 ? notShown : shown).replace("vote", tasks[act.task.do].unit)}`}
      </p>
      <Marks seen={seen} isLoss={isLoss} />
      <CorrectAnswers act={act} runs={runs} lang={lang} />
      {advice !== null && (
        <p className="mt-3 text-words">
          {advice.why}{" "}
          <button
            type="button"
            className="font-strong underline underline-offset-4"
            onClick={() => onChange(advice.act)}
          >
            {advice.fixLabel}
          </button>
        </p>
      )}
    </>
  );
}

/** One mark per run, highlighted if the run showed the effect in question. */
function Marks({ seen, isLoss }: { readonly seen: readonly boolean[]; readonly isLoss: boolean }) {
  const look = isLoss ? "rotate-45 bg-diverged" : "rounded-[2px] bg-text";
  const marks = [...seen].sort((a, b) => Number(b) - Number(a));
  return (
    <div aria-hidden="true" className="grid grid-cols-25 gap-y-1.5">
      {Array.from({ length: runsPerTrial }, (_, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: marks have no identity.
        <span key={i} className="grid h-2.5 place-items-center">
          <i
            className={
              marks[i] === undefined
                ? "size-1.5 rounded-full bg-line"
                : marks[i]
                  ? `size-2 ${look}`
                  : "size-2 rounded-full bg-replica"
            }
          />
        </span>
      ))}
    </div>
  );
}

/** Reports the first of the act's expectations that failed in any run. They describe only a choice's first option. */
function FailedExpectations({ runs }: { readonly runs: Runs }) {
  const broken = runs.filter((run) => run.broken.length > 0);
  const [first] = broken.flatMap((run) => run.broken);
  if (first === undefined) return null;
  return (
    <p className="mt-3 text-words">
      In {broken.length} of {runs.length} runs this expectation in the lesson file fails:{" "}
      <code translate="no" className="text-note">
        {JSON.stringify(first)}
      </code>
    </p>
  );
}

type Advice = { readonly why: string; readonly fixLabel: string; readonly act: Act };

/**
 * Suggests a fix if a question about lost writes shows no loss in at least half the runs; otherwise null. An
 * asynchronous primary that simply crashes has nearly always replicated its last writes, so it must be partitioned
 * first.
 */
export function adviceFor(act: Act, seen: number): Advice | null {
  if (act.predict?.truth.metric !== "lostShare" || seen > runsPerTrial / 2) return null;
  const at = act.break.findIndex((line) => line.do === "crash" && line.site === "$leader");
  const crash = act.break[at];
  const hasNoEarlierPartition = act.break
    .slice(0, at)
    .every((line) => line.do !== "partition" && line.do !== "isolate");
  if (crash === undefined || !hasNoEarlierPartition || !replicatesAsynchronously(act)) return null;
  const { afterMs, when } = crash;
  const partition = { do: "partition", groups: [["$leader"]], afterMs, when } as const;
  const lines = act.break.map((line) => (line === crash ? { ...line, afterMs: 5000 } : line));
  return {
    why:
      seen === 0
        ? "Every write is replicated before the crash."
        : `Only ${seen} of ${runsPerTrial} runs lose a write.`,
    fixLabel: "Cut off the primary first",
    act: customiseAct(act, { break: [...lines.slice(0, at), partition, ...lines.slice(at)] as Act["break"] }),
  };
}

function replicatesAsynchronously(act: Act): boolean {
  const cluster = resolveCluster(resolveSizes(act.cluster, botsFor(act)));
  return cluster.ok && cluster.value.mode === "active-passive" && cluster.value.ack === "async";
}
