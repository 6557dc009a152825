import { type ActPicture, type ActResult, ledAfterMs } from "../protocol/lab/lesson";
import { times, yearlyMs } from "./answers";

/**
 * What textbooks say, the acts in which a class can measure it, and what their figures make of it. Null where the
 * figures of an act do not speak to it.
 */
export type Claim = {
  readonly says: string;
  /** By id, the one that shows it best first. */
  readonly acts: readonly string[];
  readonly measured: (result: ActResult) => string | null;
};

export const claims: readonly Claim[] = [
  {
    says: "One server is a single point of failure.",
    acts: ["one-server", "somebody-comes"],
    measured: ({ downMs }) => (downMs > 0 ? `Yes. Everybody waited ${seconds(downMs)} for it.` : null),
  },
  {
    says: "A failover takes 30 seconds to a few minutes.",
    acts: ["leader-dies", "by-itself", "by-address"],
    measured: ({ downMs, phases }) =>
      downMs > 0 && phases !== null ? `${seconds(downMs)}, with timers ten times shorter.` : null,
  },
  {
    says: "A dead server is back in hours or days.",
    acts: ["somebody-comes", "one-server"],
    measured: ({ downMs }) => (downMs > 0 ? `${seconds(downMs)}, with somebody beside it.` : null),
  },
  {
    says: "The far data centre waits twice as long.",
    acts: ["leader-dies", "by-itself", "copy-first"],
    // In one room the farthest city may well be the fastest.
    measured: ({ nearMs = null, farMs = null }) =>
      nearMs === null || farMs === null || farMs < 1.5 * nearMs
        ? null
        : `${milliseconds(farMs)} there, ${milliseconds(nearMs)} beside the leader.`,
  },
  {
    says: "Two active servers do twice the work.",
    acts: ["room-splits", "same-with-a-crdt", "nobody-takes-over"],
    measured: ({ writers = 0, saved }) =>
      writers < 2 ? null : `${writers} cities took writes, and each has to store all ${saved}.`,
  },
  {
    says: "A copy elsewhere survives a disaster.",
    acts: ["a-burnt-disk-with-copies", "a-burnt-disk"],
    measured: ({ lostWrites }) =>
      lostWrites === 0
        ? "Yes. The disk burnt, and nothing saved was gone."
        : `Without one ${writes(lostWrites)} burnt.`,
  },
  {
    says: "With a copy there is no single point of failure.",
    acts: ["a-copy-by-hand"],
    measured: ({ downMs }) =>
      downMs > 0 ? `The copy had everything, and nobody could write for ${seconds(downMs)}.` : null,
  },
  {
    says: "One leader means strong consistency.",
    acts: ["leader-dies"],
    measured: ({ lostWrites }) =>
      lostWrites > 0 ? `Until it dies: ${writes(lostWrites)} died with it.` : "Nothing was lost this time.",
  },
  {
    says: "Copying first makes writes slower.",
    acts: ["copy-first", "copy-everywhere"],
    measured: ({ writeP50Ms, lostWrites }) =>
      writeP50Ms === null
        ? null
        : `${milliseconds(writeP50Ms)} a write, and ${lostWrites === 0 ? "nothing" : writes(lostWrites)} lost.`,
  },
  {
    says: "With two leaders nobody ever waits.",
    acts: ["room-splits"],
    measured: ({ downMs, lostWrites }) =>
      downMs > 0 ? `Somebody did, for ${seconds(downMs)}.` : `True. It cost ${writes(lostWrites)}.`,
  },
  {
    says: "Count with a CRDT.",
    acts: ["same-with-a-crdt", "room-splits"],
    measured: ({ merges }) => (merges === null ? null : `It keeps ${merges.crdt} of ${merges.cast}.`),
  },
  {
    says: "The last write wins.",
    acts: ["one-fast-clock", "old-price"],
    measured: ({ lostWrites }) =>
      lostWrites > 0 ? `The fastest clock does. ${writes(lostWrites)} lost to it.` : null,
  },
  {
    says: "Logical clocks do without the right time.",
    acts: ["clocks-that-learn"],
    measured: ({ lostWrites }) =>
      lostWrites === 0 ? "Yes. The newer write stood, whatever the clocks said." : null,
  },
  {
    says: "In a partition the side without a quorum stops.",
    acts: ["your-own-system", "leader-with-the-few", "the-smaller-side"],
    measured: ({ lostWrites }) => (lostWrites === 0 ? "It did, and nothing saved was lost." : null),
  },
  {
    says: "A fourth server makes it safer.",
    acts: ["four-lose-two"],
    measured: ({ downMs }) =>
      downMs > 0 ? `Two died, and nobody could write for ${seconds(downMs)}.` : null,
  },
  {
    says: "A copy nearby answers faster.",
    acts: ["missing", "one-is-enough", "same-with-a-crdt"],
    measured: ({ staleReads }) => (staleReads > 0 ? `And ${staleReads} of its answers were old.` : null),
  },
  {
    says: "Read where you wrote, and you see what you wrote.",
    acts: ["read-the-leader"],
    measured: ({ staleReads }) =>
      staleReads === 0 ? "Yes. No answer was old." : `${staleReads} answers were old.`,
  },
  {
    says: "Ask a quorum that meets every write, and no answer is old.",
    acts: ["they-meet"],
    measured: ({ staleReads, writeP50Ms }) =>
      staleReads === 0 && writeP50Ms !== null
        ? `True where each line has one writer. A write took ${milliseconds(writeP50Ms)}.`
        : null,
  },
  {
    says: "The name is pointed at the new leader, and traffic follows.",
    acts: ["by-name"],
    measured: ({ phases, customersWaitMs = null }) =>
      customersWaitMs === null || phases === null
        ? null
        : `It leads after ${seconds(ledAfterMs(phases))}, and is found after ${seconds(customersWaitMs)}: names are remembered.`,
  },
  {
    says: "Only the leader takes writes.",
    acts: ["open-connection"],
    measured: ({ customersWaitMs = null }) =>
      customersWaitMs === null
        ? null
        : `True. Whoever stayed with the old one waited ${seconds(customersWaitMs)}.`,
  },
  {
    says: "MongoDB with replica sets is active-active.",
    acts: ["leader-freezes"],
    measured: ({ writers = 0, leaderChanges = 0, lostWrites }) =>
      writers === 0 || writers > leaderChanges + 1 || lostWrites > 0
        ? null
        : writers === 1
          ? "No. One city took every write."
          : `No. ${writers} cities took writes, one after the other.`,
  },
  {
    says: "Where every city writes, nobody has to take over.",
    acts: ["nobody-takes-over"],
    measured: ({ downMs }) =>
      downMs < 1000
        ? "True. A city died, and the others saved on."
        : `Nobody could write for ${seconds(downMs)}.`,
  },
  {
    says: "Fail over as fast as you can.",
    acts: ["nervous"],
    measured: ({ leaderChanges = 0 }) =>
      leaderChanges === 0 ? null : `The leader was well, and ${times(leaderChanges)} somebody else led.`,
  },
  {
    says: "Conflicts are rare.",
    acts: ["one-seat-two-owners"],
    measured: ({ lostWrites }) => (lostWrites > 0 ? `${writes(lostWrites)} went to somebody else.` : null),
  },
  {
    says: "Five nines are five minutes a year.",
    acts: ["by-itself", "somebody-comes"],
    measured: ({ downMs }) =>
      downMs > 0 ? `So this may happen ${times(Math.floor(yearlyMs / downMs))} a year.` : null,
  },
];

/** What a class measured beside what textbooks say, for the acts that it has played. */
export function measuredClaims(
  acts: readonly Pick<ActPicture, "id" | "result">[],
): readonly { readonly says: string; readonly measured: string }[] {
  return claims.flatMap(({ says, acts: ids, measured }) => {
    const results = ids.flatMap((id) => acts.find((act) => act.id === id)?.result ?? []);
    const words = results.map(measured).find((found) => found !== null);
    return words === undefined ? [] : [{ says, measured: words }];
  });
}

function seconds(ms: number): string {
  return ms < 10_000 ? `${(ms / 1000).toFixed(1)} s` : `${Math.round(ms / 1000)} s`;
}

function milliseconds(ms: number): string {
  return ms < 1000 ? `${Math.round(ms)} ms` : seconds(ms);
}

function writes(count: number): string {
  return count === 1 ? "1 saved write" : `${count} saved writes`;
}
