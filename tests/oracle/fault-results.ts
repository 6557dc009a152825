/** Plays the console's faults on a voting class, and holds each result against what the phones were told. */

import { deepEqual, equal, match, ok } from "node:assert/strict";
import { createElement } from "react";
import { ExperimentsSheet } from "@/app/(class)/_shared/report/experiments-sheet";
import { ConsoleStatus } from "@/app/(class)/console/_components/console-status";
import { ExperimentList } from "@/app/(class)/console/_components/experiment-list";
import { ScreenView } from "@/app/(class)/screen/_components/screen-view";
import { summaryOf } from "@/lib/analysis/watch/experiments/summary";
import { must } from "@/lib/kernel/assert";
import { everySiteWrites } from "@/lib/protocol/deciders";
import { cityOf, formatDuration } from "@/lib/protocol/format";
import type { SiteId } from "@/lib/protocol/ids";
import type { Command } from "@/lib/protocol/lab/command";
import type { Experiment } from "@/lib/protocol/lab/experiment";
import type { OpenLab } from "../server/open-lab";
import type { Write } from "../soak/class/ledger";
import { textOf } from "../soak/class/pages";

/** `first` is the primary, if there is one. `few` is the smaller half of the sites, with `first` in it. */
type Places = { readonly first: SiteId; readonly other: SiteId; readonly few: readonly SiteId[] };

export const consoleFaults = {
  "crash the primary": ({ first }) => ({ do: "crash", site: first }),
  "crash a replica": ({ other }) => ({ do: "crash", site: other }),
  "pause the primary": ({ first }) => ({ do: "pause", site: first }),
  "pause a replica": ({ other }) => ({ do: "pause", site: other }),
  "isolate the primary": ({ first }) => ({ do: "isolate", site: first }),
  "isolate a replica": ({ other }) => ({ do: "isolate", site: other }),
  "split the class": ({ few }) => ({ do: "partition", groups: [[...few]] }),
  "cut a link": ({ first, other }) => ({ do: "cut", from: first, to: other }),
  "slow a link": ({ first, other }) => ({ do: "link", from: first, to: other, delayMs: 400 }),
  "skew a clock": ({ other }) => ({ do: "clock", site: other, skewMs: 4000 }),
  "slow a disk": ({ other }) => ({ do: "disk", site: other, delayMs: 300 }),
} satisfies Record<string, (places: Places) => Command>;
export type ConsoleFault = keyof typeof consoleFaults;

/** No vote is cast this close to a fault or a repair, so the ledger knows on which side of it each one fell. */
const marginMs = 400;
/** The lab's clocks agree with the test's to within this. */
const toleranceMs = 300;

function findPlaces(lab: OpenLab): Places {
  const { view, sites } = lab.pod();
  const members = sites.flatMap(({ id, presence }) => (presence === "empty" ? [] : id));
  const first = must(view.primary ?? members[0], "a site");
  const others = members.filter((site) => site !== first);
  const few = [first, ...others.slice(0, Math.ceil(members.length / 2) - 2)];
  return { first, other: must(others.at(-1), "a second site"), few };
}

/** The students take turns, and do not wait for their answers. */
export async function voteFor(lab: OpenLab, ms: number): Promise<void> {
  await lab.time.sleep(marginMs);
  for (let turn = 0; turn < ms / 350; turn += 1) {
    const phone = lab.phone((7 * turn) % lab.phones.length);
    const view = phone.tab()?.view();
    // A stopped site's page has no Vote button.
    if (view?.part !== "site" || view.state === "running")
      void phone.tab()?.run({ f: "increment", key: "votes", by: 1 });
    await lab.time.sleep(350);
  }
  await lab.time.sleep(marginMs);
}

/** What the class did and was told, on the pod's clock. */
type Truth = {
  readonly commands: readonly Command[];
  readonly faultsMs: readonly number[];
  readonly repairMs: number;
  /** The site that each student runs or is served by. */
  readonly homes: ReadonlyMap<SiteId, SiteId | null>;
  readonly writes: readonly Write[];
  readonly promotions: readonly { readonly site: SiteId; readonly atMs: number }[];
};

/** Injects the faults in turn, repairs everything, and throws at the first disagreement. Returns the headlines. */
export async function playFaults(lab: OpenLab, names: readonly ConsoleFault[]): Promise<readonly string[]> {
  const pod = must(lab.lab().pods()[0], "a pod");
  const offsetMs = pod.trace.nowMs() - lab.time.now();
  const known = lab.experiments();
  await voteFor(lab, 1000);
  await lab.time.sleep(2000);
  const before = { total: readTotal(lab), writes: lab.ledger.writes.length };
  const commands: Command[] = [];
  const faultsMs: number[] = [];
  for (const name of names) {
    commands.push(consoleFaults[name](findPlaces(lab)));
    faultsMs.push(pod.trace.nowMs());
    await lab.command(must(commands.at(-1), "a command"), 0);
    await voteFor(lab, 18_000);
  }
  const homes = new Map(
    lab.views().map((view) => [view.site, view.part === "customer" ? view.servedBy : view.site]),
  );
  const repairMs = pod.trace.nowMs();
  // A quorum's anti-entropy is slow.
  await lab.command({ do: "repair" }, lab.pod().view.cluster.mode === "quorum" ? 70_000 : 20_000);

  const truth: Truth = {
    commands,
    faultsMs,
    repairMs,
    homes,
    writes: lab.ledger.writes
      .slice(before.writes)
      .map((write) => ({ ...write, atMs: write.atMs + offsetMs, endMs: write.endMs + offsetMs })),
    promotions: lab.ledger
      .of(pod.id)
      .promotions.map(({ site, atMs }) => ({ site, atMs: atMs + offsetMs }))
      .filter(({ atMs }) => atMs > (faultsMs[0] ?? 0)),
  };
  deepEqual(lab.experiments().slice(0, known.length), known, "earlier results stay as they were");
  const results = lab.experiments().slice(known.length);
  ok(results.length > 0, "the fault has a result");
  if (names.length === 1 && truth.promotions.length < 2) equal(results.length, 1, "one fault has one result");
  if (names.includes("split the class") && findPlaces(lab).few.length > 1)
    ok(
      results.some(({ kind }) => kind === "partition" || kind === "merge"),
      "the split has a result, whatever else failed",
    );
  for (const each of results) checkResult(each, truth);
  if (!everySiteWrites(lab.pod().view.cluster.mode)) checkPromotions(results, truth);
  checkLosses(results, truth, readTotal(lab) - before.total);
  checkPages(lab, must(results.at(-1), "a result"));
  return results.map((each) => summaryOf(each, cityOf).headline.join(" "));
}

/** What most of the sites that hold the counter have in their engines. */
export function readTotal({ phones }: OpenLab): number {
  const totals = phones.flatMap(
    (phone) => phone.tab()?.site()?.runtime()?.snapshot().keys.votes?.value ?? [],
  );
  const countOf = (total: unknown) => totals.filter((each) => each === total).length;
  return Number(totals.toSorted((a, b) => countOf(b) - countOf(a))[0] ?? 0);
}

const isNear = (ms: number, expected: number) => Math.abs(ms - expected) <= toleranceMs;
const countSaved = (writes: readonly Write[]) => writes.filter(({ status }) => status === "ok").length;

function checkResult(experiment: Experiment, truth: Truth): void {
  const { kind, fromMs, result, faults } = experiment;
  const [headline = ""] = summaryOf(experiment, cityOf).headline;
  if (kind === "failover") return;
  ok(
    truth.faultsMs.some((ms) => isNear(fromMs, ms)),
    `it begins at ${fromMs}, and the faults at ${truth.faultsMs}`,
  );
  ok(isNear(result.untilMs, truth.repairMs), `it ends at ${result.untilMs}, not ${truth.repairMs}`);
  const during = truth.writes.filter(({ atMs }) => atMs >= fromMs);
  const [saved, failed] = [countSaved(during), during.length - countSaved(during)];
  deepEqual([result.writes.saved, result.writes.failed], [saved, failed], "the saved and failed votes");
  if (result.outage) {
    const times = [
      fromMs,
      ...during.flatMap(({ status, endMs }) => (status === "ok" ? endMs : [])),
      Infinity,
    ];
    const gaps = times.toSorted((a, b) => a - b).map((ms, i, all) => ms - (all[i - 1] ?? ms));
    ok(
      Number(result.outage.downMs) <= Math.max(...gaps) + toleranceMs,
      "nothing was saved during the outage",
    );
  }
  if (kind === "fault") {
    const command = truth.commands[truth.faultsMs.findIndex((ms) => isNear(fromMs, ms))];
    if (command && "site" in command && command.site)
      match(faults.join(), new RegExp(cityOf(command.site as SiteId)));
    if (!result.outage)
      match(headline, failed > 0 ? new RegExp(`^${failed} of `) : new RegExp(`saved ${saved} `));
  }
  for (const { name, sites, service } of result.partition?.sides ?? []) {
    ok(service !== "not-measured");
    const own = during.filter(({ site }) => sites.some((each) => each === truth.homes.get(site)));
    deepEqual(
      [name, service.saved + service.savedLate, service.failed],
      [name, countSaved(own), own.length - countSaved(own)],
    );
    const savedApart = own.filter(({ status, endMs }) => status === "ok" && endMs < truth.repairMs);
    if (savedApart.length === own.length && service.role !== "promoted") equal(service.blockedMs, 0);
    if (savedApart.length > 0 || service.failed === 0) continue;
    ok(isNear(service.blockedMs, truth.repairMs - fromMs), `${name} was blocked for ${service.blockedMs} ms`);
    if (kind === "partition" && !result.outage)
      match(headline, new RegExp(` write for ${formatDuration(service.blockedMs)}\\.$`));
  }
}

function checkPromotions(results: readonly Experiment[], { promotions, faultsMs }: Truth): void {
  for (const { kind, result } of results) {
    const { failover, untilMs } = result;
    if (failover === undefined) continue;
    const own = promotions.filter(({ site }) => site === failover.to);
    ok(own.length > 0, `${failover.to} was promoted`);
    if (kind !== "failover") continue;
    ok(own.some(({ atMs }) => isNear(atMs, untilMs)));
    const { tookMs } = failover;
    ok(
      tookMs === "not-measured" || faultsMs.some((ms) => isNear(tookMs, untilMs - ms)),
      "it is timed from a fault",
    );
  }
  const [first] = promotions;
  ok(
    !first || results.some(({ result }) => result.failover?.to === first.site),
    "the promotion is in a result",
  );
}

/** `added` is how much the counter grew. A vote that timed out may be in it. */
export function checkLosses(
  results: readonly Experiment[],
  { writes }: Pick<Truth, "writes">,
  added: number,
): void {
  const unconfirmed = writes.filter(({ status }) => status === "unknown").length;
  const least = countSaved(writes) - added;
  const counts = results.map(({ result }) => result.writes.lost);
  const [most, sum] = [Math.max(...counts), counts.reduce((a, b) => a + b)];
  ok(
    sum >= least && most <= least + unconfirmed,
    `${counts} lost, but the phones missed ${least} to ${least + unconfirmed}`,
  );
  for (const each of results.filter(({ kind }) => kind !== "merge")) {
    const { lost } = each.result.writes;
    match(
      summaryOf(each, cityOf).headline[1] ?? "",
      lost === 0 ? /^No saved vote was lost\.$/ : new RegExp(`\\b${lost} saved vote`),
    );
  }
}

export function checkPages(lab: OpenLab, experiment: Experiment): void {
  const snapshot = lab.lab().snapshot();
  const { code } = snapshot;
  const experiments = lab.experiments();
  const report = { code, title: "", beganAt: "2026-01-01", expiresAt: "2026-01-02", experiments };
  const status = { lab: snapshot, pod: lab.pod(), server: "connected", latest: undefined } as const;
  const pages = [
    textOf(createElement(ScreenView, { lab: snapshot, server: "connected", origin: "http://lab.test" })),
    textOf(createElement(ConsoleStatus, status)),
    textOf(createElement(ExperimentList, { lab: snapshot, run: async () => true })),
    textOf(createElement(ExperimentsSheet, { report, actions: null })),
    ...lab.views().map((view) => view.podSnapshot?.result?.headline.join(" ") ?? ""),
  ];
  const headline = summaryOf(experiment, cityOf).headline.join(" ").replace(/\s/g, " ");
  for (const page of pages)
    ok(page.replace(/\s/g, " ").includes(headline), `expected "${headline}" in "${page}"`);
}
