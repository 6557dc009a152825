import type { ErrorCode } from "@/lib/protocol/error-code";
import type { ActTask } from "@/lib/protocol/lab/lesson";
import type { Operation, Outcome } from "@/lib/protocol/operation";
import { sideInside } from "@/lib/protocol/words";
import type { OpLine, RunningSeat } from "@/lib/session/view-model";
import { shortValue } from "../_kit/format";
import { listWords, type NameOf, primaryTerm } from "../_site/names";
import type { HeardLine } from "./heard";
import { type Cut, onlyServer, sideOf } from "./standing";
import { lineOf } from "./tasks/lines";
import { isTooEarly } from "./tasks/too-early";

type Hearing = {
  readonly nameOf: NameOf;
  readonly cut: Cut | null;
  /** Since when the network is cut, on the clock of `OpLine.startedAt`. */
  readonly cutSince: number | null;
};

/** What became of the last thing that was done, and in a cut network of the one before; first that the lab is away. */
export function heardLines(view: RunningSeat, { nameOf, cut, cutSince }: Hearing): readonly HeardLine[] {
  // A write that failed while this city moved to the next act is left out once it runs: "is down" would be wrong now.
  const isUp = view.part === "site" && view.state === "running" && view.act?.task.by !== "route";
  const writes = view.ops.filter(
    ({ op, outcome }) =>
      op.f !== "get" && !(isUp && outcome?.status === "fail" && outcome.error === "SITE_DOWN"),
  );
  const isAway = view.server === "away" && view.offline === null;
  // Above seats or goods to tap there is room for one line, and they show the other results themselves.
  const isGrid = view.act?.task.do === "book" || view.act?.task.do === "cart";
  const told = writes.slice(0, cut === null || isAway || isGrid ? 1 : 2).reverse();
  const lines = told.map((line, i) => {
    const isApart = cut !== null && cutSince !== null && line.startedAt >= cutSince;
    const more = isApart ? whoDoesNotKnow(line, cut) : countWords(line, view);
    const only = onlyServer(view.podPicture);
    const heard = heardOf(line, {
      me: view.site,
      nameOf,
      only,
      more,
      primary: primaryTerm(view.podPicture),
      task: view.act?.task ?? null,
    });
    return i < told.length - 1 ? { ...heard, isEarlier: true } : heard;
  });
  if (isAway) return [awayLine, ...lines];
  return isTooEarly(view) ? [earlyLine] : lines;
}

/** Everybody across a crack from the city that saved it, which need not be on this city's side. */
function whoDoesNotKnow({ outcome }: OpLine, { sides }: Cut): string | null {
  if (outcome?.status !== "ok") return null;
  const saver = sideOf(sides, outcome.servedBy);
  const names = sides.map(({ name }) => name).filter((name) => name !== saver);
  return `Not yet replicated to ${listWords(names.map(sideInside))}`;
}

const earlyLine: HeardLine = {
  look: "waiting",
  text: "One moment",
  more: "The cluster is starting.",
};

const awayLine: HeardLine = {
  look: "unknown",
  text: "The lab server is unreachable",
  more: "This page will reconnect automatically.",
};

/** "Your 3rd vote", as long as the page remembers them all. */
function countWords(line: OpLine, { ops, hasAllOps }: RunningSeat): string | null {
  if (line.op.f !== "increment" || !hasAllOps) return null;
  const { key } = line.op;
  const saved = ops
    .slice(ops.indexOf(line))
    .filter(({ op, outcome }) => op.f === "increment" && op.key === key && outcome?.status === "ok");
  return `Your ${ordinal(saved.length)} vote`;
}

/**
 * Why a write was refused, in a few words; what is not here is told by its own sentence. What the real system
 * would say to its client is for Details.
 */
const refusals = (primary: string): Partial<Readonly<Record<ErrorCode, string>>> => ({
  NOT_PRIMARY: "your city is a replica",
  NO_PRIMARY: `there is no ${primary}`,
  NO_LEASE: `the ${primary}’s lease expired`,
  FENCED: `there is a new ${primary}`,
  NO_REPLICAS: "too few replicas respond",
  DRAINING: "the cluster is reconfiguring",
  REBUILDING: "the replica is rebuilding",
  FROZEN: "the class is paused",
  UNREACHABLE: `the ${primary} is unreachable`,
  UNAVAILABLE: "no quorum",
  RIGHTS_EXHAUSTED: "none left in this city",
  CAS_MISMATCH: "someone got there first",
  CERTIFICATION_FAILED: "someone got there first",
  REVISION_CONFLICT: "someone changed it first",
  STALE: "this replica is too far behind",
  TOO_BUSY: "too many requests",
  CLOCK_AHEAD: "the clock is too far ahead",
});

type Telling = {
  readonly me: string;
  /** What this cluster calls its primary: "leader" under consensus. */
  readonly primary: string;
  readonly nameOf: NameOf;
  /** The one city that holds everything, where there is one. */
  readonly only: string | null;
  /** Added to what was saved. */
  readonly more: string | null;
  /** What the class does; null without a lesson. */
  readonly task: ActTask | null;
};

/** What became of one operation, as its student reads it. */
function heardOf(
  { op, outcome, tookMs }: OpLine,
  { me, nameOf, only, more, task, primary }: Telling,
): HeardLine {
  if (outcome === null) return { look: "waiting", text: "Sending…", more: null };
  const took = tookMs === null ? "" : ` in ${msWords(tookMs)}`;
  switch (outcome.status) {
    case "ok": {
      const by = outcome.servedBy === me ? "here" : `by ${nameOf(outcome.servedBy)}`;
      if (op.f === "get")
        return { look: "saved", text: `${shortValue(outcome.value, 60)}`, more: `Read ${by}${took}` };
      return { look: "saved", text: savedWords(deedOf(op, task), `${by}${took}`), more };
    }
    case "fail":
      return refused(op, outcome, { me, nameOf, only, task, primary });
    case "unknown":
      return { look: "unknown", text: `Not acknowledged${took}`, more: "It may or may not have been saved." };
  }
}

/** What a saved write is called in a sentence about it: "“Torches”", "Seat 12", "Your vote". */
export function nameOfWrite(op: Operation, task: ActTask | null): string {
  const deed = deedOf(op, task);
  if (deed?.is === "seat") return `Seat ${deed.name}`;
  if (deed?.is === "line" || deed?.is === "in") return `“${shortened(deed.name)}”`;
  return op.f === "increment" ? "Your vote" : "Your write";
}

/** A customer's request is refused by the city that serves it, or fails because it was routed to one that is gone. */
function refused(
  op: Operation,
  { error, why, servedBy }: Exclude<Outcome, { status: "ok" }>,
  { me, nameOf, only, task, primary }: Omit<Telling, "more">,
): HeardLine {
  const missed = missedWords(op, task);
  const isGone = error === "NO_PRIMARY" || error === "SITE_DOWN";
  if (isGone && only !== null) {
    const who = only === me ? "your city" : nameOf(only);
    return { look: "refused", text: `Failed: ${who} is not responding`, more: missed };
  }
  if (error === "SITE_DOWN") return { look: "refused", text: "Failed: the data centre is down", more: why };
  if (error === "NOT_PRIMARY" && servedBy !== null && servedBy !== me)
    return { look: "refused", text: `Rejected: ${nameOf(servedBy)} is a replica`, more: missed };
  const words = refusals(primary)[error];
  return words === undefined
    ? { look: "refused", text: "Rejected", more: why }
    : { look: "refused", text: `Rejected: ${words}`, more: missed };
}

/** One tap in the words of its task; null where "it" says enough. */
type Deed = { readonly is: "line" | "seat" | "in" | "out"; readonly name: string } | null;

function deedOf(op: Operation, task: ActTask | null): Deed {
  if (task === null || !op.key.startsWith(task.key)) return null;
  if (task.do === "book" && op.f === "cas") return { is: "seat", name: op.key.slice(task.key.length + 1) };
  if (op.f !== "add" && op.f !== "remove") return null;
  if (task.do === "write") return { is: "line", name: lineOf(op.value).text };
  return task.do === "cart" ? { is: op.f === "add" ? "in" : "out", name: String(op.value) } : null;
}

/** In the past tense: it may be gone since. */
function savedWords(deed: Deed, how: string): string {
  switch (deed?.is) {
    case "line":
      return `“${shortened(deed.name)}” was saved ${how}`;
    case "seat":
      return `You booked seat ${deed.name}. Saved ${how}`;
    case "in":
      return `${deed.name} added. Saved ${how}`;
    case "out":
      return `${deed.name} removed. Saved ${how}`;
    default:
      return `Saved ${how}`;
  }
}

/** What a refusal means for whoever tapped. */
function missedWords(op: Operation, task: ActTask | null): string {
  const deed = deedOf(op, task);
  if (deed?.is === "seat") return `Seat ${deed.name} was not booked.`;
  return op.f === "increment" ? "This vote was not counted." : "It was not saved.";
}

function shortened(line: string): string {
  return line.length <= 24 ? line : `${line.slice(0, 22).trimEnd()}…`;
}

function msWords(ms: number): string {
  return ms < 1_000 ? `${Math.max(1, Math.round(ms))} ms` : `${(ms / 1000).toFixed(1)} s`;
}

/** "1st", "2nd", "3rd", "11th". */
function ordinal(n: number): string {
  const teen = n % 100 >= 11 && n % 100 <= 13;
  return `${n}${teen ? "th" : (["th", "st", "nd", "rd"][n % 10] ?? "th")}`;
}
