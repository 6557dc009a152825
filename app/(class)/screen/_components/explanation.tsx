import type { ComponentProps, ReactNode } from "react";
import type { NameOf } from "@/app/_shared/site/names";
import { cx } from "@/app/_shared/ui/cx";
import { ClockDiagram } from "@/app/(class)/_shared/results/clock-diagram";
import { votersOf } from "@/lib/protocol/deciders";
import type { ActResult, ActSnapshot } from "@/lib/protocol/lab/lesson";
import type { FastClock } from "@/lib/protocol/lab/result/fast-clock";
import type { PodSnapshot } from "@/lib/protocol/lab/snapshot";

/**
 * Picks the diagram that explains an act's result: clock skew, quorum overlap or majority. Null if
 * none applies.
 */
export function explanationOf(
  { picture, figures }: Pick<ActSnapshot, "picture" | "figures">,
  result: ActResult,
  pod: PodSnapshot | null,
  nameOf: NameOf,
): ReactNode {
  const clock = clockDiagramOf(result, nameOf);
  if (clock !== null || pod === null) return clock;
  const { mode, quorum } = pod.view.cluster;
  // The overlap explains what reads return, and not how long a write takes.
  if (mode === "quorum" && picture === "quorum")
    return figures?.[0] === "latency-by-city" ? null : <QuorumOverlapDiagram {...quorum} />;
  const voterSplit = voterSplitOf(result, pod);
  return voterSplit && <MajorityDiagram {...voterSplit} />;
}

/** How the fault split the voters; null if writes need no quorum or the voters stayed together. */
export function voterSplitOf(result: ActResult, pod: PodSnapshot | null): VoterSplit | null {
  const needed = pod && quorumSizeOf(pod);
  if (pod === null || needed === null) return null;
  const parts = voterGroupsOf(result, pod, needed);
  return parts && { parts, needed };
}

/** The same timeline that the affected student sees on their phone. */
function clockDiagramOf({ fastClock }: ActResult, nameOf: NameOf): ReactNode {
  const timeline =
    fastClock && (lostWriteTimeline(fastClock, nameOf) ?? adjustedClockTimeline(fastClock, nameOf));
  if (timeline == null) return null;
  return (
    <div className="min-w-0 flex-1">
      <ClockDiagram {...timeline} />
    </div>
  );
}

type ClockTimeline = ComponentProps<typeof ClockDiagram>;

function lostWriteTimeline({ site, aheadMs, beat }: FastClock, nameOf: NameOf): ClockTimeline | null {
  if (beat === null) return null;
  const [fast, slow] = [nameOf(site), nameOf(beat.site)];
  return {
    moments: [
      { who: fast, caption: "real time", atMs: beat.byMs, hollow: true },
      { who: slow, caption: "lost", atMs: beat.atMs },
      { who: fast, caption: "timestamp", atMs: beat.byMs + aheadMs },
    ],
    arrowLabel: `+${Math.round(aheadMs / 1000)} s`,
    altText: `${fast} wrote before ${slow}, but its fast clock gave the write a later timestamp.`,
  };
}

function adjustedClockTimeline({ site, learned }: FastClock, nameOf: NameOf): ClockTimeline | null {
  if (learned === null) return null;
  const [fast, slow] = [nameOf(site), nameOf(learned.site)];
  return {
    moments: [
      { who: slow, caption: "real time", atMs: learned.atMs, hollow: true },
      { who: fast, caption: "timestamp", atMs: learned.seenMs },
      { who: slow, caption: "just after", atMs: learned.seenMs },
    ],
    arrowLabel: "adjusted",
    altText: `${slow} had seen ${fast}’s write, so it gave its own write a later timestamp.`,
  };
}

/** Voter counts by side of the partition, or by running and stopped; null if all voters stayed connected. */
function voterGroupsOf(
  { partition, crash }: ActResult,
  { view }: PodSnapshot,
  needed: number,
): VoterSplit["parts"] | null {
  const sides = partition?.sides ?? [];
  const gone = crash?.sites ?? [];
  const voters = votersOf(view);
  const countVoters = (sites: readonly string[]) => voters.filter((site) => sites.includes(site)).length;
  const liveGroup = (name: string, count: number) => ({ name, count, hasQuorum: count >= needed });
  const downCount = countVoters(gone);
  // A reply that arrives after its server has crashed makes that server look like a side of its own.
  const isPartition = sides.filter(({ sites }) => sites.some((site) => !gone.includes(site))).length > 1;
  if (isPartition) return sides.map(({ name, sites }) => liveGroup(name, countVoters(sites)));
  if (downCount === 0) return null;
  return [
    liveGroup("Running", voters.length - downCount),
    { name: "Stopped", count: downCount, hasQuorum: false },
  ];
}

/** How many voters must accept a write; null unless writes need a fixed quorum of the whole cluster. */
function quorumSizeOf({ view }: PodSnapshot): number | null {
  const { mode, quorum } = view.cluster;
  if (mode === "consensus") return Math.floor(votersOf(view).length / 2) + 1;
  const spansAllMembers = mode === "quorum" && !quorum.sloppy && quorum.n >= view.members.length;
  return spansAllMembers && quorum.w > 1 ? quorum.w : null;
}

const maxDrawnReplicas = 9;

/**
 * Shows the worst case: the write quorum from one end of the row and the read quorum from the other. If they overlap,
 * reads see the latest acknowledged write. Sloppy quorums may be disjoint even when R + W > N.
 */
function QuorumOverlapDiagram({
  n,
  r,
  w,
  sloppy,
}: {
  readonly n: number;
  readonly r: number;
  readonly w: number;
  readonly sloppy: boolean;
}) {
  const all = sloppy ? Math.max(n, r + w) : n;
  const overlap = r + w - all;
  if (all > maxDrawnReplicas) return null;
  return (
    <section className="min-w-0 flex-1">
      <h2 className="mb-4 text-muted">
        {overlap > 0 ? "R + W > N: the quorums always overlap" : "The quorums may not overlap"}
      </h2>
      <div
        className="grid gap-x-5 gap-y-4 text-wall-says leading-tight"
        style={{ gridTemplateColumns: `repeat(${all}, minmax(0, 1fr))` }}
      >
        <Bracket label={`W = ${w} ${w === 1 ? "confirms" : "confirm"} a write`} from={0} count={w} />
        {Array.from({ length: all }, (_, i) => {
          const [isWritten, isRead] = [i < w, i >= all - r];
          return (
            <i
              // biome-ignore lint/suspicious/noArrayIndexKey: these shapes have no ids.
              key={i}
              aria-hidden="true"
              className={cx(
                "row-start-2 mx-auto size-26 rounded-full",
                isWritten ? "bg-replica" : "border-5 border-outline",
                isWritten && isRead && "outline-8 outline-offset-4 outline-text",
              )}
            />
          );
        })}
        <Bracket label={`A read asks R = ${r}`} from={all - r} count={r} isBelow />
      </div>
    </section>
  );
}

/** A labelled bracket above or below a range of replicas. */
function Bracket({
  label,
  from,
  count,
  isBelow = false,
}: {
  readonly label: string;
  readonly from: number;
  readonly count: number;
  readonly isBelow?: boolean;
}) {
  return (
    <p
      className={cx(
        "border-text whitespace-nowrap",
        isBelow ? "row-start-3 border-t-5 pt-2 text-right [direction:rtl]" : "row-start-1 border-b-5 pb-2",
      )}
      style={{ gridColumn: `${from + 1} / span ${count}` }}
    >
      {label}
    </p>
  );
}

/** The groups into which a fault split the voters, and the quorum size. */
type VoterSplit = {
  readonly parts: readonly { readonly name: string; readonly count: number; readonly hasQuorum: boolean }[];
  readonly needed: number;
};

const maxDrawnVoters = 7;

/** One dot per voter, or a proportional bar if the largest group's dots would not fit. */
function Voters({
  count,
  largest,
  hasQuorum,
}: {
  readonly count: number;
  readonly largest: number;
  readonly hasQuorum: boolean;
}) {
  const className = cx("size-14 shrink-0 rounded-full", hasQuorum ? "bg-replica" : "border-5 border-outline");
  if (largest > maxDrawnVoters && count > 0)
    return <i aria-hidden="true" className={className} style={{ width: `${(count / largest) * 70}%` }} />;
  // biome-ignore lint/suspicious/noArrayIndexKey: these shapes have no ids.
  return Array.from({ length: count }, (_, i) => <i key={i} aria-hidden="true" className={className} />);
}

/** Shows which groups of voters still had a quorum. */
function MajorityDiagram({ parts, needed }: VoterSplit) {
  const all = parts.reduce((sum, { count }) => sum + count, 0);
  const largest = Math.max(...parts.map(({ count }) => count));
  return (
    <section className="min-w-0 flex-1">
      <h2 className="mb-4 text-muted">
        Quorum: {needed} of {all} must agree
      </h2>
      <ul className="grid grid-cols-[max-content_1fr] items-center gap-x-10 gap-y-5 text-[3.5rem] leading-none">
        {parts.map(({ name, count, hasQuorum }) => (
          <li key={name} className={cx("contents", hasQuorum ? "font-strong" : "text-muted")}>
            <span>{name}</span>
            <span className="flex items-center gap-4">
              <Voters count={count} largest={largest} hasQuorum={hasQuorum} />
              <em className="ml-3 not-italic">{count}</em>
            </span>
          </li>
        ))}
      </ul>
    </section>
  );
}
