"use client";
import { useState } from "react";
import type { RunCommands } from "@/app/_shared/fault-controls/commands";
import { LossMark } from "@/app/_shared/site/site-mark";
import { describeLowerBound, lossWordsOf } from "@/app/_shared/site/situation-text";
import { Button } from "@/app/_shared/ui/button";
import { TextField } from "@/app/_shared/ui/field";
import { clockTime } from "@/app/_shared/ui/format";
import { Card } from "@/app/(class)/_shared/ui/section";
import { formatCount } from "@/lib/protocol/format";
import type { PodSnapshot } from "@/lib/protocol/lab/snapshot";

/** A pod's metrics and recent write conflicts. */
export function MetricsCard({ pod, isAct }: { readonly pod: PodSnapshot; readonly isAct: boolean }) {
  return (
    <Card title="Measurements">
      <dl className="grid grid-cols-[repeat(auto-fill,minmax(6.5rem,1fr))] gap-x-4 gap-y-2">
        {metricRows(pod, isAct).map(({ name, value, isLoss }) => (
          <div key={name} className={isLoss ? "border-l-4 border-diverged pl-2" : ""}>
            <dt className="text-caption text-muted">{name}</dt>
            <dd className="text-lg leading-tight font-semibold">{value}</dd>
          </div>
        ))}
      </dl>
      <p className="mt-2 text-caption text-muted">
        Totals since this cluster started or you last reset it, across all its configurations.{" "}
        {!isAct && describeLowerBound(pod)}
      </p>
      {pod.conflicts.length > 0 && (
        <section aria-label="Write conflicts" className="mt-3 border-t border-line pt-3">
          <h3 className="text-caption font-medium">Write conflicts</h3>
          <ul className="mt-1 space-y-1 text-caption">
            {pod.conflicts.map(({ atMs, text, lost }) => (
              <li key={`${atMs} ${text}`} className="flex gap-2">
                <span className="font-mono text-muted">{clockTime(atMs)}</span>
                <span className="min-w-0 wrap-anywhere">
                  {lost && <LossMark className="mr-1.5 inline size-3" />}
                  {text}
                </span>
              </li>
            ))}
          </ul>
        </section>
      )}
    </Card>
  );
}

/** Controls the simulated clients. */
export function TrafficCard({ pod, run }: { readonly pod: PodSnapshot; readonly run: RunCommands }) {
  /** Null until edited, so that the field follows the current rate. */
  const [typed, setTyped] = useState<string | null>(null);
  const [writes, setWrites] = useState("50");
  const isRunning = pod.trafficPerSec > 0;
  const rate = typed ?? String(isRunning ? pod.trafficPerSec : 5);
  return (
    <Card
      title="Background traffic"
      aside={
        <p className="text-caption text-muted">
          {isRunning ? `${formatCount(pod.trafficPerSec, "operation")} per second` : "no traffic"}
        </p>
      }
    >
      <form
        className="flex flex-wrap items-end gap-3"
        onSubmit={(event) => {
          event.preventDefault();
          const put = Number(writes);
          void run(`Background traffic: ${formatCount(Number(rate), "operation")} per second`, {
            do: "traffic",
            ratePerSec: Number(rate),
            unattendedMinutes: 60,
            mix: { put, get: 100 - put },
          });
        }}
      >
        <TextField
          label="Operations per second"
          type="number"
          min={0}
          max={200}
          step="any"
          required
          className="w-40"
          value={rate}
          onChange={(event) => setTyped(event.target.value)}
        />
        <TextField
          label="Writes (%)"
          type="number"
          min={0}
          max={100}
          required
          className="w-24"
          value={writes}
          onChange={(event) => setWrites(event.target.value)}
        />
        <Button type="submit">{isRunning ? "Update traffic" : "Start traffic"}</Button>
        {isRunning && (
          <Button onClick={() => void run("Background traffic stopped", { do: "traffic", ratePerSec: 0 })}>
            Stop traffic
          </Button>
        )}
      </form>
    </Card>
  );
}

type MetricRow = { readonly name: string; readonly value: string; readonly isLoss: boolean };

/** Metrics in display order. `isLoss` highlights data loss. An act's writes are counted by its result instead. */
function metricRows(pod: PodSnapshot, isAct: boolean): readonly MetricRow[] {
  const metrics = pod.figures;
  const { availabilityPct } = metrics;
  const { atLeast, fate } = lossWordsOf(pod);
  const writes = [
    { name: "acknowledged", value: String(metrics.writesOk), isLoss: false },
    { name: "failed", value: String(metrics.writesFailed), isLoss: false },
    { name: "unknown", value: String(metrics.writesUnknown), isLoss: false },
    { name: fate, value: `${atLeast}${metrics.lostWrites}`, isLoss: metrics.lostWrites > 0 },
    { name: "silent conflicts", value: String(metrics.silentConflicts), isLoss: metrics.silentConflicts > 0 },
  ];
  return [
    ...(isAct ? [] : writes),
    { name: "failovers", value: String(metrics.failovers), isLoss: false },
    {
      name: "availability",
      value: availabilityPct === null ? "–" : `${roundDown(availabilityPct)} %`,
      isLoss: false,
    },
  ];
}

/** Rounded down, so that 99.96 does not become 100. */
function roundDown(pct: number): string {
  return pct === 100 ? "100" : (Math.floor(pct * 10) / 10).toFixed(1);
}
