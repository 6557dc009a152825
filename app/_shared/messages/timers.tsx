import { isDecidedBySites } from "@/lib/protocol/deciders";
import type { SiteId } from "@/lib/protocol/ids";
import type { PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { Term } from "../glossary/term";
import { namesOf } from "../site/names";
import { cx } from "../ui/cx";
import type { MessageTraffic } from "./traffic";
import { electionTimerOf, failureTimerOf } from "./traffic";

type Props = {
  readonly pod: PodSnapshot;
  readonly sites: readonly SiteId[];
  readonly traffic: MessageTraffic;
  readonly className?: string;
};

/** What notices a failure: the coordinator's timeout for each site or, under Raft, each site's own. */
export function Timers({ pod, sites, traffic, className }: Props) {
  const { cluster } = pod.view;
  const isRaft = cluster.mode === "consensus";
  const isCoordinated =
    cluster.mode === "active-passive" && cluster.failover !== "manual" && !isDecidedBySites(cluster);
  if (!isRaft && !isCoordinated) return null;
  const { timeoutMs } = cluster.detector;
  function timerOf(site: SiteId) {
    const known = pod.sites.find(({ id }) => id === site);
    if (!isRaft) return failureTimerOf(known ?? { id: site }, traffic, timeoutMs);
    return known?.presence === "running" ? electionTimerOf(known, traffic) : { share: 0, text: "stopped" };
  }
  const timers = sites.map((site) => ({ site, ...timerOf(site) }));
  return (
    <div
      data-node={isRaft ? undefined : "coordinator"}
      className={cx(
        "@container rounded-2xl bg-sunken dark:bg-line py-1 text-xs md:py-2 md:text-note",
        className,
      )}
    >
      <div className="px-2.5 text-muted @2xl:px-4">
        <b className="mr-1 font-strong text-text md:text-base">
          {isRaft ? (
            <Term id="leader-election">Election timers</Term>
          ) : (
            <Term id="coordinator">Coordinator</Term>
          )}
        </b>{" "}
        <span className={isRaft ? "@max-md:sr-only" : undefined}>
          {isRaft
            ? "restart at each heartbeat from the leader. The first site to time out asks the others to elect it."
            : `gives up on a site after ${timeoutMs / 1000}\u00a0s without a heartbeat.`}
        </span>
      </div>
      <div className="mt-1 grid gap-x-2 gap-y-0.5 @max-2xl:grid-cols-2 @max-2xl:px-1.5 @2xl:auto-cols-fr @2xl:grid-flow-col @2xl:gap-x-3.5">
        {timers.map(({ site, share, text }) => (
          <p
            key={site}
            data-timer={site}
            className="relative isolate mx-auto h-lh w-full max-w-44 truncate rounded-full bg-surface text-center leading-tight font-city contain-strict"
          >
            <span
              style={{ transform: `scaleX(${share})` }}
              className={cx(
                "absolute inset-0 -z-1 origin-left will-change-transform",
                text === "" ? "bg-outline/60" : "bg-suspect/45",
              )}
            />
            {namesOf(pod)(site)}
            {text && `: ${text}`}
          </p>
        ))}
      </div>
    </div>
  );
}
