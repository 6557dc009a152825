import { isRead } from "../../cluster/trace/outcomes";
import { sortedByHash } from "../../kernel/random";
import { capitalise, formatCount, nodeName } from "../../protocol/format";
import type { ReportOp } from "../../protocol/report";
import type { Challenge } from "./schema";

/** "No write was", "1 write was", "4 writes were". */
export function countedSubject(count: number, noun: string): string {
  return count === 0 ? `No ${noun} was` : `${formatCount(count, noun)} ${count === 1 ? "was" : "were"}`;
}

export function formatValue(value: unknown): string {
  if (value === null || value === undefined) return "unset";
  return typeof value === "string" ? `“${value}”` : JSON.stringify(value);
}

/** "Alice's read in London". */
export function requestName({ session, f, site }: ReportOp): string {
  const place = site === "route" ? "" : ` in ${nodeName(site)}`;
  return `${capitalise(session)}'s ${operationNoun(f)}${place}`;
}

export function operationNoun(f: string): string {
  if (f === "reserve") return "purchase";
  return isRead(f) ? "read" : "write";
}

/** Joins the sentences that apply. */
export function paragraph(...sentences: readonly (string | null)[]): string {
  return sentences.filter(Boolean).join(" ");
}

export const shownFixes = ({ id, fixes }: Challenge) => sortedByHash(fixes, (fix) => `${id} ${fix.id}`);
