import type { ReactNode } from "react";
import type { NameOf } from "@/app/_shared/site/names";
import { ClockDiagram } from "@/app/(class)/_shared/results/clock-diagram";
import { unreachable } from "@/lib/kernel/assert";
import { seconds, sideNameMidSentence } from "@/lib/protocol/format";
import type { SiteId } from "@/lib/protocol/ids";
import { isLostToClock, type LossCause, type LossReason, negligibleMs } from "@/lib/protocol/lab/seat";
import type { SeatSide } from "@/lib/protocol/lab/seat-snapshot";
import { landColourOf } from "../situation";

type LossExplanation = { readonly title: string; readonly diagram: ReactNode; readonly text: string };

type LossContext = {
  /** The site that is addressed as "you". */
  readonly me: SiteId | null;
  /** The current primary, if known. */
  readonly leader: SiteId | null;
  /** The sides of the act's latest partition, if this page saw it. */
  readonly sides: readonly SeatSide[];
  readonly nameOf: NameOf;
};

/** Names a cause in a receipt's list. */
export function nameCause({ why }: LossCause, nameOf: NameOf): string {
  switch (why.kind) {
    case "not-copied":
      return why.by === null
        ? `Not replicated from ${nameOf(why.leader)}`
        : `Failover from ${nameOf(why.leader)} to ${nameOf(why.by)}`;
    case "overwritten":
      return isLostToClock(why) ? `${nameOf(why.by)}’s clock was ahead` : "Concurrent writes";
    case "other-side":
      return `Partition: ${sideNameMidSentence(why.side)} wrote later`;
    case "rule":
      return "The merge rule kept another write";
    case "stranded":
      return "Never replicated";
    case "disk-lost":
      return `${nameOf(why.site)} lost its disk`;
  }
}

/** Explains the writes that were lost to one cause, to their author. */
export function explainLostWrite(
  { why, savedBy, count }: LossCause,
  { me, leader: currentPrimary, sides, nameOf }: LossContext,
): LossExplanation {
  const who = (site: SiteId) => (site === me ? "You" : nameOf(site));
  const [writes, them, were] = count === 1 ? ["write", "it", "was"] : ["writes", "them", "were"];
  switch (why.kind) {
    case "not-copied": {
      const oldPrimary = who(why.leader);
      const by = why.by ?? (currentPrimary === why.leader ? null : currentPrimary);
      const next = by === null ? null : nameOf(by);
      const failoverText =
        by === null
          ? `The cluster carried on without ${them}.`
          : `${who(by)} took over, and never received ${them}.`;
      const [title, holdersText, replicationText] =
        why.copies === undefined
          ? ["had the only copy", `${oldPrimary} had the only copy`, `before any replica had ${them}`]
          : [
              "reached too few replicas",
              `Only ${why.copies + 1} sites had ${them}`,
              `but ${count === 1 ? "it" : "they"} reached only ${why.copies === 1 ? "one replica" : `${why.copies} replicas`}`,
            ];
      return {
        title:
          why.copies === undefined || by === null ? `${oldPrimary} ${title}` : `${who(by)} never had ${them}`,
        diagram: (
          <LogDiagram
            old={oldPrimary}
            next={next}
            count={count}
            altText={`${holdersText}. ${failoverText}`}
          />
        ),
        text: `${oldPrimary} acknowledged your ${writes} ${replicationText}. ${failoverText}`,
      };
    }
    case "overwritten":
      // Never "you": the student's own site may have written on behalf of another client.
      return explainOverwrite(why, nameOf(why.by));
    case "other-side": {
      const by = who(why.by);
      return {
        title: `${why.side} wrote later`,
        diagram: (
          <SidesDiagram
            lost={{ side: "your side", who: "You", colour: landColourOf(sides, savedBy) }}
            kept={{ side: why.side, who: by, colour: landColourOf(sides, why.by) }}
            altText={`The writes from ${sideNameMidSentence(why.side)} were kept, and yours were lost.`}
          />
        ),
        text: `Each side of the partition had its own version. Last-write-wins kept the one from ${sideNameMidSentence(why.side)}.`,
      };
    }
    case "rule":
      return explainRuleChoice(why.by === null ? null : nameOf(why.by), count);
    case "stranded":
      return {
        title: `${count === 1 ? "It was" : "They were"} never replicated`,
        diagram: null,
        text: `Your ${writes} ${were} saved on one device only, and the act ended before that device reconnected.`,
      };
    case "disk-lost":
      return {
        title: `${who(why.site)} lost ${why.site === me ? "your" : "its"} disk`,
        diagram: (
          <DiskDiagram
            owner={who(why.site)}
            count={count}
            altText={`Your ${writes} ${were} on a disk that was lost.`}
          />
        ),
        text: `Your ${writes} ${were} saved by ${savedBy === me ? "you" : nameOf(savedBy)}, and ${why.copies === undefined ? `no replica had ${them}` : "the copies on its replicas were lost too"}.`,
      };
    default:
      return unreachable(why);
  }
}

/** A merge rule chose another write, whatever the clocks said. If its author is unknown, it may be this student's own. */
function explainRuleChoice(by: string | null, count: number): LossExplanation {
  const text = "These were concurrent writes: neither had seen the other. The merge rule kept only one.";
  if (by === null) return { title: "Another write was kept", diagram: null, text };
  return {
    title: `${by}’s write was kept`,
    diagram: (
      <SameKeyDiagram
        by={by}
        count={count}
        altText={`You and ${by} wrote to the same key. ${by}’s write was kept.`}
      />
    ),
    text,
  };
}

type Overwritten = Extract<LossReason, { kind: "overwritten" }>;

function explainOverwrite(why: Overwritten, by: string): LossExplanation {
  const { mineMs, theirsMs, aheadMs } = why;
  const lost = { who: "You", caption: "lost", atMs: mineMs };
  const isOlder = theirsMs < mineMs;
  if (!isLostToClock(why)) {
    const apart = seconds(Math.abs(theirsMs - mineMs));
    const isSimultaneous = isOlder || theirsMs - mineMs < negligibleMs;
    return {
      title: `${by} wrote ${isSimultaneous ? "at the same time" : `${apart} later`}`,
      diagram: (
        <ClockDiagram
          moments={[lost, { who: by, caption: "kept", atMs: Math.max(theirsMs, mineMs) }]}
          arrowLabel={null}
          altText={`You and ${by} wrote ${apart} apart.`}
        />
      ),
      text: `${by} had not seen your write. Last-write-wins kept ${isSimultaneous ? "one of the two" : "the later one"}.`,
    };
  }
  const fast = seconds(aheadMs).replace(".0 s", " s");
  return {
    title: `${by}’s clock is ${fast} ahead of yours`,
    diagram: (
      <ClockDiagram
        moments={[
          { who: by, caption: "real time", atMs: theirsMs, hollow: true },
          lost,
          { who: by, caption: "timestamp", atMs: theirsMs + aheadMs },
        ]}
        arrowLabel={`+${fast}`}
        altText={`${by} wrote before you. Its clock is ${fast} ahead of yours, so its write looked newer.`}
      />
    ),
    text: "Clock skew made its older write look newer than yours, so last-write-wins kept it.",
  };
}

type Losses = { readonly count: number; readonly altText: string };

const markPitch = 34;

/** Two logs with a common prefix. The old primary's ends with the writes that the new one lacks. */
function LogDiagram({
  old,
  next,
  count,
  altText,
}: Losses & {
  readonly old: string;
  /** The new primary's name, if known. */
  readonly next: string | null;
}) {
  const cell = (i: number) => 2 + i * markPitch;
  return (
    <svg viewBox="0 0 306 148" role="img" aria-label={altText} className="mt-4 w-full">
      <text x="0" y="16" fontSize="17" className="fill-text font-semibold">
        {old}
      </text>
      {[0, 1, 2].map((i) => (
        <rect key={i} x={cell(i)} y="26" width="28" height="28" rx="5" className="fill-dead opacity-45" />
      ))}
      <LostMarks x={cell(3) + 4} y={26} count={count} room={4} />
      <text x={cell(3 + Math.min(count, 4)) + 6} y="45" fontSize="17" className="fill-text font-semibold">
        yours
      </text>
      <path d="M103 62v54" className="stroke-text" strokeWidth="2.5" />
      {[0, 1, 2].map((i) => (
        <rect key={i} x={cell(i)} y="84" width="28" height="28" rx="5" className="fill-replica opacity-45" />
      ))}
      {next !== null &&
        [3, 4, 5].map((i) => (
          <rect key={i} x={cell(i) + 4} y="84" width="28" height="28" rx="5" className="fill-replica" />
        ))}
      <text x="306" y="136" textAnchor="end" fontSize="17" className="fill-text font-semibold">
        {next === null ? "replicas" : `${next} took over`}
      </text>
    </svg>
  );
}

type DiagramSide = { readonly side: string; readonly who: string; readonly colour: string };

/** Two sides of a partition, only one of whose writes were kept. */
function SidesDiagram({
  lost,
  kept,
  altText,
}: {
  readonly lost: DiagramSide;
  readonly kept: DiagramSide;
  readonly altText: string;
}) {
  return (
    <svg viewBox="0 0 306 150" role="img" aria-label={altText} className="mt-4 w-full">
      <path
        d="M0 12Q0 0 12 0H294Q306 0 306 12V58L262 52 250 68 204 60 192 76 130 66 118 52 60 60 46 74 0 68Z"
        fill={lost.colour}
      />
      <path
        d="M0 86 46 92 60 78 118 70 130 84 192 94 204 78 250 86 262 70 306 76V138Q306 150 294 150H12Q0 150 0 138Z"
        fill={kept.colour}
      />
      <g fontSize="17">
        <text x="16" y="32" className="fill-text font-semibold line-through">
          {lost.who}
        </text>
        <text x="290" y="32" textAnchor="end" className="fill-text">
          {lost.side}, lost
        </text>
        <text x="16" y="130" className="fill-text font-semibold">
          {kept.who === kept.side ? "" : kept.who}
        </text>
        <text x="290" y="130" textAnchor="end" className="fill-text">
          {kept.side}, kept
        </text>
      </g>
    </svg>
  );
}

/** Two writes to the same key, and the one that was kept. */
function SameKeyDiagram({ by, count, altText }: Losses & { readonly by: string }) {
  return (
    <svg viewBox="0 0 306 132" role="img" aria-label={altText} className="mt-4 w-full">
      <path
        d="M45 49 112 92"
        className="stroke-outline"
        strokeWidth="2.5"
        strokeDasharray="1 7"
        strokeLinecap="round"
      />
      <path d="M261 49 194 92" className="stroke-text" strokeWidth="2.5" />
      <LostMarks x={1.5} y={21.5} count={count} room={1} />
      <rect x="276" y="21" width="29" height="29" rx="5" className="fill-replica" />
      <rect
        x="126"
        y="77"
        width="54"
        height="54"
        rx="10"
        className="fill-none stroke-text"
        strokeWidth="2.5"
      />
      <rect x="138.5" y="89.5" width="29" height="29" rx="5" className="fill-replica" />
      <g fontSize="17" className="fill-text font-semibold">
        <text x="40" y="41">
          You
        </text>
        <text x="266" y="41" textAnchor="end">
          {by}
        </text>
      </g>
    </svg>
  );
}

/** A lost disk that held the write, beside two surviving disks that do not. */
function DiskDiagram({ owner, count, altText }: Losses & { readonly owner: string }) {
  return (
    <svg viewBox="0 0 306 124" role="img" aria-label={altText} className="mt-4 w-full">
      <g className="fill-none stroke-diverged" strokeWidth="2.5" strokeDasharray="5 3.6">
        <Disk x={4} />
      </g>
      <LostMarks x={count === 1 ? 30 : 13} y={44} count={count} room={2} />
      <g className="fill-replica/45 stroke-replica" strokeWidth="2.5">
        <Disk x={122} />
        <Disk x={214} />
      </g>
      <g fontSize="17" className="fill-text font-semibold">
        <text x="4" y="119">
          {owner}
        </text>
        <text x="122" y="119">
          other sites
        </text>
      </g>
    </svg>
  );
}

function Disk({ x }: { readonly x: number }) {
  return (
    <g transform={`translate(${x} 2)`}>
      <path d="M0 13V80C0 87 18 93 40 93S80 87 80 80V13" />
      <ellipse cx="40" cy="13" rx="40" ry="12" />
    </g>
  );
}

/** One mark for each lost write or, if there is no `room` for that many, a single one with their number. */
function LostMarks({ x, y, count, room }: Readonly<Record<"x" | "y" | "count" | "room", number>>) {
  const fits = count <= room;
  const width = (fits ? 1 : room) * markPitch - 6;
  return (
    <>
      <g className="fill-none" strokeWidth="2.5" strokeDasharray="5 3.6">
        {Array.from({ length: fits ? count : 1 }, (_, i) => x + i * markPitch).map((left) => (
          <rect key={left} x={left} y={y} width={width} height="28" rx="5" className="stroke-diverged" />
        ))}
      </g>
      {!fits && (
        <text
          x={x + width / 2}
          y={y + 19}
          textAnchor="middle"
          fontSize={room > 1 ? 17 : 13}
          className="fill-text font-semibold"
        >
          ×{count}
        </text>
      )}
    </>
  );
}
