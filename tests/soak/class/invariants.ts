/** Judges what the lab shows against what the phones did. Each check returns what is wrong, or null. */
import { isDeepStrictEqual } from "node:util";
import type { SiteId } from "@/lib/protocol/ids";
import type { ClassReport } from "@/lib/protocol/lab/class-report";
import type { ActResult } from "@/lib/protocol/lab/lesson";
import { expectedAnswers } from "@/lib/teaching/lesson/answers";
import { formationOf } from "@/lib/teaching/lesson/formation";
import type { Act } from "@/lib/teaching/lesson/schema";
import { modeOf } from "@/lib/teaching/lesson/submissions";
import { cityById } from "@/server/catalogue";
import type { Invariant, Ledger, Write } from "./ledger";
import type { Phone } from "./phone";
import { candidatesFor, type SeenRun } from "./runs";
import { glanceMs } from "./student";

type Truth = {
  readonly ledger: Ledger;
  readonly phones: readonly Phone[];
  readonly runs: readonly SeenRun[];
};
type Reported = { readonly result: ActResult; readonly tallies: ReturnType<typeof talliesOf> };
type Check = (reported: Reported, run: SeenRun, truth: Truth) => string | null;

/** The server notices any absence within its ping interval and timeout. */
const noticedAfterMs = 8000;
const clockErrorMs = 100;
const sum = (counts: readonly number[]) => counts.reduce((total, count) => total + count, 0);

function talliesOf({ cities }: ClassReport, act: string) {
  return cities.flatMap(({ site, deeds }) =>
    deeds.filter((each) => each.act === act).map((each) => ({ site, ...each })),
  );
}

/** How many sites the act has in a class of these cities; 0 if they are too few. */
export function sitesFor(act: Act, cities: readonly SiteId[]): number {
  const formed = formationOf(
    act,
    cities.map((site) => ({ ...cityById(site), site, isBot: false, held: 0, led: 0 })),
  );
  return formed.ok ? formed.value.sites.length : 0;
}

/** `tookMs` is how long ago the teacher started the voting. */
export function checkSites(
  act: Act,
  sites: readonly SiteId[],
  phones: readonly Phone[],
  tookMs: number,
): string | null {
  const awake = phones.filter((phone) => phone.presentForMs() > tookMs + 2000).map(({ site }) => site);
  const usable = phones.filter(
    (phone) => sites.includes(phone.site) && phone.awayForMs() < tookMs + noticedAfterMs,
  );
  if (usable.length >= sitesFor(act, awake)) return null;
  return `${act.id}: voting began without a site for ${awake.filter((site) => !sites.includes(site)).join(", ")}`;
}

const checkTotals: Check = ({ result, tallies }) => {
  const lost = sum(result.writes.lostBy.map(({ count }) => count));
  const undelivered = sum(result.writes.undelivered.map(({ count }) => count));
  if (lost !== result.writes.lost)
    return `${result.writes.lost} writes were lost, but the cities lost ${lost}`;
  if (lost + undelivered > result.writes.saved)
    return `${lost} lost and ${undelivered} undelivered of ${result.writes.saved} saved`;
  const saved = sum(tallies.map((city) => city.saved));
  if (saved !== result.writes.saved)
    return `${result.writes.saved} writes were saved, but the cities saved ${saved}`;
  const city = tallies.find(
    (each) => each.lost > each.saved || (each.own?.lost ?? 0) > (each.own?.saved ?? 0),
  );
  return city === undefined ? null : `${city.site} lost more writes than it saved`;
};

const checkLedgers: Check = ({ result, tallies }, run, { ledger, phones }) => {
  if (run.isOpen) return null;
  const untilMs = run.openedMs + (result.untilMs ?? 0);
  // A routed write lands in whichever pod is open when it arrives.
  const mayCount = ({ pod, isRouted, status, atMs, endMs }: Write) =>
    status !== "fail" &&
    atMs < untilMs + clockErrorMs &&
    (pod === run.pod || (isRouted && endMs >= run.openedMs && atMs <= run.lastSeenMs + noticedAfterMs));
  // The server buffers its own record of routed writes, so a crash or a store outage can lose the latest.
  const mayBeUnrecorded = ({ isRouted, endMs }: Write) =>
    isRouted && ledger.serverFaults.some(({ fromMs, toMs }) => endMs > fromMs - 1000 && endMs < toMs + 1000);
  const mustCount = (write: Write) =>
    write.status === "ok" &&
    write.pod === run.pod &&
    (write.isRouted ? write.endMs : write.atMs) < untilMs - clockErrorMs &&
    write.endMs < run.lastSeenMs - 100 &&
    !mayBeUnrecorded(write);
  for (const { site } of phones) {
    const isOwed = phones.some((phone) => phone.site === site && phone.owes(run.pod));
    const writes = ledger.writes.filter((write) => write.site === site);
    const least = writes.filter((write) => mustCount(write) && (write.isRouted || !isOwed)).length;
    const most = writes.filter(mayCount).length;
    const saved = tallies.find((city) => city.site === site)?.own?.saved ?? 0;
    if (saved < least || saved > most)
      return `the report gives ${site} ${saved} saved writes, but its phone counted ${least} to ${most}`;
  }
  return null;
};

const checkCrdt: Check = (
  {
    result: {
      writes: { lost: lostWrites },
      merge: { votes: merges = null } = {},
    },
  },
  { act, pod },
  { ledger },
) => {
  if (act.cluster.merge !== "crdt" || act.task.do !== "vote") return null;
  // No merge can keep a vote whose only copy was destroyed.
  if (ledger.of(pod).disks.lost.size > 0) return null;
  if (lostWrites > 0) return `the CRDT lost ${lostWrites} votes`;
  return merges === null || merges.crdt === merges.cast
    ? null
    : `the CRDT kept ${merges.crdt} of ${merges.cast} votes`;
};

const checkSentence: Check = ({ result }, { act }) => {
  if (act.task.do !== "edit" || result.verdict.truth === null) return null;
  if (result.sentence === undefined) return null;
  const { lww, crdt } = result.sentence;
  const delivered = result.writes.savedByStudents - sum(result.writes.undelivered.map(({ own = 0 }) => own));
  return crdt.kept === delivered && lww.kept === 1
    ? null
    : `of ${delivered} edits, Yjs kept ${crdt.kept} and last-write-wins ${lww.kept}`;
};

const checkFailover: Check = (
  {
    result: {
      verdict: { truth },
      failover,
    },
  },
  { act, pod, askedAtMs },
  { ledger },
) => {
  if (truth === null || act.predict?.truth.metric !== "failoverMs") return null;
  if (failover === undefined) return "an answer is marked without a failover";
  const { from, to, tookMs, trigger } = failover;
  const timedOut = trigger === "timeout";
  const { promotions, cleanShutdowns } = ledger.of(pod);
  const promotedAtMs = promotions.filter(({ site }) => site === to).map(({ atMs }) => atMs);
  const timed = `the answer rests on a failover of ${Math.round(tookMs)} ms from ${from} to ${to}`;
  if (promotedAtMs.length === 0) return `${timed}, which never became primary`;
  const step = act.break.find(({ byHand }) => byHand !== undefined);
  if (step === undefined) return null;
  if (step.do === "crash" && step.graceful) {
    const isTimed = cleanShutdowns.some(
      ({ site, atMs }) =>
        site === from && promotedAtMs.some((endMs) => Math.abs(endMs - atMs - tookMs) < 500),
    );
    return isTimed && !timedOut ? null : `${timed}, which no clean shutdown caused`;
  }
  const askedMs = askedAtMs.get(from) ?? Number.POSITIVE_INFINITY;
  return timedOut && promotedAtMs.some((atMs) => atMs > askedMs - glanceMs)
    ? null
    : `${timed}, which the act did not ask for`;
};

const checkFault: Check = ({ result }, { act, pod, hasInjectedFault }, { ledger }) => {
  if (result.verdict.truth === null) return null;
  if (result.verdict.inconclusive !== null)
    return `an answer is marked although the run was ${result.verdict.inconclusive}`;
  const { failed, wroteWithout } = ledger.of(pod);
  const partitions = act.break.some((step) => step.do === "isolate" || step.do === "partition");
  const hasFault = partitions || act.break.some((step) => step.do === "crash");
  if (hasFault && !hasInjectedFault && failed.size === 0) return "an answer is marked, but nothing failed";
  // Under consensus, the point is that only one side can write.
  if (!partitions || act.result !== "merge" || modeOf(act.cluster) === "consensus") return null;
  const diverged = [...wroteWithout].some(([site, peers]) =>
    [...peers].some((peer) => wroteWithout.get(peer)?.has(site)),
  );
  return diverged ? null : "an answer is marked, but no two sides wrote";
};

const checkExpected: Check = (
  {
    result: {
      verdict: { truth },
    },
  },
  { act },
) =>
  truth === null || expectedAnswers(act).includes(truth)
    ? null
    : `"${act.predict?.answers[truth]}" is marked, which the act does not expect`;

const checks: readonly (readonly [Invariant, Check])[] = [
  ["counts-balance", checkTotals],
  ["counts-balance", checkLedgers],
  ["crdt-keeps-votes", checkCrdt],
  ["counts-balance", checkSentence],
  ["experiment-took-place", checkFailover],
  ["experiment-took-place", checkFault],
  ["experiment-took-place", checkExpected],
];

/** Returns a function that checks the class report, and compares it with the one before. */
export function createAuditor(truth: Truth): (report: ClassReport, nowMs: number) => void {
  const { ledger, runs } = truth;
  const finished = new Map<
    string,
    Reported & { readonly lastRun: SeenRun | undefined; readonly atMs: number }
  >();

  function checkFinal(id: string, now: Reported | null, candidates: readonly SeenRun[]): string | null {
    const before = finished.get(id);
    if (before === undefined || before.lastRun !== candidates.at(-1)) return null;
    if (now === null) return "the result has disappeared";
    const returns = candidates.flatMap(({ pod }) => ledger.of(pod).returns);
    const wasMissing = (site: SiteId) =>
      before.result.missing.includes(site)
        ? !now.result.missing.includes(site)
        : returns.some((each) => each.site === site && each.hasNews && each.endMs >= before.atMs);
    const { returned } = now.result.notes;
    if (returned.length > 0 && returned.every(wasMissing)) return null;
    // Cities that join later get empty rows, and a replaced student's row moves.
    const [was, is] = [before, now].map(
      ({ result, tallies }): Record<string, unknown> => ({
        ...result,
        notes: { ...result.notes, mechanism: null },
        mechanism: result.notes.mechanism,
        tallies: new Set(tallies.filter(({ saved, lost }) => saved + lost > 0)),
      }),
    );
    // Approval uncovers the words, and changes nothing else.
    const uncovered = before.result.sentence?.awaitsApproval ? ["sentence", "mechanism"] : [];
    const changed = Object.keys({ ...was, ...is }).filter(
      (key) => !uncovered.includes(key) && !isDeepStrictEqual(was?.[key], is?.[key]),
    );
    return changed.length === 0 ? null : `${changed.join(", ")} changed although no missing site returned`;
  }

  return (report, atMs) => {
    for (const id of new Set(runs.map(({ act }) => act.id))) {
      const result = report.acts.find((act) => act.id === id)?.result ?? null;
      const reported = result && { result, tallies: talliesOf(report, id) };
      const candidates = candidatesFor(id, runs);
      const isOpen = runs.some((run) => run.act.id === id && run.isOpen);
      const isPlaying = isOpen && (reported === null || candidates.at(-1)?.hasResult !== true);
      const change = isPlaying ? null : checkFinal(id, reported, candidates);
      if (change !== null) ledger.broke("result-is-final", `${id}: ${change}`);
      if (reported === null) continue;
      if (!isPlaying) finished.set(id, { ...reported, lastRun: candidates.at(-1), atMs });
      if (candidates.length === 0 && reported.result.verdict.truth !== null)
        ledger.broke("experiment-took-place", `${id}: an answer is marked, but the act was never played`);
      for (const [invariant, check] of checks) {
        const problems = candidates.map((run) => check(reported, run, truth));
        if (problems.length > 0 && !problems.includes(null))
          ledger.broke(invariant, `${id}: ${problems.at(-1)}`);
      }
    }
  };
}
