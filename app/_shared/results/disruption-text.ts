/** What the console, the projector and the report say when phones sleep, stall or return late. */

import { describeInconclusive } from "@/lib/lesson/inconclusive";
import type { ActResult, ActSnapshot, ActTask, Blocker } from "@/lib/protocol/lab/lesson";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import { joinWithAnd, type NameOf } from "../site/names";
import { formatCount, unitOfTask } from "./result-text";

/** The server cannot tell a locked phone from one that has left. Null once the lesson no longer needs them. */
export function describeAsleep({ students, lesson }: LabSnapshot): string | null {
  const asleep = students?.asleep ?? 0;
  if (asleep === 0 || lesson === null || lesson.isOver) return null;
  return `${formatCount(asleep, "phone is", "phones are")} asleep or away`;
}

/** The console shows the problem and its remedy, and the projector shows the request. */
export const blockerTexts: Readonly<Record<Blocker, Record<"problem" | "remedy" | "request", string>>> = {
  "too-few-awake": {
    problem: "Too few phones are awake.",
    remedy: "Ask everybody to unlock their phone. The act then continues by itself.",
    request: "Too few phones are awake. Unlock yours now.",
  },
  "primary-asleep": {
    problem: "The primary’s phone is asleep.",
    remedy: "Ask everybody to unlock their phone. The act continues once it has a primary again.",
    request: "The primary’s phone is asleep. Unlock yours now.",
  },
  "needs-writes": {
    problem: "There is nothing to merge yet.",
    remedy: "Two sides must write before the partition heals. Ask everybody to use their phone now.",
    request: "We need writes on both sides. Use your phone now.",
  },
};

export const noResultHeadline = "No result this time.";

/** Why no answer is marked, and what happened outside the plan. Empty if the act ran as planned. */
export function describeDisruptions(
  { result, does }: Pick<ActSnapshot, "result" | "does">,
  nameOf: NameOf,
): string {
  if (result === null) return "";
  const sentences = [
    result.inconclusive && describeInconclusive(result.inconclusive),
    describeUnplannedFailovers(result, nameOf),
    describeUndelivered(result, does, nameOf),
  ];
  return sentences.filter(Boolean).join(" ");
}

const maxNamed = 3;

function describeUnplannedFailovers({ unplannedFailovers = [] }: ActResult, nameOf: NameOf): string | null {
  const { length } = unplannedFailovers;
  if (length === 0) return null;
  const named = joinWithAnd(
    unplannedFailovers.slice(0, maxNamed).map(({ from, to }) => `from ${nameOf(from)} to ${nameOf(to)}`),
  );
  if (length === 1) return `There was 1 unplanned failover, ${named}.`;
  return `There were ${length} unplanned failovers, ${length > maxNamed ? "including " : ""}${named}.`;
}

/** The students' undelivered writes by city. As with losses, background traffic counts only in acts without a task. */
export function ownUndelivered({ undelivered = [] }: ActResult, does: ActTask["do"] = "none") {
  return undelivered
    .map(({ site, count, own = count }) => ({ site, count: does === "none" ? count : own }))
    .filter(({ count }) => count > 0);
}

export function totalOf(writes: ActResult["undelivered"] = []): number {
  return writes.reduce((sum, { count }) => sum + count, 0);
}

function describeUndelivered(result: ActResult, does: ActSnapshot["does"], nameOf: NameOf): string | null {
  const own = ownUndelivered(result, does);
  const [writes = [], unit] =
    own.length > 0 ? [own, unitOfTask(does)] : [result.undelivered, "background write"];
  if (writes.length === 0) return null;
  const cities =
    writes.length > maxNamed
      ? `${writes.length} cities`
      : joinWithAnd(writes.map(({ site }) => nameOf(site)));
  return `${formatCount(totalOf(writes), unit)} from ${cities} had not been delivered when the act ended.`;
}

/** Qualifies an act's row in a list or table. */
export function remarkOn({ result, does }: Pick<ActSnapshot, "result" | "does">): string | null {
  if (result === null) return null;
  if (result.inconclusive !== undefined) return "inconclusive";
  const undelivered = totalOf(ownUndelivered(result, does));
  return undelivered === 0 ? null : `${undelivered} undelivered`;
}
