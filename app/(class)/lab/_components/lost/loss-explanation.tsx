import type { ReactNode } from "react";
import type { NameOf } from "@/app/_shared/site/names";
import { SiteMark } from "@/app/_shared/site/site-mark";
import { ClockDiagram } from "@/app/(class)/_shared/results/clock-diagram";
import { unreachable } from "@/lib/kernel/assert";
import { seconds, sideNameMidSentence } from "@/lib/protocol/format";
import type { SiteId } from "@/lib/protocol/ids";
import { describeRecovery, nameRecovery } from "@/lib/protocol/lab/recovery";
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
    case "recovery":
      return nameRecovery(why.recovery, nameOf);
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
        diagram: by !== null && (
          <FailoverDiagram
            old={oldPrimary}
            next={who(by)}
            count={count}
            altText={`${holdersText}. ${failoverText}`}
          />
        ),
        text: `${why.leader === me ? "Your site" : oldPrimary} acknowledged your ${writes} ${replicationText}. ${failoverText}`,
      };
    }
    case "overwritten":
      // Never "you": the student's own site may have written on behalf of another client.
      return explainOverwrite(why, nameOf(why.by));
    case "other-side": {
      const by = who(why.by);
      const kept = sideNameMidSentence(why.side);
      return {
        title: `${why.side} wrote later`,
        diagram: (
          <SidesDiagram
            lost={{ side: why.lostSide ?? nameOf(savedBy), who: "You", colour: landColourOf(sides, savedBy) }}
            kept={{ side: why.side, who: by, colour: landColourOf(sides, why.by) }}
            altText={`The writes from ${kept} were kept, and yours were lost.`}
          />
        ),
        text:
          savedBy === me
            ? `Each side of the partition had its own version. Last-write-wins kept the one from ${kept}.`
            : `${nameOf(savedBy)} saved your ${writes}, on its side of the partition. Last-write-wins kept the version from ${kept}.`,
      };
    }
    case "rule":
      return explainRuleChoice(why.by === null ? null : nameOf(why.by), count);
    case "recovery":
      return {
        title: nameRecovery(why.recovery, nameOf),
        diagram: null,
        text: `${describeRecovery(why.recovery, nameOf)} Your ${writes} ${were} not on that disk.`,
      };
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
            owner={why.site === me ? "Your disk" : `${nameOf(why.site)}’s disk`}
            count={count}
            altText={`Your ${writes} ${were} on a disk that was lost.`}
          />
        ),
        text: `Your ${writes} ${were} saved by ${savedBy === me ? "your site" : nameOf(savedBy)}, and ${why.copies === undefined ? `no replica had ${them}` : "the copies on its replicas were lost too"}.`,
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

/** The writes that the old primary saved, which never reached the new one. A receipt knows nothing else of their logs. */
function FailoverDiagram({ old, next, count, altText }: Losses & Readonly<Record<"old" | "next", string>>) {
  const marksEnd = Math.min(count, 4) * markPitch;
  return (
    <svg viewBox="0 0 306 96" role="img" aria-label={altText} className="mt-4 w-full">
      <LostMarks x={2} y={31} count={count} room={4} />
      <g className="stroke-text" strokeWidth="2.5" strokeLinecap="round">
        <path d={`M${marksEnd + 8} 45H196`} strokeDasharray="1 7" />
        <path d="m204 37 16 16m0-16-16 16" />
      </g>
      <g transform="translate(284 45) scale(1.2)" className="*:animate-none">
        <SiteMark state="primary" />
      </g>
      <g fontSize="17" className="fill-text">
        <text y="16" className="font-semibold">
          {old}
        </text>
        <text y="89">saved {count === 1 ? "it" : "them"}</text>
        <text x="306" y="16" textAnchor="end" className="font-semibold">
          {next}
        </text>
        <text x="306" y="89" textAnchor="end">
          took over
        </text>
      </g>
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

/** A lost disk and the writes that it held. */
function DiskDiagram({ owner, count, altText }: Losses & { readonly owner: string }) {
  return (
    <svg viewBox="0 0 306 98" role="img" aria-label={altText} className="mt-4 w-full">
      <g className="fill-none stroke-diverged" strokeWidth="2.5" strokeDasharray="5 3.6">
        <path d="M4 15V82C4 89 22 95 44 95S84 89 84 82V15" />
        <ellipse cx="44" cy="15" rx="40" ry="12" />
      </g>
      <LostMarks x={count === 1 ? 30 : 13} y={44} count={count} room={2} />
      <text x="100" y="63" fontSize="17" className="fill-text font-semibold">
        {owner}
      </text>
    </svg>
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
