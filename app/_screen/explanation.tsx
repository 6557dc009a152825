import type { ComponentProps, ReactNode } from "react";
import { votersOf } from "@/lib/protocol/deciders";
import type { ActPicture, ActResult } from "@/lib/protocol/lab/lesson";
import type { PodPicture } from "@/lib/protocol/lab/picture";
import { cx } from "../_kit/cx";
import { ClockPicture } from "../_seat/lost/clock-picture";
import type { NameOf } from "../_site/names";
import { VersionVectors } from "./version-vectors";

/** Why an act came out as it did, as one picture; null where its figures say it all. */
export function explanationOf(
  { asks }: Pick<ActPicture, "asks">,
  result: ActResult,
  pod: PodPicture | null,
  nameOf: NameOf,
): ReactNode {
  if (result.concurrent !== undefined) return <VersionVectors writes={result.concurrent} nameOf={nameOf} />;
  const clock = clockOf(result, nameOf);
  if (clock !== null || pod === null) return clock;
  const { mode, quorum } = pod.view.cluster;
  if (mode === "quorum" && (asks === "staleShare" || asks === "answeredWithin1sShare"))
    return <AskedPicture {...quorum} />;
  const deciding = decidingOf(result, pod);
  return deciding && <MajorityPicture {...deciding} />;
}

/** Who decided and how the break had parted them; null where no majority decides, or all of it was together. */
export function decidingOf(result: ActResult, pod: PodPicture | null): Deciding | null {
  const needed = pod && neededOf(pod);
  if (pod === null || needed === null) return null;
  const parts = partsOf(result, pod, needed);
  return parts && { parts, needed };
}

/** The same line of time that the student sees whose write it was. */
function clockOf({ fastClock }: ActResult, nameOf: NameOf): ReactNode {
  const told = fastClock && (beatenOn(fastClock, nameOf) ?? learnedOn(fastClock, nameOf));
  if (told == null) return null;
  return (
    <div className="min-w-0 flex-1">
      <ClockPicture {...told} />
    </div>
  );
}

type FastClock = NonNullable<ActResult["fastClock"]>;
type Line = ComponentProps<typeof ClockPicture>;

function beatenOn({ site, aheadMs, beat }: FastClock, nameOf: NameOf): Line | null {
  if (beat === null) return null;
  const [fast, slow] = [nameOf(site), nameOf(beat.site)];
  return {
    moments: [
      { who: fast, what: "real time", atMs: beat.byMs, hollow: true },
      { who: slow, what: "lost", atMs: beat.atMs },
      { who: fast, what: "timestamp", atMs: beat.byMs + aheadMs },
    ],
    ahead: `+${Math.round(aheadMs / 1000)} s`,
    aloud: `${fast} wrote before ${slow}, but its fast clock gave the write a later timestamp.`,
  };
}

function learnedOn({ site, learned }: FastClock, nameOf: NameOf): Line | null {
  if (learned === undefined) return null;
  const [fast, slow] = [nameOf(site), nameOf(learned.site)];
  return {
    moments: [
      { who: slow, what: "real time", atMs: learned.atMs, hollow: true },
      { who: fast, what: "timestamp", atMs: learned.seenMs },
      { who: slow, what: "just after", atMs: learned.seenMs },
    ],
    ahead: "adjusted",
    aloud: `${slow} had seen ${fast}’s write, so it gave its own write a later timestamp.`,
  };
}

/** Who could still speak to whom, by those whose word counts; null where everybody could. */
function partsOf(
  { sides = [], gone = [] }: ActResult,
  { view }: PodPicture,
  needed: number,
): Deciding["parts"] | null {
  const voters = votersOf(view);
  const among = (sites: readonly string[]) => voters.filter((site) => sites.includes(site)).length;
  const living = (name: string, count: number) => ({ name, count, canDecide: count >= needed });
  if (sides.length > 0) return sides.map(({ name, sites }) => living(name, among(sites)));
  const away = among(gone);
  if (away === 0) return null;
  return [living("Running", voters.length - away), { name: "Down", count: away, canDecide: false }];
}

/** How many must agree on a write; null where that is not what decides. */
function neededOf({ view }: PodPicture): number | null {
  const { mode, quorum } = view.cluster;
  if (mode === "consensus") return Math.floor(votersOf(view).length / 2) + 1;
  const isEverybody = mode === "quorum" && !quorum.sloppy && quorum.n >= view.members.length;
  return isEverybody && quorum.w > 1 ? quorum.w : null;
}

/** More than these are no picture any more. */
const drawnMost = 9;

/**
 * Those that a new line was saved by, from one end of the row, and those that are asked for it, from the other: where
 * the two meet nobody is shown the past. With stand-ins they need not be the same cities at all.
 */
function AskedPicture({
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
  const shared = r + w - all;
  if (all > drawnMost) return null;
  return (
    <section className="min-w-0 flex-1">
      <h2 className="mb-4 text-muted">
        {shared > 0 ? "R + W > N: the quorums always overlap" : "The quorums may not overlap"}
      </h2>
      <div
        className="grid gap-x-5 gap-y-4 text-wall-says leading-tight"
        style={{ gridTemplateColumns: `repeat(${all}, minmax(0, 1fr))` }}
      >
        <Span words={`Write to W = ${w}`} from={0} count={w} />
        {Array.from({ length: all }, (_, i) => {
          const [hasIt, isAsked] = [i < w, i >= all - r];
          return (
            <i
              // biome-ignore lint/suspicious/noArrayIndexKey: cities that have no names here.
              key={i}
              aria-hidden="true"
              className={cx(
                "row-start-2 mx-auto size-26 rounded-full",
                hasIt ? "bg-replica" : "border-5 border-outline",
                hasIt && isAsked && "outline-8 outline-offset-4 outline-text",
              )}
            />
          );
        })}
        <Span words={`Read from R = ${r}`} from={all - r} count={r} isBelow />
      </div>
    </section>
  );
}

/** A bracket over those that it speaks of, or under them. */
function Span({
  words,
  from,
  count,
  isBelow = false,
}: {
  readonly words: string;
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
      {words}
    </p>
  );
}

/** Those who decide, by the part in which the break had left them, and how many must agree. */
type Deciding = {
  readonly parts: readonly { readonly name: string; readonly count: number; readonly canDecide: boolean }[];
  readonly needed: number;
};

/** Only a part that is there, and large enough, can decide. */
function MajorityPicture({ parts, needed }: Deciding) {
  const all = parts.reduce((sum, { count }) => sum + count, 0);
  return (
    <section className="min-w-0 flex-1">
      <h2 className="mb-4 text-muted">
        Quorum: {needed} of {all} must agree
      </h2>
      <ul className="grid grid-cols-[max-content_1fr] items-center gap-x-10 gap-y-5 text-[3.5rem] leading-none">
        {parts.map(({ name, count, canDecide }) => (
          <li key={name} className={cx("contents", canDecide ? "font-strong" : "text-muted")}>
            <span>{name}</span>
            <span className="flex items-center gap-4">
              {Array.from({ length: count }, (_, i) => (
                <i
                  // biome-ignore lint/suspicious/noArrayIndexKey: cities that have no names here.
                  key={i}
                  aria-hidden="true"
                  className={cx(
                    "size-14 shrink-0 rounded-full",
                    canDecide ? "bg-replica" : "border-5 border-outline",
                  )}
                />
              ))}
              <em className="ml-3 not-italic">{count}</em>
            </span>
          </li>
        ))}
      </ul>
    </section>
  );
}
