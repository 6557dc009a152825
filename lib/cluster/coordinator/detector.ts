import { unreachable } from "../../kernel/assert";
import type { Cluster } from "../../protocol/cluster";
import { seconds } from "../../protocol/format";

/**
 * Phi accrual failure detection: phi = -log10(probability that the next heartbeat is merely late). Uses only basic
 * arithmetic and a square root, which IEEE 754 rounds identically everywhere, so runs are reproducible across
 * machines. The built-in logarithms give no such guarantee.
 */

/** The intervals between the latest heartbeats of one site, in ms; at most `windowSize` of them. */
type ArrivalWindow = {
  readonly intervals: number[];
  sum: number;
  squares: number;
};

/** Akka keeps 1,000. A smaller window recovers sooner from a period of irregular heartbeats, and lessons are short. */
const windowSize = 100;
/**
 * Lower bound of the standard deviation, in ms (Akka's default). Without it a very regular rhythm would make every
 * small delay look like a failure.
 */
const minStdMs = 100;
const log10e = Math.LOG10E;

/** Dead above phi 8 (wrong once in 10^8), suspect above phi 1 (wrong once in ten). */
const phiThreshold = 8;
const phiSuspect = 1;

/** Seeds the window with the configured interval ± 25%, as Akka does. */
export function createArrivalWindow(heartbeatMs: number): ArrivalWindow {
  const arrivals: ArrivalWindow = { intervals: [], sum: 0, squares: 0 };
  add(arrivals, heartbeatMs * 0.75);
  add(arrivals, heartbeatMs * 1.25);
  return arrivals;
}

export function add(arrivals: ArrivalWindow, ms: number): void {
  const { intervals } = arrivals;
  const oldest = intervals.length === windowSize ? (intervals.shift() ?? 0) : 0;
  intervals.push(ms);
  arrivals.sum = arrivals.sum + ms - oldest;
  arrivals.squares = arrivals.squares + ms * ms - oldest * oldest;
}

/**
 * Akka's form: intervals are taken as normally distributed, and the normal distribution by its logistic
 * approximation. `pauseMs` of silence are accepted on top of the mean before anything counts.
 */
export function phiNormal(arrivals: ArrivalWindow, silentMs: number, pauseMs: number): number {
  const mean = meanOf(arrivals);
  const variance = arrivals.squares / arrivals.intervals.length - mean * mean;
  const y = (silentMs - mean - pauseMs) / Math.max(minStdMs, Math.sqrt(Math.max(0, variance)));
  return log10OnePlusExp(y * (1.5976 + 0.070566 * y * y));
}

/** Cassandra's form: intervals are taken as exponentially distributed, so only their mean counts. */
export function phiExponential(arrivals: ArrivalWindow, silentMs: number): number {
  return (silentMs / meanOf(arrivals)) * log10e;
}

function meanOf({ sum, intervals }: ArrivalWindow): number {
  return sum / intervals.length;
}

/** log10(1 + e^x). ln(1 + e^x) is taken as max(0, x) + ln(1 + e^-|x|), so that the series gets no argument above 1. */
function log10OnePlusExp(x: number): number {
  return Math.max(0, x) * log10e + logOnePlus(expOfMinus(Math.abs(x))) * log10e;
}

/** e^-x for x >= 0, by the series of e^x; beyond 40 it is less than the last digit of anything shown. */
function expOfMinus(x: number): number {
  if (x > 40) return 0;
  let term = 1;
  let sum = 1;
  for (let n = 1; n <= 160; n += 1) {
    term *= x / n;
    sum += term;
  }
  return 1 / sum;
}

/** ln(1 + z) for 0 <= z <= 1, by twice the series of the inverse hyperbolic tangent of z / (2 + z). */
function logOnePlus(z: number): number {
  const w = z / (2 + z);
  let power = w;
  let sum = 0;
  for (let n = 1; n <= 39; n += 2) {
    sum += power / n;
    power *= w * w;
  }
  return 2 * sum;
}

/**
 * Failure detector state for one site. `suspect`: a heartbeat is overdue or the connection closed. `dead`: silent for
 * `timeoutMs`. `asleep`: as dead, but the page was last reported hidden, which suggests a locked phone. Only a
 * heartbeat or a new incarnation restores `alive`. A dead site may still be running: safety comes from leases.
 *
 * Heartbeats may also be queued unread because the coordinator itself was paused. A very late tick therefore declares
 * no site dead and restarts all silence timers (like Cassandra's local pause guard); smaller delays are deducted from
 * every site's silence. This applies to every detector kind.
 */
export type DetectorState = {
  status: DetectorStatus;
  /** Start of the silence timer, in ms on the coordinator's clock. */
  countedFrom: number;
  /** Recent heartbeat intervals. */
  arrivals: ArrivalWindow;
  /** Lease expiry, if it holds one. The `lease` detector uses only this. */
  readonly lease: { readonly until: number } | null;
};

/** `empty` means that no seat has taken the site. */
type DetectorStatus = "empty" | "alive" | "suspect" | "dead" | "asleep";

/** A status change with user-facing evidence. */
export type Diagnosis = { readonly state: Exclude<DetectorStatus, "empty">; readonly evidence: string };

type Rule = Cluster["detector"];

/** After how much silence a site is suspect: one heartbeat is missing, with half of one as margin. */
export function suspectAfterMs(rule: Rule): number {
  return rule.heartbeatMs * 1.5;
}

/** A detector's reading. The evidence is lazy because most ticks do not need it. */
type Gauge = { readonly level: "suspect" | "dead"; readonly evidence: () => string };

/** Checks one site on a punctual tick. Returns null if its status is unchanged. */
export function findSilence(
  watched: DetectorState,
  rule: Rule,
  now: number,
  hidden: boolean,
): Diagnosis | null {
  if (watched.status !== "alive" && watched.status !== "suspect") return null;
  const found = gauge(watched, rule, now);
  if (found === null) return null;
  const { level, evidence } = found;
  if (level === "dead" && hidden) {
    const silence = `Its tab is hidden and has been silent for ${seconds(now - watched.countedFrom)}.`;
    return { state: "asleep", evidence: `${silence} This counts as a failure.` };
  }
  if (level === "dead") return { state: "dead", evidence: evidence() };
  return watched.status === "alive" ? { state: "suspect", evidence: evidence() } : null;
}

/** Null where nothing is overdue. */
function gauge(watched: DetectorState, rule: Rule, now: number): Gauge | null {
  const silentMs = now - watched.countedFrom;
  switch (rule.kind) {
    case "fixed":
    case "topology":
    case "monitors":
      return gaugeSilence(silentMs, rule);
    case "phi":
      return gaugePhi(silentMs, phiNormal(watched.arrivals, silentMs, rule.timeoutMs / 2));
    case "phi-exponential":
      return gaugePhi(silentMs, phiExponential(watched.arrivals, silentMs));
    case "lease":
      return watched.lease === null ? gaugeSilence(silentMs, rule) : gaugeLease(now - watched.lease.until);
    default:
      return unreachable(rule.kind);
  }
}

function gaugeSilence(silentMs: number, rule: Rule): Gauge | null {
  if (silentMs < rule.timeoutMs && silentMs < suspectAfterMs(rule)) return null;
  const silent = () => `No heartbeat for ${seconds(silentMs)}`;
  if (silentMs >= rule.timeoutMs)
    return {
      level: "dead",
      evidence: () => `${silent()}. The failure timeout is ${seconds(rule.timeoutMs)}.`,
    };
  const evidence = () => `${silent()}. One is due every ${seconds(rule.heartbeatMs)}.`;
  return { level: "suspect", evidence };
}

function gaugePhi(silentMs: number, phi: number): Gauge | null {
  if (phi <= phiSuspect) return null;
  const isDead = phi > phiThreshold;
  const limit = isDead ? phiThreshold : phiSuspect;
  const evidence = () =>
    `No heartbeat for ${seconds(silentMs)}. Phi is ${phi.toFixed(1)}, above the threshold of ${limit}.`;
  return { level: isDead ? "dead" : "suspect", evidence };
}

/** Only the lease counts: a silent holder is alive until its lease has run out at the store. */
function gaugeLease(overMs: number): Gauge | null {
  if (overMs < 0) return null;
  return { level: "dead", evidence: () => "Its lease has expired." };
}

/**
 * Samples the interval ending with this heartbeat. Skips extra heartbeats that answer a new view and, like Akka, the
 * first interval after a failure.
 */
export function recordArrival(watched: DetectorState, rule: Rule, now: number): void {
  const ms = now - watched.countedFrom;
  const isUsual = watched.status === "alive" || watched.status === "suspect";
  if (isUsual && ms >= rule.heartbeatMs / 2) add(watched.arrivals, ms);
}

/** True if the gap between ticks means that the coordinator itself was paused. */
export function isLateTick(gapMs: number, tickMs: number, rule: Rule): boolean {
  return gapMs > Math.max(4 * tickMs, rule.timeoutMs / 2);
}

/** By how much a tick is late, in ms; the ordinary jitter of a timer counts as 0. */
export function latenessOf(gapMs: number, tickMs: number): number {
  return gapMs > 2 * tickMs ? gapMs - tickMs : 0;
}

/** Deducts the coordinator's own delay from every site's silence. */
export function discountLocalDelay(all: Iterable<DetectorState>, lateMs: number, now: number): void {
  for (const watched of all) watched.countedFrom = Math.min(now, watched.countedFrom + lateMs);
}

/** Restarts the silence timers of alive and suspect sites. Dead ones need a heartbeat to return. */
export function restartSilenceTimers(all: Iterable<DetectorState>, now: number): void {
  for (const watched of all) {
    if (watched.status === "alive" || watched.status === "suspect") watched.countedFrom = now;
  }
}
