import { formatShortDuration } from "@/app/_shared/results/result-text";
import type { NameOf } from "@/app/_shared/site/names";
import type { ActSnapshot, TimedFailover } from "@/lib/protocol/lab/lesson";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import { staggerDelay } from "./projector-frame";

/** The failovers of this act and of the one that it is compared with, oldest first. */
export function failoversToShow({ lesson }: LabSnapshot, act: ActSnapshot): readonly TimedFailover[] {
  if (act.asks !== "failoverMs" && act.compareWith === undefined) return [];
  const earlier = lesson?.acts.find(({ id }) => id === act.compareWith && id !== act.id);
  return [earlier, act].flatMap((each) => each?.result?.failover ?? []);
}

/** A bar of this length fills the row, unless a failover took longer. */
const scaleMs = 3_000;

/** Failover times on one scale, each with how the failure was detected. */
export function FailoverTimes({
  failovers,
  nameOf,
}: {
  readonly failovers: readonly TimedFailover[];
  readonly nameOf: NameOf;
}) {
  const longestMs = Math.max(scaleMs, ...failovers.map(({ tookMs }) => tookMs));
  return (
    <ol
      aria-label="Failover times"
      style={staggerDelay(2)}
      className="in-turn grid grid-cols-[max-content_1fr] items-center gap-x-10 gap-y-3 portrait:grid-cols-1"
    >
      {failovers.map((failover) => (
        <li key={`${failover.from} ${failover.tookMs}`} className="contents">
          <span>
            {nameOf(failover.from)}{" "}
            {failover.timedOut ? "went silent: failure timeout" : "shut down: no timeout needed"}
          </span>
          <span className="flex items-center gap-5">
            <i
              aria-hidden="true"
              style={{ width: `${(failover.tookMs / longestMs) * 68}%` }}
              className="h-13 min-w-2 bg-outage"
            />
            <b className="font-strong text-[4.125rem] leading-none tracking-[-0.04em] whitespace-nowrap">
              {formatShortDuration(failover.tookMs)}
            </b>
          </span>
        </li>
      ))}
    </ol>
  );
}
