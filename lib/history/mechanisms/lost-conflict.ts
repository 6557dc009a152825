/** A lost write beside the write that beat it, under any merge rule. */

import { type Json, jsonBytes } from "../../kernel/json";
import type { MechanismOf } from "../../protocol/lab/mechanism";
import type { CompletedOp } from "../operations";
import { createRecent } from "../recent";
import { type Judge, maxTrackedWrites } from "../writes/judge";
import { isLoss } from "../writes/key-state";
import { saw, type Write } from "../writes/write";

type Versions = MechanismOf<"versions">;

const maxValueBytes = 200;

export function createLostConflicts(judge: Judge) {
  /** The total that each increment returned to its client. */
  const totals = createRecent<string, number>(maxTrackedWrites);

  function shownValue({ op, f, arg }: Write): Json {
    if (f === "increment") return totals.get(op) ?? `${Number(arg) < 0 ? "" : "+"}${arg}`;
    if (jsonBytes(arg) > maxValueBytes) return f;
    if (f === "put") return arg;
    return arg === null || typeof arg === "object" ? f : `${f} ${arg}`;
  }

  /** Siblings and revisions do not displace each other, so the trace may name no winner. */
  function survivingRival(lost: Write): Write | undefined {
    let nearest: Write | undefined;
    const distance = ({ atMs }: Write) => Math.abs(atMs - lost.atMs);
    for (const op of totals.entries.keys()) {
      const other = judge.write(op);
      if (other?.key !== lost.key || (nearest && distance(other) >= distance(nearest))) continue;
      // A quorum coordinator's vector can cover a write that its read missed, but the equal totals give that away.
      const isConcurrent = totals.get(op) === totals.get(lost.op) || (!saw(other, lost) && !saw(lost, other));
      if (isConcurrent && !isLoss(judge.writeOutcomeOf(op))) nearest = other;
    }
    return nearest;
  }

  return {
    ended({ end }: CompletedOp): void {
      if (end.kind === "ok" && end.f === "increment" && typeof end.value === "number")
        totals.set(end.id, end.value);
    },
    diagram(lost: Write, beatenBy: Write | undefined, isByUpdates: boolean): Versions | null {
      const isBeaten = beatenBy && (beatenBy.f !== "increment" || !saw(beatenBy, lost));
      const winner = isBeaten ? beatenBy : survivingRival(lost);
      if (!winner?.author || !lost.author) return null;
      const versions: Versions["versions"] = [
        { site: lost.author, value: shownValue(lost), outcome: "lost" },
        { site: winner.author, value: shownValue(winner), outcome: "kept" },
      ];
      return {
        kind: "versions",
        atMs: Math.max(lost.atMs, winner.atMs),
        versions: lost.atMs <= winner.atMs ? versions : versions.toReversed(),
        decidedBy: criterionOf(lost, winner, isByUpdates),
      };
    },
  };
}

function criterionOf(lost: Write, winner: Write, isByUpdates: boolean): NonNullable<Versions["decidedBy"]> {
  const rule = lost.era?.rule ?? "";
  if (rule === "siblings") return "siblings";
  if (rule === "revision-tree") return "revisions";
  // Vendors have their own rules for deletions.
  if (!rule.startsWith("lww") || winner.f === "delete" || lost.f === "delete") return "rule";
  if (isByUpdates) return "updates";
  return winner.wallMs > lost.wallMs ? "timestamp" : "rule";
}
