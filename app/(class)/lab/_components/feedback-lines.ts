import type { FeedbackLine } from "@/app/_shared/phone/feedback";
import { type NameOf, primaryTermOf } from "@/app/_shared/site/names";
import { shortValue } from "@/app/_shared/ui/format";
import { graphemeSpan } from "@/lib/kernel/characters";
import type { ErrorCode } from "@/lib/protocol/error-code";
import { formatDuration, listSides } from "@/lib/protocol/format";
import { votesKey } from "@/lib/protocol/lab/holding";
import type { ActTask } from "@/lib/protocol/lab/lesson";
import type { Operation, Outcome } from "@/lib/protocol/operation";
import type { OpLine, RunningSeat } from "@/lib/tab/view-model";
import { findSide, ownSiteOf, type SeatPartition, sideOf, singleServerOf } from "./situation";
import { lineWrittenBy } from "./tasks/lines";
import { isTooEarly } from "./tasks/too-early";

type FeedbackOptions = {
  readonly nameOf: NameOf;
  readonly cut: SeatPartition | null;
  /** When the partition began, on the same clock as `OpLine.startedAt`. */
  readonly cutSince: number | null;
};

/** Feedback on the student's latest write. Starts with a notice if the lab server is unreachable. */
export function feedbackLines(view: RunningSeat, options: FeedbackOptions): readonly FeedbackLine[] {
  const line = latestWriteLine(view, options);
  const lines = line === null ? [] : [line];
  // An earlier acknowledgement would contradict the advice that writes need a connection.
  if (view.offline !== null) return lines.filter(({ icon }) => icon !== "saved" && icon !== "lost");
  if (view.server === "away") return [serverUnreachableLine, ...lines];
  return isTooEarly(view) || view.podSnapshot?.situation.reason?.kind === "starting" ? [startingLine] : lines;
}

function latestWriteLine(view: RunningSeat, { nameOf, cut, cutSince }: FeedbackOptions): FeedbackLine | null {
  // Once the site is running, hide writes that failed while it was switching acts: "is down" would be misleading.
  const isUp = view.part === "site" && view.state === "running" && view.act?.task.by !== "route";
  const line = view.ops.find(
    ({ op, outcome }) =>
      op.f !== "get" && !(isUp && outcome?.status === "fail" && outcome.error === "SITE_DOWN"),
  );
  if (line === undefined || line.isOutdated) return null;
  const isDuringPartition = cut !== null && cutSince !== null && line.startedAt >= cutSince;
  // The lab carries these votes to one site at no cost, so their time says nothing about distance.
  const isCarried = view.act?.voting !== undefined && line.outcome?.servedBy !== ownSiteOf(view);
  const feedback = describeOutcome(isCarried ? { ...line, tookMs: null } : line, {
    me: ownSiteOf(view),
    nameOf,
    singleServer: singleServerOf(view.podSnapshot),
    detail: isDuringPartition ? describeUnreachedSides(line, cut) : describeVoteCount(line, view),
    primary: primaryTermOf(view.podSnapshot),
    task: view.act?.task ?? null,
  });
  if (line.outcome?.status !== "ok") return feedback;
  if (view.lost.some(({ op }) => op === line.id))
    return { ...feedback, icon: "lost", detail: "The cluster has since lost it." };
  // "Saved" would contradict "Nobody can write", unless the write was routed to a side that still can.
  const isOutage = view.server === "connected" && view.podSnapshot?.situation.is === "outage";
  const side = isDuringPartition ? findSide(cut.sides, line.outcome.servedBy) : cut?.mine;
  return isOutage || (view.server !== "away" && side?.canWrite === false) ? null : feedback;
}

/** Names the sides that are cut off from the acknowledging site, which need not be on the student's side. */
function describeUnreachedSides({ outcome }: OpLine, { sides }: SeatPartition): string | null {
  if (outcome?.status !== "ok") return null;
  const servingSide = sideOf(sides, outcome.servedBy);
  return `Not yet replicated to ${listSides(sides.filter(({ name }) => name !== servingSide))}`;
}

const startingLine: FeedbackLine = {
  icon: "waiting",
  text: "One moment",
  detail: "The cluster is starting.",
};

const serverUnreachableLine: FeedbackLine = {
  icon: "unknown",
  text: "The lab server is unreachable",
  detail: "This page will reconnect automatically.",
};

/** "Your 3rd vote". */
function describeVoteCount({ op }: OpLine, { ownVotes, act }: RunningSeat): string | null {
  if (op.f !== "increment" || op.key !== (act?.task.key ?? votesKey)) return null;
  return `Your ${ordinal(ownVotes.saved)} vote${ownVotes.isSinceReturn ? " since you came back" : ""}`;
}

/** Short reasons for a rejected write. Other codes use the outcome's own message. Vendor error text is in Details. */
const rejectionReasons = (primary: string): Partial<Readonly<Record<ErrorCode, string>>> => ({
  NOT_PRIMARY: "your site is a replica",
  NO_PRIMARY: `there is no ${primary}`,
  NO_LEASE: `the ${primary}’s lease expired`,
  FENCED: `there is a new ${primary}`,
  NO_REPLICAS: "too few replicas respond",
  DRAINING: "the cluster is reconfiguring",
  REBUILDING: "the replica is rebuilding",
  FROZEN: "the class is paused",
  UNREACHABLE: `the ${primary} is unreachable`,
  UNAVAILABLE: "no quorum",
  NO_BALANCER: "the load balancer is down",
  RIGHTS_EXHAUSTED: "none left at this site",
  CAS_MISMATCH: "someone got there first",
  CERTIFICATION_FAILED: "someone got there first",
  REVISION_CONFLICT: "someone changed it first",
  STALE: "this replica is too far behind",
  TOO_BUSY: "too many requests",
  CLOCK_AHEAD: "the clock is too far ahead",
});

type OutcomeContext = {
  readonly me: string | null;
  /** What this cluster calls its primary: "leader" under consensus. */
  readonly primary: string;
  readonly nameOf: NameOf;
  /** The server's site id in single-server mode. */
  readonly singleServer: string | null;
  /** Second line for an acknowledged write. */
  readonly detail: string | null;
  /** Null without a lesson. */
  readonly task: ActTask | null;
};

/** Describes one operation's outcome to the student. */
function describeOutcome(
  { op, outcome, tookMs }: OpLine,
  { me, nameOf, singleServer, detail, task, primary }: OutcomeContext,
): FeedbackLine {
  if (outcome === null) return { icon: "waiting", text: "Sending…", detail: null };
  const took = tookMs === null ? "" : ` in ${formatDuration(tookMs)}`;
  switch (outcome.status) {
    case "ok": {
      // A site that coordinates a quorum need not store the key itself.
      const { servedBy, quorum } = outcome;
      const site = quorum?.sites.find((each) => each === servedBy) ?? quorum?.sites[0] ?? servedBy;
      const by = site === me ? "here" : `by ${nameOf(site)}`;
      if (op.f === "get")
        return { icon: "saved", text: `${shortValue(outcome.value, 60)}`, detail: `Read ${by}${took}` };
      return { icon: "saved", text: describeAcknowledged(taskWriteOf(op, task), `${by}${took}`), detail };
    }
    case "fail":
      return describeFailure(op, outcome, { me, nameOf, singleServer, task, primary });
    case "unknown":
      return {
        icon: "unknown",
        text: `Not acknowledged${took}`,
        detail: "It may or may not have been saved.",
      };
  }
}

/** Names a write as the subject of a sentence: "“Torches”", "Seat 12", "Your vote". */
export function nameOfWrite(op: Operation, task: ActTask | null): string {
  const write = taskWriteOf(op, task);
  if (write?.is === "seat") return `Seat ${write.name}`;
  if (write?.is === "line" || write?.is === "in") return `“${truncate(write.name)}”`;
  return op.f === "increment" ? "Your vote" : "Your write";
}

/** Describes a write that a site rejected, or that failed because it was routed to a site that is down. */
function describeFailure(
  op: Operation,
  { error, why, servedBy }: Exclude<Outcome, { status: "ok" }>,
  { me, nameOf, singleServer, task, primary }: Omit<OutcomeContext, "detail">,
): FeedbackLine {
  const consequence = describeConsequence(op, task);
  const isGone = error === "NO_PRIMARY" || error === "SITE_DOWN";
  if (isGone && singleServer !== null) {
    const who = singleServer === me ? "your site" : nameOf(singleServer);
    return { icon: "refused", text: `Failed: ${who} is not responding`, detail: consequence };
  }
  if (error === "UNREACHABLE" && servedBy === null)
    return { icon: "refused", text: "Not sent: no connection", detail: consequence };
  if (error === "SITE_DOWN")
    return { icon: "refused", text: "Failed: the data centre is unreachable", detail: why };
  if (error === "NOT_PRIMARY" && servedBy !== null && servedBy !== me)
    return { icon: "refused", text: `Rejected: ${nameOf(servedBy)} is a replica`, detail: consequence };
  if (error === "OVERLOADED") {
    const who = servedBy === null ? "the site" : servedBy === me ? "your site" : nameOf(servedBy);
    return {
      icon: "refused",
      text: `Rejected: ${who} is overloaded`,
      detail: `Its queue is full. ${consequence}`,
    };
  }
  const reason = rejectionReasons(primary)[error];
  return reason === undefined
    ? { icon: "refused", text: "Rejected", detail: why }
    : { icon: "refused", text: `Rejected: ${reason}`, detail: consequence };
}

/** An operation in the task's terms: a line written, a seat booked, or an item put in or taken out of the cart. */
type TaskWrite = { readonly is: "line" | "seat" | "in" | "out"; readonly name: string } | null;

function taskWriteOf(op: Operation, task: ActTask | null): TaskWrite {
  if (task === null || !op.key.startsWith(task.key)) return null;
  if (task.do === "book" && op.f === "cas") return { is: "seat", name: op.key.slice(task.key.length + 1) };
  const line = task.do === "write" ? lineWrittenBy(op) : undefined;
  if (line !== undefined) return { is: "line", name: line };
  if (op.f !== "add" && op.f !== "remove") return null;
  return task.do === "cart" ? { is: op.f === "add" ? "in" : "out", name: String(op.value) } : null;
}

/** Uses the past tense, because the write may have been lost since. */
function describeAcknowledged(write: TaskWrite, how: string): string {
  switch (write?.is) {
    case "line":
      return `“${truncate(write.name)}” was saved ${how}`;
    case "seat":
      return `You booked seat ${write.name}. Saved ${how}`;
    case "in":
      return `${write.name} added. Saved ${how}`;
    case "out":
      return `${write.name} removed. Saved ${how}`;
    default:
      return `Saved ${how}`;
  }
}

/** What a failed write means for the student. */
function describeConsequence(op: Operation, task: ActTask | null): string {
  const write = taskWriteOf(op, task);
  if (write?.is === "seat") return `Seat ${write.name} was not booked.`;
  return op.f === "increment" ? "This vote was not counted." : "It was not saved.";
}

function truncate(line: string): string {
  return line.length <= 24 ? line : `${line.slice(0, graphemeSpan(line, 22, 1).from).trimEnd()}…`;
}

function ordinal(n: number): string {
  const teen = n % 100 >= 11 && n % 100 <= 13;
  return `${n}${teen ? "th" : (["th", "st", "nd", "rd"][n % 10] ?? "th")}`;
}
