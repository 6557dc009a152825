import { join } from "node:path";
import type { Browser, Page } from "@playwright/test";
import { must } from "../../lib/kernel/assert";
import { createLab, type LabServer, startLabServer } from "../e2e/lab-server";
import { openClass, primaryOf, type Tab, waitForMesh } from "../e2e/tabs";
import { type BenchPages, serveBenchPages } from "./bench-pages";
import { launch } from "./launch";
import { emit, peer, quantile, round } from "./results";

/** Machine speed drifts by 20% within a minute, so each ratio is the median of this many paired runs. */
const rounds = 6;
const roundTrips = 300;
const warmRoundTrips = 1_000;
const writes = 10_000;
/** Untimed writes for JIT warm-up, in both the product and the baseline. */
const warmUp = 5_000;
const outstanding = 64;
const value = "x".repeat(100);
/** A built checkout of the release to compare with. */
const baselineRoot = process.env.BENCH_BASELINE;

type Script = { put: (key: string, value: string) => Promise<{ status: string; tookMs: number }> };
type Stock = {
  join: (room: string, signalling: string, peers: number) => Promise<number>;
  write: (count: number, value: string) => Promise<void>;
  received: (count: number) => Promise<number>;
};
type Echo = {
  offer: () => Promise<string>;
  answer: (sdp: string) => Promise<string>;
  accept: (sdp: string) => Promise<void>;
  opened: () => Promise<void>;
  serve: () => void;
  serveDurably: () => Promise<void>;
  measureDurable: (n: number, bytes: number) => Promise<number[]>;
  measure: (n: number, bytes: number) => Promise<number[]>;
  measureCommits: (n: number, bytes: number) => Promise<number[]>;
};
type BenchWindow = { faultline: Script; stock: Stock; echo: Echo };
/** `old` runs the build in `BENCH_BASELINE`, if that is set. */
type Servers = { readonly current: LabServer; readonly old: LabServer | null };

const median = (samples: readonly number[]) => must(quantile(samples, 0.5), "a sample");

/** Sequential acknowledged writes in the primary's tab; ms from the call to its answer. */
function sequential(page: Page, count: number): Promise<number[]> {
  return page.evaluate(
    async ([n, text]) => {
      const { faultline } = window as unknown as BenchWindow;
      const samples: number[] = [];
      for (let i = 0; i < n; i += 1) {
        const startedAt = performance.now();
        const { status } = await faultline.put(`k${i % 100}`, text);
        if (status !== "ok") throw new Error(`a write ended with status ${status}`);
        samples.push(performance.now() - startedAt);
      }
      return samples;
    },
    [count, value] as const,
  );
}

/** Pipelines `count` writes. Resolves with the wall times of the start and the last acknowledgement. */
function flood(page: Page, count: number): Promise<{ beganAt: number; ackedAt: number }> {
  return page.evaluate(
    async ([n, text, width]) => {
      const { faultline } = window as unknown as BenchWindow;
      const beganAt = Date.now();
      let next = 0;
      const workers = Array.from({ length: width }, async () => {
        while (next < n) {
          const i = next;
          next += 1;
          const { status } = await faultline.put(`k${i % 100}`, `${i}:${text}`);
          if (status !== "ok") throw new Error(`a write ended with status ${status}`);
        }
      });
      await Promise.all(workers);
      const ackedAt = Date.now();
      await faultline.put("done", String(n));
      return { beganAt, ackedAt };
    },
    [count, value, outstanding] as const,
  );
}

/** The wall time at which the other tab shows the flood's last write. */
function floodArrived(tab: Tab, count: number): Promise<number> {
  return tab.page.evaluate(async (n) => {
    const { faultline } = window as unknown as {
      faultline: { state: () => { keys: Record<string, unknown> } };
    };
    // Polling the state loads the tab; 50 ms is about 1% of the measured time.
    while (faultline.state().keys.done !== String(n)) await new Promise((resolve) => setTimeout(resolve, 50));
    return Date.now();
  }, count);
}

async function productPair(
  server: LabServer,
  browser: Browser,
  preset: string,
): Promise<{ from: Tab; to: Tab }> {
  const lab = await createLab(server, { preset, sites: 2 });
  const tabs = await openClass(await browser.newContext(), server, lab, 2);
  await waitForMesh(tabs, "direct");
  const from = preset === "postgres-sync" ? await primaryOf(tabs) : tabs[0];
  const to = tabs.find((tab) => tab !== from);
  if (from === undefined || to === undefined) throw new Error("two tabs");
  return { from, to };
}

/** Two bare pages with one data channel between them; the second one answers as `serve` says. */
async function echoPair(pages: BenchPages, browser: Browser, serve: "serve" | "serveDurably"): Promise<Page> {
  const context = await browser.newContext();
  const [a, b] = [await context.newPage(), await context.newPage()];
  for (const page of [a, b]) await page.goto(pages.url("echo"));
  const offer = await a.evaluate(() => (window as unknown as BenchWindow).echo.offer());
  const answer = await b.evaluate((sdp) => (window as unknown as BenchWindow).echo.answer(sdp), offer);
  await a.evaluate((sdp) => (window as unknown as BenchWindow).echo.accept(sdp), answer);
  await a.evaluate(() => (window as unknown as BenchWindow).echo.opened());
  await b.evaluate((how) => (window as unknown as BenchWindow).echo[how](), serve);
  return a;
}

function measure(page: Page, what: "measure" | "measureCommits" | "measureDurable"): Promise<number[]> {
  return page.evaluate(
    async ([how, warm, n]) => {
      const { echo } = window as unknown as BenchWindow;
      await echo[how](warm, 300);
      return echo[how](n, 300);
    },
    [what, warmRoundTrips, roundTrips] as const,
  );
}

/** Median latencies of the bare browser primitives, in ms. */
async function measureLowerBounds(pages: BenchPages, browser: Browser) {
  const durable = await echoPair(pages, browser, "serveDurably");
  const twoDisks = median(await measure(durable, "measureDurable"));
  await durable.context().close();
  const plain = await echoPair(pages, browser, "serve");
  const trip = median(await measure(plain, "measure"));
  const commit = median(await measure(plain, "measureCommits"));
  await plain.context().close();
  return { trip, commit, twoDisks };
}

async function stockThroughput(pages: BenchPages, browser: Browser): Promise<number> {
  const context = await browser.newContext();
  const [a, b] = [await context.newPage(), await context.newPage()];
  for (const page of [a, b]) await page.goto(pages.url("stock"));
  const joinRoom = (page: Page) =>
    page.evaluate(
      (url) => (window as unknown as BenchWindow).stock.join("replicate", url, 1),
      pages.stockSignalling,
    );
  await Promise.all([joinRoom(a), joinRoom(b)]);
  const run = async (count: number) => {
    const received = b.evaluate((n) => (window as unknown as BenchWindow).stock.received(n), count);
    const beganAt = Date.now();
    await a.evaluate(([n, text]) => (window as unknown as BenchWindow).stock.write(n, text), [
      count,
      value,
    ] as const);
    return (count / ((await received) - beganAt)) * 1000;
  };
  await run(warmUp);
  const perSecond = await run(writes);
  await context.close();
  return perSecond;
}

async function productThroughput(server: LabServer, browser: Browser, preset: string) {
  const { from, to } = await productPair(server, browser, preset);
  const run = async (count: number) => {
    const arrived = floodArrived(to, count);
    arrived.catch(() => {});
    const { beganAt, ackedAt } = await flood(from.page, count);
    const arrivedAt = await arrived;
    return {
      acked: (count / (ackedAt - beganAt)) * 1000,
      replicated: (count / (arrivedAt - beganAt)) * 1000,
    };
  };
  await run(warmUp);
  const perSecond = await run(writes);
  await from.page.context().close();
  return perSecond;
}

async function productRoundTrip(server: LabServer, browser: Browser): Promise<number> {
  const { from } = await productPair(server, browser, "postgres-sync");
  await sequential(from.page, warmRoundTrips);
  const samples = await sequential(from.page, roundTrips);
  await from.page.context().close();
  return median(samples);
}

/** Runs the jobs one at a time, starting with the job at `turn` and wrapping round. */
async function inRotation<T extends object>(
  jobs: { [K in keyof T]: () => Promise<T[K]> },
  turn: number,
): Promise<T> {
  const names = Object.keys(jobs) as (keyof T)[];
  const first = turn % names.length;
  const results: Partial<T> = {};
  for (const name of [...names.slice(first), ...names.slice(0, first)]) results[name] = await jobs[name]();
  return results as T;
}

/** Takes each measurement once, beside its baseline. Over six rounds, each takes every position equally often. */
async function measureRound({ current, old }: Servers, pages: BenchPages, browser: Browser, turn: number) {
  const bothBuilds = (preset: string) =>
    inRotation(
      {
        current: () => productThroughput(current, browser, preset),
        old: async () => old && productThroughput(old, browser, preset),
      },
      turn,
    );
  const { ours, bare } = await inRotation(
    { ours: () => productRoundTrip(current, browser), bare: () => measureLowerBounds(pages, browser) },
    turn,
  );
  const floods = await inRotation(
    {
      lww: () => bothBuilds("dynamodb-global-tables"),
      stock: () => stockThroughput(pages, browser),
      crdt: () => bothBuilds("yjs"),
    },
    turn,
  );
  return { ours, ...bare, ...floods };
}
type Round = Awaited<ReturnType<typeof measureRound>>;
type Metric = (round: Round) => number;

function report(all: readonly Round[]): void {
  const medianOf = (figure: Metric, digits: number) => round(median(all.map(figure)), digits);
  const paired = (value: Metric, baseline: Metric, digits: number) => ({
    value: medianOf(value, digits),
    baseline: medianOf(baseline, digits),
    ratio: medianOf((each) => value(each) / baseline(each), 3),
  });
  const trips = { bench: "replicate", unit: "ms", n: rounds * roundTrips } as const;
  emit({
    ...trips,
    metric: "write-and-acknowledge round trip, two disks, p50",
    ...paired(
      ({ ours }) => ours,
      ({ trip, commit }) => 1.5 * trip + commit,
      2,
    ),
    notes: `baseline = 1.5 x bare data channel echo (${medianOf(({ trip }) => trip, 2)} ms) + bare IndexedDB commit (${medianOf(({ commit }) => commit, 2)} ms)`,
  });
  emit({
    ...trips,
    metric: "write-and-acknowledge round trip beside bare pages that do the same",
    ...paired(
      ({ ours }) => ours,
      ({ twoDisks }) => twoDisks,
      2,
    ),
    notes: "baseline: a local commit in parallel with a round trip and a remote commit, on bare browser APIs",
  });
  const floods = { bench: "replicate", unit: "ops/s", n: rounds * writes } as const;
  for (const rule of ["lww", "crdt"] as const) {
    const replicated: Metric = (each) => each[rule].current.replicated;
    const beside = (baseline: Metric, name: string) => ({
      ...floods,
      ...paired(replicated, baseline, 0),
      notes: `baseline: ${name}; ratio by round: ${all.map((each) => round(replicated(each) / baseline(each), 2)).join(", ")}`,
    });
    emit({
      ...floods,
      metric: `acknowledged writes, ${rule}`,
      value: medianOf((each) => each[rule].current.acked, 0),
    });
    emit({
      metric: `writes visible in the other tab, ${rule}`,
      ...beside(({ stock }) => stock, "stock y-webrtc, one transaction per write, no journal"),
      peer: peer("y-webrtc"),
    });
    if (baselineRoot !== undefined)
      emit({
        metric: `writes visible in the other tab beside an earlier build, ${rule}`,
        ...beside((each) => must(each[rule].old, "the earlier build ran").replicated, baselineRoot),
      });
  }
}

export async function benchReplicate(): Promise<void> {
  const [current, old, pages, browser] = [
    await startLabServer(),
    baselineRoot === undefined ? null : await startLabServer({}, join(baselineRoot, "dist/main.js")),
    await serveBenchPages(["echo", "stock"]),
    await launch(),
  ];
  try {
    const all: Round[] = [];
    while (all.length < rounds) all.push(await measureRound({ current, old }, pages, browser, all.length));
    report(all);
  } finally {
    await browser.close();
    await pages.close();
    await current.close();
    await old?.close();
  }
}
