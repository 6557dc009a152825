"use client";

import { useEffect, useMemo, useRef, useState } from "react";
import type { Script } from "@/lib/tools/solo/scripts";
import type { WhatIfRow } from "@/lib/tools/solo/what-if";
import { cx } from "../_kit/cx";
import { seconds } from "../_kit/format";
import { useEscape } from "../_kit/use-escape";
import { FindSystem, type Wanted } from "../_presets/find-system";
import { systemsLike } from "../_presets/questions";
import { askAll, askOften } from "./ask-all";
import { type Span, spansOf } from "./spans";
import { changesOf, everySystem, type Variant } from "./variants";
import { byLoss, byPrice, grouped, likeMine } from "./what-if-groups";
import { WhatIfTable } from "./what-if-table";
import { headlineOf, type Told, type Whose } from "./what-if-words";

const anything: Wanted = { typed: "", ask: byLoss };

/** The same schedule under every system, or with one thing changed: one sentence, then a row each, mine framed. */
export function WhatIf({
  scenario,
  mine,
  measured = null,
  nameOf,
  onOpen,
  onClose,
}: {
  readonly scenario: Script;
  /** The preset of the run that the others are held against; null where it has settings of its own. */
  readonly mine: string | null;
  /** What a class really came to: nothing has to be simulated for that row. */
  readonly measured?: Omit<WhatIfRow, "preset"> | null;
  readonly nameOf: (site: string) => string;
  readonly onOpen: (script: Script) => void;
  readonly onClose: () => void;
}) {
  useEscape(onClose);
  const changes = useMemo(() => changesOf(scenario, mine), [scenario, mine]);
  const [ask, setAsk] = useState<string>(everySystem);
  const variants = changes.find((change) => change.ask === ask)?.variants ?? [];
  const { rows, isDone } = useRows(variants, measured);
  const isSystems = ask === everySystem;
  const hasLikes = systemsLike(mine).length > 0;
  const [wanted, setWanted] = useState<Wanted>({ typed: "", ask: hasLikes ? likeMine : byLoss });
  const groups = grouped(rows, isSystems ? wanted : anything, mine);
  const whose: Whose = measured === null ? "mine" : "class";
  const headline = headlineOf(rows, isDone, whose, nameOf);
  const own = variants.find(({ isMine }) => isMine);
  const spans: readonly Span[] = useMemo(() => spansOf(scenario, nameOf), [scenario, nameOf]);
  const quiet =
    "min-h-11 shrink-0 rounded-[0.875rem] bg-surface px-4 font-city inset-ring-[1.5px] inset-ring-outline";
  return (
    <main className="board mx-auto min-h-page w-full max-w-[86rem] px-10 py-7 max-lg:px-4">
      <header className="flex items-start justify-between gap-6 max-lg:flex-col max-lg:gap-3">
        <h1
          className="min-h-[2em] max-w-[26em] font-strong text-headline text-balance max-lg:text-title"
          aria-live="polite"
        >
          {headline.map((sentence) => (
            <span key={sentence} className="block">
              {sentence}
            </span>
          ))}
        </h1>
        <button type="button" className={quiet} onClick={onClose}>
          Back to the run
        </button>
      </header>
      <div className="mt-5 flex flex-wrap items-center gap-x-4 gap-y-2 text-note text-muted">
        <select
          aria-label="What is different"
          value={ask}
          className={`${quiet} max-w-full text-base text-text`}
          onChange={({ target }) => setAsk(target.value)}
        >
          {changes.map((change) => (
            <option key={change.ask}>{change.ask}</option>
          ))}
        </select>
        {isSystems && (
          <FindSystem wanted={wanted} first={hasLikes ? [likeMine, byLoss] : [byLoss]} onChange={setWanted} />
        )}
        <p>
          {whose === "class"
            ? "Your class’s row was measured. The others are simulated: the same operations, faults and accidents."
            : `The same ${seconds(scenario.durationMs)}, simulated.`}{" "}
          Bars: people who can write.
        </p>
      </div>
      <WhatIfTable
        groups={groups}
        spans={spans}
        durationMs={scenario.durationMs}
        whose={whose}
        onOpen={({ script }) => onOpen(script)}
      />
      {isDone && !groups.some(({ rows: some }) => some.some(({ variant }) => !variant.isMine)) && (
        <p className="p-3 text-muted">No other system of that name.</p>
      )}
      {!isDone && (
        <p role="status" className="p-3 text-muted">
          Running the others…
        </p>
      )}
      {isDone && own !== undefined && (
        <HowSure
          key={`${ask} ${own.id}`}
          scenario={own.script}
          system={own.detail === "" ? own.name : `${own.name}, ${own.detail}`}
        />
      )}
    </main>
  );
}

/** Each drawing of the table takes time of a core that the runs need, so one's own row comes first, then many at once. */
const drawEveryMs = 500;

/** Rows as they come, whoever loses least first. */
function useRows(
  variants: readonly Variant[],
  measured: Omit<WhatIfRow, "preset"> | null,
): { readonly rows: readonly Told[]; readonly isDone: boolean } {
  const [rows, setRows] = useState<readonly WhatIfRow[]>([]);
  const [isDone, setDone] = useState(false);
  const known = useRef(measured);
  useEffect(() => {
    const own = variants.find(({ isMine }) => isMine);
    const given = known.current === null ? [] : [{ preset: own?.id ?? "", ...known.current }];
    setRows(given);
    setDone(false);
    const come: WhatIfRow[] = [];
    const draw = () => {
      const next = come.splice(0);
      if (next.length > 0) setRows((old) => [...old, ...next]);
    };
    const timer = setInterval(draw, drawEveryMs);
    const stop = askAll(
      variants.filter(({ isMine }) => known.current === null || !isMine),
      (row) => {
        come.push(row);
        if (row.preset === own?.id) draw();
      },
      () => {
        draw();
        setDone(true);
      },
    );
    return () => {
      clearInterval(timer);
      stop();
    };
  }, [variants]);
  const told = rows.flatMap((row): readonly Told[] => {
    const variant = variants.find(({ id }) => id === row.preset);
    return variant === undefined ? [] : [{ row, variant }];
  });
  return { rows: told.sort(byPrice), isDone };
}

const times = 100;

/** Runs the same once more, a hundred times with other luck: in how many of them did a saved write die? */
function HowSure({ scenario, system }: { readonly scenario: Script; readonly system: string }) {
  const [lost, setLost] = useState<readonly number[] | null>(null);
  const stop = useRef(() => {});
  useEffect(() => () => stop.current(), []);
  if (lost === null) {
    return (
      <button
        type="button"
        className="mt-5 min-h-12 rounded-[1.125rem] bg-surface px-5 font-strong inset-ring-[1.5px] inset-ring-outline"
        onClick={() => {
          setLost([]);
          stop.current = askOften(scenario, times, (row) =>
            setLost((old) => [...(old ?? []), row.lostWrites]),
          );
        }}
      >
        How sure is that?
      </button>
    );
  }
  const died = lost.filter((count) => count > 0).length;
  const most = Math.max(0, ...lost);
  return (
    <section aria-label="How sure is that?" className="mt-6">
      <p role="status" className="text-words">
        <b className="font-strong">
          {system}: in {died} of {lost.length} runs a saved write died
          {most > 0 && `, at most ${most} at once`}.
        </b>{" "}
        <span className="text-muted">
          The same faults, with clients and messages at slightly other moments
          {lost.length < times && `. ${times - lost.length} to go`}.
        </span>
      </p>
      <div aria-hidden="true" className="mt-2 flex h-6.5 gap-px">
        {Array.from({ length: times }, (_, i) => {
          const count = [...lost].sort((a, b) => b - a)[i];
          return (
            <span
              // biome-ignore lint/suspicious/noArrayIndexKey: a box is one run among equals.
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
