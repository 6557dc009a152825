/** A class votes straight through a partition's heal, and every page is held against the test's own ledger. */

import { deepEqual, equal, match, ok } from "node:assert/strict";
import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { ExperimentsSheet } from "@/app/(class)/_shared/report/experiments-sheet";
import { ExperimentList } from "@/app/(class)/console/_components/experiment-list";
import { ScreenView } from "@/app/(class)/screen/_components/screen-view";
import { nameSides } from "@/lib/cluster/faults/sides";
import { must } from "@/lib/kernel/assert";
import { type Random, randomStream } from "@/lib/kernel/random";
import { cityOf } from "@/lib/protocol/format";
import type { Command } from "@/lib/protocol/lab/command";
import { countIn } from "@/lib/protocol/lab/since";
import { cityById } from "@/server/catalogue";
import { inOpenLab, type OpenLab } from "../server/open-lab";
import { textOf } from "../soak/class/pages";
import type { Phone } from "../soak/class/phone";
import { pick, splitInTwo } from "./cases";
import { createMergeLedger, totalAt } from "./merge-ledger";

type Ledger = ReturnType<typeof createMergeLedger>;
type Expected = ReturnType<Ledger["expected"]>;

const sitesOf = ({ phones }: OpenLab) => phones.filter((phone) => phone.tab()?.site());

const vote = (phone: Phone) => void phone.tab()?.run({ f: "increment", key: "votes", by: 1 });

/** Throws at the first disagreement. Returns what the ledger expected. */
export function playMerge(seed: number, students: number) {
  const random = randomStream(seed, "merge");
  const preset = pick(["yjs", "dynamodb-global-tables"], random);
  return inOpenLab({ preset, students }, async (lab) => {
    const ledger = createMergeLedger(sitesOf(lab), lab.time.now);
    const finalHeadlines = await play(lab, ledger, random);
    const saved = lab.ledger.writes.flatMap(({ id, status }) => (status === "ok" ? id : []));
    const expected = ledger.expected(new Set(saved));
    for (const phone of sitesOf(lab))
      deepEqual({ crdt: totalAt(phone, "crdt"), lww: totalAt(phone, "lww") }, expected.totals);
    if (expected.bySide.length < 2) {
      deepEqual(
        lab.experiments().map(({ kind }) => kind),
        ["partition"],
        "the votes of a single side make no merge",
      );
      return expected;
    }
    checkRecord(lab, expected);
    checkBoard(lab, expected, preset === "yjs" ? "crdt" : "lww");
    deepEqual([...finalHeadlines], [headlineOf(expected)], "a result that is not provisional never changes");
    await checkPages(lab, expected);
    return expected;
  });
}

/** Returns every headline that was shown as final. */
async function play(lab: OpenLab, ledger: Ledger, random: Random): Promise<ReadonlySet<string>> {
  const { time } = lab;
  const phones = sitesOf(lab);
  const between = (from: number, to: number) => from + random.below(to - from);
  const [splitMs, healMs, lastMs] = [between(1500, 2500), between(7000, 9000), 19_000];

  // Each absence overlaps the partition. Some begin before it, and some end long after its result.
  const absent = new Set(Array.from({ length: random.below(4) }, () => pick(phones, random)));
  for (const phone of absent) {
    const fromMs = between(500, splitMs + 1500);
    time.after(fromMs, () => {
      phone.setOffline(true);
      const end = ledger.cut(cityOf(phone.site), [phone], true);
      time.after(between(3500, 4000), () => vote(phone));
      time.after(between(5000, 13_000), () => {
        end();
        phone.setOffline(false);
      });
    });
  }
  // A phone that is locked casts nothing apart, and so is no side.
  const sleeper = pick(
    phones.filter((phone) => !absent.has(phone)),
    random,
  );
  const [lockMs, wakeMs] = [between(2000, healMs - 500), between(11_000, 16_000)];
  const isAsleep = (phone: Phone, atMs: number) =>
    phone === sleeper && atMs > lockMs - 200 && atMs < wakeMs + 2000;
  time.after(lockMs, () => sleeper.setLocked(true));
  time.after(wakeMs, () => sleeper.setLocked(false));
  for (let n = random.below(4); n > 0; n -= 1) {
    const [phone, forMs] = [pick(phones, random), between(1000, 8000)];
    time.after(between(0, healMs + 2000), () => phone.tab()?.site()?.delayUploads(forMs));
  }
  time.after(splitMs, async () => {
    const sites = phones.map(({ site }) => site);
    const groups = splitInTwo(sites, random);
    await lab.command({ do: "partition", groups } as Command, 0);
    const ends = nameSides(groups, sites.map(cityById)).map(({ name, sites: own }) =>
      ledger.cut(
        name,
        phones.filter(({ site }) => own.includes(site)),
        false,
      ),
    );
    await time.sleep(healMs - splitMs);
    for (const end of ends) end();
    await lab.command({ do: "repair" }, 0);
  });

  const headlines = new Set<string>();
  for (const startMs = time.now(); time.now() < startMs + lastMs + 8000; ) {
    const [voter, atMs] = [pick(lab.phones, random), time.now() - startMs];
    if (atMs < lastMs && !isAsleep(voter, atMs)) vote(voter);
    await time.sleep(between(20, 400));
    const headline = lab.pod().result?.headline.join(" ");
    if (headline?.includes("cast during the partition")) headlines.add(headline);
  }
  return headlines;
}

const sumOf = ({ bySide }: Expected, figure: "cast" | "kept") =>
  bySide.reduce((sum, side) => sum + side[figure], 0);

const headlineOf = (expected: Expected) =>
  `The CRDT kept all ${sumOf(expected, "cast")} votes cast during the partition. Last-write-wins kept ${sumOf(expected, "kept")}.`;

const byName = <Side extends { name: string }>(sides: readonly Side[]) =>
  sides.toSorted((a, b) => a.name.localeCompare(b.name));

function checkRecord(lab: OpenLab, { bySide, winner }: Expected): void {
  const [experiment, ...others] = lab.experiments();
  ok(experiment?.kind === "merge" && others.length === 0, "there is one experiment, a merge");
  for (const merge of [experiment.result.merge?.votes, lab.currentMerge()]) {
    const sides = must(merge, "a record").bySide.filter(({ cast }) => cast > 0);
    const figures = (some: readonly { name: string; cast: number; kept: number }[]) =>
      byName(some).map(({ name, cast, kept }) => `${name} cast ${cast}, kept ${kept}`);
    deepEqual(figures(sides), figures(bySide));
    equal(sides.find(({ hasWon }) => hasWon)?.name, winner);
  }
}

/** A board that has nothing lost to show returns to the sites' data. */
function checkBoard(lab: OpenLab, { bySide }: Expected, rule: "lww" | "crdt"): void {
  const { since } = lab.pod();
  ok(since != null || rule === "crdt", "the board shows the losses");
  for (const { parts } of since?.rows ?? [])
    for (const { name, cast, kept } of bySide) {
      const own = parts.filter(({ side }) => since?.sides[side ?? -1] === name);
      deepEqual(
        [name, countIn(own, "kept", "lost"), countIn(own, "kept")],
        [name, cast, rule === "lww" ? kept : cast],
      );
    }
}

const blocksIn = (html: string) =>
  [...html.matchAll(/data-part="(kept|lost)" data-count="(\d+)"/g)].map(([, part, count]) => ({
    part,
    count: Number(count),
  }));

async function checkPages(lab: OpenLab, expected: Expected): Promise<void> {
  const headline = headlineOf(expected);
  const [cast, kept] = [sumOf(expected, "cast"), sumOf(expected, "kept")];
  const snapshot = () => lab.lab().snapshot();
  const { experiments = [], code } = snapshot();
  const slides = new Map<string, string>();
  for (const slide of ["result", "why", "why-crdt"] as const) {
    await lab.command({ do: "showResult", id: must(experiments[0], "an experiment").id, slide }, 1500);
    const screen = createElement(ScreenView, {
      lab: snapshot(),
      server: "connected",
      origin: "http://lab.test",
    });
    slides.set(slide, renderToStaticMarkup(screen));
  }
  const [result = "", lww = "", crdt = ""] = slides.values();
  const [crdtBlocks = [], lwwBlocks = []] = result.split('data-rule="lww"').map(blocksIn);
  const sumIn = (blocks: typeof lwwBlocks, part: string) =>
    blocks.reduce((sum, each) => sum + (each.part === part ? each.count : 0), 0);
  deepEqual(
    [sumIn(crdtBlocks, "kept"), sumIn(lwwBlocks, "kept"), sumIn(lwwBlocks, "lost")],
    [cast, kept, cast - kept],
  );
  deepEqual([sumIn(blocksIn(lww), "kept"), sumIn(blocksIn(lww), "lost")], [kept, cast - kept]);
  const losers = expected.bySide.filter((side) => side.kept < side.cast);
  ok(lwwBlocks.filter(({ part }) => part === "lost").length <= losers.length, "a side has one lost block");
  deepEqual(blocksIn(crdt), [...crdtBlocks, ...crdtBlocks]);

  const plain = (html: string) => html.replace(/<[^>]+>/g, " ").replace(/\s+/g, " ");
  for (const { name, cast, total } of expected.bySide) {
    if (!plain(result).includes(`${name} cast ${cast} `)) {
      ok(name !== expected.winner && expected.bySide.length > 4, `the result does not name ${name}`);
      continue;
    }
    const row = new RegExp(
      `${name} (?:\\d+ before, )?(?:\\+\\d+ |\\d+ (?:lost|overwritten) )*${total ?? ""} ?[\\d:. ]*(kept|discarded|merged earlier)`,
    );
    equal(row.exec(plain(lww))?.[1] === "kept", name === expected.winner, plain(lww));
    match(plain(lww), row);
  }

  const report = { code, title: "", beganAt: "2026-01-01", expiresAt: "2026-01-02", experiments };
  const sheet = createElement(ExperimentsSheet, { report, actions: null });
  deepEqual(blocksIn(renderToStaticMarkup(sheet)), [result, lww, crdt].flatMap(blocksIn));
  const pages = [
    plain(result),
    textOf(sheet),
    textOf(createElement(ExperimentList, { lab: snapshot(), run: async () => true })),
    ...lab.views().map((view) => view.snapshot?.pods[0]?.result?.headline.join(" ") ?? ""),
  ];
  for (const page of pages) ok(page.includes(headline), `expected "${headline}" in "${page}"`);
}
