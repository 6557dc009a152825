"use client";

import { useEffect, useMemo, useRef, useState } from "react";
import type { Script } from "@/lib/simulator/playback/scripts";
import { withKeyPerClient } from "@/lib/simulator/playback/workload";
import { FindSystem, type SystemFilter } from "../../presets/find-system";
import { whoWrites } from "../../presets/grouping";
import { cx } from "../../ui/cx";
import { ProgressBar } from "../../ui/progress-bar";
import { useEscape } from "../../ui/use-escape";
import { labelFaultSpans } from "../fault-spans";
import { type Measured, useWhatIfRows } from "./use-what-if-rows";
import { fewestLostLabel, filterAndGroupRows } from "./what-if-groups";
import { simulateSeeds } from "./what-if-pool";
import { WhatIfTable } from "./what-if-table";
import { type BaselineOwner, headlineOf } from "./what-if-text";
import { allSystemsLabel, architecturesLabel, comparisonAxesOf, withTimeToRecover } from "./what-if-variants";
import { WorkloadNote } from "./workload-note";

const noFilter: SystemFilter = { query: "", grouping: fewestLostLabel };

const control =
  "min-h-11 shrink-0 rounded-[0.875rem] bg-surface px-4 font-city inset-ring-[1.5px] inset-ring-outline";

type Props = {
  readonly scenario: Script;
  /** The preset that the others are compared with, or null for custom settings. */
  readonly baselinePreset: string | null;
  /** A recorded result, shown in place of a simulation of its row. A new object restarts the comparison. */
  readonly measured?: Measured | null;
  readonly nameOf: (site: string) => string;
  readonly onOpen: (script: Script) => void;
  readonly onClose: () => void;
};

/** Unlike a recording or an outage, a sandbox run has no end of its own. */
export function SandboxWhatIf({ scenario, ...props }: Props) {
  const untilRecovery = useMemo(() => withTimeToRecover(scenario), [scenario]);
  return <WhatIf scenario={untilRecovery} {...props} />;
}

/** Compares the same workload and faults across architectures, systems or the values of one setting. */
export function WhatIf({
  scenario: original,
  baselinePreset,
  measured = null,
  nameOf,
  onOpen,
  onClose,
}: Props) {
  useEscape(onClose);
  const [isKeyPerClient, setKeyPerClient] = useState(false);
  const [hasMoreColumns, setMoreColumns] = useState(false);
  const rekeyed = useMemo(() => withKeyPerClient(original), [original]);
  const scenario = isKeyPerClient && rekeyed !== null ? rekeyed : original;
  const owner: BaselineOwner = measured === null || isKeyPerClient ? "mine" : "recording";
  const changes = useMemo(() => comparisonAxesOf(scenario, baselinePreset), [scenario, baselinePreset]);
  const [title, setTitle] = useState<string>(architecturesLabel);
  const variants = useMemo(
    () => changes.find((each) => each.title === title)?.variants ?? [],
    [changes, title],
  );
  const { rows, isDone, error } = useWhatIfRows(variants, owner === "recording" ? measured : null);
  const isSystems = title === allSystemsLabel;
  const [filter, setFilter] = useState<SystemFilter>({ query: "", grouping: whoWrites.title });
  const groups = filterAndGroupRows(rows, isSystems ? filter : noFilter);
  const hasOthers = groups.some((group) => group.rows.some(({ variant }) => !variant.isBaseline));
  const own = variants.find(({ isBaseline }) => isBaseline);
  const spans = useMemo(() => labelFaultSpans(scenario, nameOf), [scenario, nameOf]);
  return (
    <main className="board fitted mx-auto min-h-page w-full max-w-[86rem] px-6 pt-3 pb-7 max-lg:px-4">
      <Header headline={headlineOf(rows, isDone, owner, nameOf)} onClose={onClose} />
      <div className="mt-2 flex flex-wrap items-center gap-2">
        <select
          aria-label="What to compare"
          value={title}
          className={`${control} w-full text-base sm:w-72`}
          onChange={({ target }) => setTitle(target.value)}
        >
          {changes.map((each) => (
            <option key={each.title}>{each.title}</option>
          ))}
        </select>
        {isSystems && <FindSystem filter={filter} first={[fewestLostLabel]} onChange={setFilter} />}
        {rekeyed !== null && (
          <Checkbox label="One key per client" isOn={isKeyPerClient} onChange={setKeyPerClient} />
        )}
        <Checkbox label="More columns" isOn={hasMoreColumns} onChange={setMoreColumns} />
      </div>
      <WorkloadNote scenario={scenario} isMeasured={owner === "recording"} />
      <MissingResults error={error} />
      <WhatIfTable
        groups={groups}
        hasMoreColumns={hasMoreColumns}
        spans={spans}
        durationMs={scenario.durationMs}
        owner={owner}
        onOpen={({ script }) => onOpen(script)}
      />
      {isDone && error === null && !hasOthers && <p className="p-3 text-muted">No other system matches.</p>}
      {!isDone && (
        <div className="max-w-80 p-3 text-muted">
          <p role="status">Simulating the other systems…</p>
          <ProgressBar label="Simulated" value={rows.length} max={variants.length} />
        </div>
      )}
      {isDone && own !== undefined && (
        <RepeatedRuns
          key={`${title} ${own.id}`}
          scenario={own.script}
          system={own.detail === "" ? own.name : `${own.name}, ${own.detail}`}
        />
      )}
    </main>
  );
}

function Header({
  headline,
  onClose,
}: {
  readonly headline: readonly string[];
  readonly onClose: () => void;
}) {
  return (
    <header className="flex items-start justify-between gap-x-6 gap-y-3 max-lg:flex-col-reverse">
      <h1 className="min-h-[2lh] font-strong text-title max-sm:text-says" aria-live="polite">
        {headline.map((sentence) => (
          <span key={sentence} className="block">
            {sentence}
          </span>
        ))}
      </h1>
      <button type="button" className={control} onClick={onClose}>
        Back to the run
      </button>
    </header>
  );
}

type CheckboxProps = {
  readonly label: string;
  readonly isOn: boolean;
  readonly onChange: (isOn: boolean) => void;
};

const Checkbox = ({ label, isOn, onChange }: CheckboxProps) => (
  <label className="flex min-h-11 items-center gap-2 px-2 text-base font-city">
    <input type="checkbox" className="size-5 accent-text" checked={isOn} onChange={() => onChange(!isOn)} />
    {label}
  </label>
);

const MissingResults = ({ error }: { readonly error: string | null }) =>
  error !== null && (
    <p role="alert" className="mt-2 font-city">
      Some results are missing. {error}
    </p>
  );

const repeatCount = 100;

/** Repeats the run with different seeds and shows how many runs lost acknowledged writes. */
function RepeatedRuns({ scenario, system }: { readonly scenario: Script; readonly system: string }) {
  const [lost, setLost] = useState<readonly number[] | null>(null);
  const [error, setError] = useState<string | null>(null);
  const stop = useRef(() => {});
  useEffect(() => () => stop.current(), []);
  if (lost === null) {
    return (
      <button
        type="button"
        className="mt-5 min-h-12 rounded-[1.125rem] bg-surface px-5 font-strong inset-ring-[1.5px] inset-ring-outline"
        onClick={() => {
          setLost([]);
          stop.current = simulateSeeds(
            scenario,
            repeatCount,
            (row) => setLost((old) => [...(old ?? []), row.lostWrites]),
            setError,
          );
        }}
      >
        Repeat your run {repeatCount} times
      </button>
    );
  }
  const lossyRuns = lost.filter((count) => count > 0).length;
  const maxLost = Math.max(0, ...lost);
  return (
    <section aria-label="Repeated runs" className="mt-6">
      <p role="status" className="text-words">
        <b className="font-strong">
          {system}: {lossyRuns} of {lost.length} runs lost acknowledged writes
          {maxLost > 0 && `, at most ${maxLost} in one run`}.
        </b>{" "}
        <span className="text-muted">
          Each run has the same faults, with slightly different timing
          {error === null && lost.length < repeatCount && `. ${repeatCount - lost.length} to go`}.
        </span>
      </p>
      <MissingResults error={error} />
      <div aria-hidden="true" className="mt-2 flex h-6.5 gap-px">
        {Array.from({ length: repeatCount }, (_, i) => {
          const count = [...lost].sort((a, b) => b - a)[i];
          return (
            <span
              // biome-ignore lint/suspicious/noArrayIndexKey: the boxes are interchangeable.
              key={i}
              className={cx(
                "min-w-0 flex-1 rounded-xs",
                count === undefined ? "bg-sunken" : count > 0 ? "bg-diverged" : "bg-replica",
              )}
            />
          );
        })}
      </div>
    </section>
  );
}
