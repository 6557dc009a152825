import type { NameOf } from "@/app/_shared/site/names";
import { AuthoredText } from "@/app/_shared/ui/lesson-language";
import { formatDuration } from "@/lib/protocol/format";
import type { ActSnapshot, TimedFailover } from "@/lib/protocol/lab/lesson";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import { staggerDelay } from "./projector-frame";

/** `title` replaces the usual label about how the failure was detected. */
type ShownFailover = TimedFailover & { readonly act: string; readonly title: string | null };

/** The act, after the chain of earlier acts that it is compared with. */
function chainOf(acts: readonly ActSnapshot[], act: ActSnapshot): readonly ActSnapshot[] {
  const others = acts.filter(({ id }) => id !== act.id);
  const earlier = others.find(({ id }) => id === act.compareWith);
  return earlier === undefined ? [act] : [...chainOf(others, earlier), act];
}

/** The failovers of this act and of those that it is compared with, oldest first. */
export function failoversToShow({ lesson, pods }: LabSnapshot, act: ActSnapshot): readonly ShownFailover[] {
  const { failover, failbackMs } = act.result ?? {};
  if (act.asks === "failbackMs" && failover !== undefined && failbackMs !== undefined)
    return [
      { ...failover, act: act.id, title: "Unplanned failover" },
      { ...failover, act: act.id, title: "Planned failback", tookMs: failbackMs },
    ];
  if (act.asks !== "failoverMs" && act.compareWith === undefined) return [];
  const failovers = chainOf(lesson?.acts ?? [], act).flatMap(({ id, title, result }) =>
    result?.failover === undefined || result.inconclusive === "wrong-fault"
      ? []
      : { ...result.failover, act: id, title },
  );
  // Detection explains neither a cold standby's time, nor a difference between failures that were detected alike.
  const isAboutDetection =
    failovers.length === 1
      ? pods[0]?.view.cluster.standby !== "cold"
      : new Set(failovers.map(({ timedOut }) => timedOut)).size === failovers.length;
  return isAboutDetection ? failovers.map((each) => ({ ...each, title: null })) : failovers;
}

/** A bar of this length fills the row, unless a failover took longer. */
const scaleMs = 3_000;

/** Failover times on one scale. */
export function FailoverTimes({
  failovers,
  nameOf,
}: {
  readonly failovers: readonly ShownFailover[];
  readonly nameOf: NameOf;
}) {
  const longestMs = Math.max(scaleMs, ...failovers.map(({ tookMs }) => tookMs));
  return (
    <div className="in-turn" style={staggerDelay(2)}>
      <ol
        aria-label="Failover times"
        className="grid grid-cols-[fit-content(60%)_1fr] items-center gap-x-10 gap-y-3 portrait:grid-cols-1"
      >
        {failovers.map((failover) => (
          <li key={`${failover.act} ${failover.title}`} className="contents">
            <span>
              {failover.title === null ? (
                `${nameOf(failover.from)} ${failover.timedOut ? "went silent: failure timeout" : "shut down: no timeout needed"}`
              ) : (
                <AuthoredText>{failover.title}</AuthoredText>
              )}
            </span>
            <span className="flex items-center gap-5">
              <i
                aria-hidden="true"
                style={{ width: `${(failover.tookMs / longestMs) * 68}%` }}
                className="h-13 min-w-2 bg-outage"
              />
              <b className="font-strong text-[4.125rem] leading-none tracking-[-0.04em] whitespace-nowrap">
                {formatDuration(failover.tookMs)}
              </b>
            </span>
          </li>
        ))}
      </ol>
      <p className="mt-3 text-wall-foot text-muted">
        Timed from failure to promotion.
        {failovers.some(({ timedOut }) => timedOut) && " The timeout starts earlier, at the last heartbeat."}
      </p>
    </div>
  );
}
