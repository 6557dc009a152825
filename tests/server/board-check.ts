/** Holds the board and the comparison against the class's ledger, so that a figure cannot be wrong even for a moment. */

import { heldFigures } from "@/app/_shared/board/holding";
import { boardPanelsOf } from "@/app/_shared/board/panels";
import { type BoardRow, boardSectionsOf, isAway } from "@/app/_shared/board/rows";
import { every } from "@/lib/cluster/net/timing";
import { totalIn } from "@/lib/protocol/lab/since";
import type { PodSiteSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import type { Held } from "../soak/class/ledger";
import type { OpenLab } from "./open-lab";

const tickMs = 100;
/** Sites report once a second. */
const maxAgeMs = 1_200;
/** The time that the server has to notice a phone's return or absence, and the sites to merge. */
const settleMs = 8_000;

type Tick = ReturnType<typeof tickOf>;

/**
 * Checks a lab whose only writes are its phones' votes, from now on. Failures go to the ledger, which fails the test.
 * Returns running counts of what has been checked.
 */
export function checkBoardAtEveryTick(lab: OpenLab) {
  const checked = { rows: 0, comparisons: 0 };
  const faults = { version: 0, changedMs: 0, lastCutMs: 0 };
  every(lab.time, tickMs, () => {
    if (lab.server.process() === null) return;
    const tick = tickOf(lab, lab.pod());
    const { pod, nowMs } = tick;
    if (pod.faults.links.some(({ condition }) => condition.cut)) faults.lastCutMs = nowMs;
    if (pod.faults.version !== faults.version) faults.changedMs = nowMs;
    faults.version = pod.faults.version;
    const problems = [
      ...pod.sites.flatMap((site) => [...siteProblems(site, tick)].map((text) => `${site.id} ${text}`)),
      ...layoutProblems(tick),
      ...barProblems(tick),
      ...comparisonProblems(tick, faults),
    ];
    if (lab.ledger.violations.size === 0)
      for (const text of problems) lab.ledger.broke("pages-agree", `at ${nowMs} ms, ${text}`);
    checked.rows += pod.sites.filter(({ holding }) => holding?.value).length;
    if (pod.comparison) checked.comparisons += 1;
  });
  return checked;
}

function tickOf({ ledger, phones, time }: OpenLab, pod: PodSnapshot) {
  const nowMs = time.now();
  const held = ledger.of(pod.id).held.filter(({ generation }) => generation === pod.view.generation);
  return {
    pod,
    nowMs,
    phones,
    held,
    recent: held.filter(({ atMs }) => atMs >= nowMs - maxAgeMs),
    votes: ledger.writes.filter((write) => write.pod === pod.id && write.status !== "fail"),
    serverStartMs: ledger.serverFaults.at(-1)?.toMs ?? 0,
    /** Connected, and running its site, since long enough ago. */
    isSettled: (site: string) =>
      phones.some((phone) => phone.site === site && phone.presentForMs() > settleMs) &&
      held.filter((each) => each.site === site && each.atMs > nowMs - settleMs).length >= settleMs / 1000 &&
      phones.some((phone) => phone.site === site && phone.tab()?.site()?.runtime()),
  };
}

const figuresOf = ({ votes, totals }: Held) => (totals ? [totals.crdt, totals.lww] : [votes]).join();

function* siteProblems(site: PodSiteSnapshot, tick: Tick): Generator<string> {
  const { pod, phones, votes, isSettled, serverStartMs, nowMs } = tick;
  const { id, holding } = site;
  const own = (isSettled(id) ? tick.recent : tick.held).filter((each) => each.site === id);
  const awayMs = phones.find((phone) => phone.site === id)?.awayForMs() ?? 0;
  if (isSettled(id) && isAway(site)) yield "is shown as away";
  if (Math.min(awayMs, nowMs - serverStartMs) > settleMs && site.presence === "running")
    yield "is shown as running";
  if (holding === undefined) {
    const hasReported = own.filter(({ atMs }) => atMs > serverStartMs + settleMs).length > 2;
    if (isSettled(id) || hasReported) yield "has no figures";
    return;
  }
  const shown = heldFigures(holding, pod.view.cluster.merge, String).map(({ text }) => text);
  if (!own.map(figuresOf).includes(shown.join()))
    yield `shows ${shown}, but held ${own.map(figuresOf).slice(-3).join(" then ")}`;
  if (Number(shown[0]) > votes.length) yield `shows ${shown}, of ${votes.length} votes cast`;
  const counted = holding.counts?.reduce((sum, count) => sum + count, 0);
  if (counted !== undefined && counted !== holding.totals?.crdt) yield `has the counts ${holding.counts}`;
}

const votesAt = ({ holding }: PodSiteSnapshot) => holding?.totals?.crdt ?? Number(holding?.value ?? 0);

function* layoutProblems({ pod }: Tick): Generator<string> {
  const sections = boardSectionsOf(pod, []);
  const idsOf = (sites: readonly PodSiteSnapshot[]) => String(sites.map(({ id }) => id).sort());
  const drawn = {
    rows: sections.flatMap(({ rows }) => rows.map(({ site }) => site)),
    tiles: boardPanelsOf(pod, []).flatMap(({ sites }) => sites),
  };
  for (const [kind, sites] of Object.entries(drawn))
    if (idsOf(sites) !== idsOf(pod.sites.filter(({ presence }) => presence !== "empty")))
      yield `the board has ${kind} for ${idsOf(sites)}`;
  for (const { rows } of sections)
    for (const { site, lag: note } of rows) {
      const lag = lagAmong(rows, site, pod);
      if (lag !== null && lag !== Number.parseInt(note ?? "0", 10))
        yield `${site.id} is ${lag} votes behind, but its note is ${note}`;
    }
}

/** Once a site has held the same total for a while, its bar adds up to that. */
function* barProblems({ pod: { since }, held, phones, nowMs, isSettled }: Tick): Generator<string> {
  for (const row of since?.isTotal ? since.rows : []) {
    const samples = held.filter(({ site, atMs }) => site === row.site && atMs > nowMs - 3 * maxAgeMs);
    const totals = new Set(samples.map(({ votes }) => votes));
    const engine = phones
      .find(({ site }) => site === row.site)
      ?.tab()
      ?.site()
      ?.runtime()
      ?.snapshot();
    totals.add(Number(engine?.keys.votes?.value ?? 0));
    // Between two samples, a site can discard some votes and receive as many.
    const isSteady =
      totals.size === 1 && samples.every(({ discarded }) => discarded === engine?.discarded.length);
    // A restarted Raft site has committed votes in its log, but applies them only once a leader has told it so.
    const unapplied =
      engine?.ballot && !engine.replication?.upstream ? (engine.classWrites?.pending ?? 0) : 0;
    const isRight = [...totals].some((total) => totalIn(row) >= total && totalIn(row) <= total + unapplied);
    if (isSettled(row.site) && isSteady && !isRight)
      yield `${row.site} holds ${[...totals]} votes, but its bar is ${JSON.stringify(row)}`;
  }
}

/** Null where a log's entries, and not votes, measure the lag. */
function lagAmong(rows: readonly BoardRow[], site: PodSiteSnapshot, { view }: PodSnapshot): number | null {
  if (view.cluster.mode !== "active-active" || site.holding === undefined) return null;
  return isAway(site) ? 0 : Math.max(...rows.map((row) => votesAt(row.site))) - votesAt(site);
}

function* comparisonProblems(
  tick: Tick,
  { changedMs, lastCutMs }: Record<"changedMs" | "lastCutMs", number>,
): Generator<string> {
  const { pod, phones, votes, recent, held, nowMs, isSettled } = tick;
  const isWhole = pod.view.members.every(isSettled) && nowMs - Math.max(changedMs, lastCutMs) > settleMs;
  if (pod.comparison === undefined) {
    const isQuiet = votes.every(({ endMs }) => nowMs - endMs > settleMs);
    if (isWhole && isQuiet && recent.some(({ totals }) => totals?.crdt !== totals?.lww))
      yield "the rules disagree, but are not compared";
    return;
  }
  const { crdt, lww } = pod.comparison;
  if (lastCutMs === nowMs) yield "the rules are compared during a partition";
  if (!(isWhole ? recent : held).map(figuresOf).includes(`${crdt},${lww}`))
    yield `no site held the compared totals ${crdt} and ${lww}`;
  // The votes of a phone that has settled must have merged if they were cast during a partition, or long ago.
  const due = votes.filter(({ site, status, endMs, isRouted }) => {
    const presentMs = phones.find((phone) => phone.site === site)?.presentForMs() ?? 0;
    // A crashed site's phone stays present, so its reports tell whether it has been running for as long.
    const wasRunning = held.some(
      (each) => each.site === site && each.atMs > nowMs - 3 * maxAgeMs && each.atMs <= nowMs - 2 * maxAgeMs,
    );
    const isHere = presentMs > 2 * maxAgeMs && wasRunning && recent.some((each) => each.site === site);
    const dueMs = Math.max(lastCutMs, nowMs - Math.min(presentMs, settleMs));
    return status === "ok" && !isRouted && isHere && endMs < dueMs;
  });
  if (crdt < due.length) yield `the CRDT is said to have kept ${crdt} votes, of at least ${due.length}`;
}
