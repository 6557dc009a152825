"use client";
import { useEffect, useState } from "react";
import type { Script } from "@/lib/tools/solo/scripts";
import { clockTime } from "../_kit/format";
import { type Desk, openDesk } from "./desk";
import { type Told, tellingOf } from "./telling";

const linesMost = 3;

/**
 * Narrates a scenario as it plays. A second Worker first runs it to the end, because what a read missed is only known
 * from later events.
 */
export function StorySoFar({
  desk,
  script,
  atMs,
  nameOf,
}: {
  readonly desk: Pick<Desk, "do">;
  readonly script: Script;
  readonly atMs: number;
  readonly nameOf: (site: string) => string;
}) {
  const [telling, setTelling] = useState<readonly Told[]>([]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: city names are constant within a scenario.
  useEffect(() => {
    const ahead = openDesk({ scenario: script, atMs: script.durationMs });
    void Promise.all([ahead.stops(), ahead.report()]).then(([stops, report]) => {
      setTelling(tellingOf(script, stops, report, nameOf));
      ahead.close();
    });
    return ahead.close;
  }, [script]);
  const isOver = atMs >= script.durationMs;
  useEffect(() => {
    if (isOver) desk.do({ do: "pause" });
  }, [isOver, desk]);
  const past = telling.filter((told) => told.atMs <= atMs).slice(-linesMost);
  return (
    <ol
      aria-label="The story so far"
      aria-live="polite"
      className="min-h-[4.5em] px-6 pt-2 text-words max-lg:px-4"
    >
      {past.map((told, i) => (
        <li key={`${told.atMs} ${told.text}`} className={i === past.length - 1 ? "font-city" : "text-muted"}>
          <span className="mr-3 tabular-nums">{clockTime(told.atMs)}</span>
          {told.text}
        </li>
      ))}
    </ol>
  );
}
