import { type BrowserContext, expect, type Page } from "@playwright/test";
import { partsOf } from "../../lib/cluster/engine/parts";
import { presetLabel, presets } from "../../lib/cluster/presets/all";
import { cities } from "../../lib/cluster/presets/cities";
import { resolveCluster } from "../../lib/cluster/presets/cluster";
import type { Preset } from "../../lib/cluster/presets/preset";
import type { Report } from "../../lib/protocol/report";
import { applySettings, chooseSystem, openSection } from "./console-page";
import { test } from "./fixtures";
import { type CreatedLab, command, createLab, type LabServer } from "./lab-server";
import {
  openClass,
  openDetails,
  openSeat,
  primaryOf,
  putUntilOk,
  run,
  state,
  type Tab,
  until,
  waitForMesh,
} from "./tabs";

type RunningClass = {
  readonly lab: CreatedLab;
  readonly tabs: readonly Tab[];
  readonly console: Page;
};

// These tests are slow and independent, so they are spread across workers.
test.describe.configure({ mode: "parallel" });

let server: LabServer;

test.beforeAll(({ server: running }) => {
  server = running;
});

async function startClass(context: BrowserContext, preset: string, sites: number): Promise<RunningClass> {
  const lab = await createLab(server, { preset, sites });
  const tabs = await openClass(context, server, lab, sites);
  await waitForMesh(tabs);
  await openDetails(...tabs);
  const console = await context.newPage();
  await console.goto(lab.consoleUrl);
  await putUntilOk(await primaryOf(tabs), "kept", "from the beginning");
  return { lab, tabs, console };
}

function clusterOf(preset: Preset) {
  const cluster = resolveCluster({ preset: preset.name });
  if (!cluster.ok) throw new Error(`${preset.name} does not resolve`);
  return cluster.value;
}

function presetNamed(name: string): Preset {
  const found = presets.find((preset) => preset.name === name);
  if (found === undefined) throw new Error(`no preset ${name}`);
  return found;
}

function cityOf(tab: Tab): string {
  return cities.find(({ id }) => id === tab.site)?.city ?? tab.site;
}

/**
 * Switches the running pod to a preset from the console. Every seat must enter a new epoch (rules C101 and C102) and
 * report the change.
 */
async function switchPreset({ console, tabs }: RunningClass, from: string, to: Preset): Promise<void> {
  const before = await Promise.all(tabs.map(state));
  const newest = Math.max(...before.map(({ epoch }) => epoch));
  await openSection(console, "Cluster");
  await chooseSystem(console, to.title);
  await applySettings(console);
  for (const tab of tabs) {
    await until(tab, `is in a new epoch, of ${to.name}`, ({ epoch }) => epoch > newest);
    await expect(tab.page.getByText(`models ${presetLabel(to.name)}.`)).toBeVisible();
    await expect(tab.page.getByText(`reconfigured: ${presetLabel(to.name)}`).first()).toBeVisible();
    const pattern = new RegExp(
      `^${cityOf(tab)} is .* in (?:epoch|term) (\\d+)\\. Switched from “?${presetLabel(from)}”? to “${presetLabel(to.name)}”\\.`,
    );
    const sentence = tab.page.getByText(pattern).first();
    await expect(sentence).toBeVisible();
    const [, epoch] = pattern.exec((await sentence.textContent()) ?? "") ?? [];
    expect(Number(epoch)).toBeGreaterThan(newest);
  }
}

/** Waits until all tabs agree on the primary, and returns its tab. */
async function agreedPrimary(tabs: readonly Tab[]): Promise<Tab> {
  let found: Tab | undefined;
  async function isAgreed(): Promise<boolean> {
    const seats = await Promise.all(tabs.map(state));
    found = tabs.find((_, i) => seats[i]?.role === "primary");
    return found !== undefined && seats.every(({ primary }) => primary === found?.site);
  }
  const pollOptions = { message: "one primary that all agree on", intervals: [100] };
  await expect.poll(isAgreed, pollOptions).toBe(true);
  if (found === undefined) throw new Error("no primary");
  return found;
}

/** Asserts that every site accepts a write and eventually reads all the others. */
async function writeEverywhere(tabs: readonly Tab[], { name }: Preset): Promise<void> {
  // Under siblings, a put to a key from an earlier system would be kept beside its unread value.
  const keyOf = (site: string) => `${name} by ${site}`;
  await Promise.all(tabs.map((tab) => putUntilOk(tab, keyOf(tab.site), name)));
  for (const tab of tabs) {
    for (const { site } of tabs) {
      const isRead = async () => (await run(tab, "get", keyOf(site))).value;
      await expect.poll(isRead, { intervals: [100] }).toBe(name);
    }
  }
}

/** Asserts that the primary's write replicates, and that replicas forward or reject writes according to `writeAt`. */
async function writeAtPrimary(tabs: readonly Tab[], preset: Preset): Promise<void> {
  const { writeAt } = clusterOf(preset);
  const primary = await agreedPrimary(tabs);
  await putUntilOk(primary, "seat", preset.name);
  for (const tab of tabs) {
    if (tab === primary) continue;
    if (writeAt === "forward") await putUntilOk(tab, `by ${tab.site}`, preset.name);
    else {
      expect(await run(tab, "put", "x", 1)).toMatchObject({ status: "fail", error: "NOT_PRIMARY" });
      await expect(tab.page.getByText("Send writes to the primary").first()).toBeVisible();
    }
  }
  for (const tab of tabs)
    await until(tab, `has the write under ${preset.name}`, ({ keys }) => keys.seat === preset.name);
}

/** Retries a write from the edge, routed as the preset specifies, until it succeeds. */
async function writeFromEdge({ lab }: RunningClass, key: string): Promise<void> {
  const op = { f: "put", key, value: "by the world" };
  const write = async () =>
    (await command(server, lab, { do: "op", session: "world", site: "route", op })).status;
  await expect.poll(write, { intervals: [200] }).toBe("ok");
}

const hasPrimary = ({ cluster: { mode } }: Preset) => mode === "active-passive" || mode === "consensus";
/** One preset for each set of engine parts that a page must load. `live-switches.test.ts` runs them all. */
const loadedParts = new Map(
  presets
    .filter(({ cluster: { mode } }) => mode !== "single")
    .map((preset) => [JSON.stringify(partsOf(clusterOf(preset))), preset]),
);

test("a running pod switches between engines, reports each change on every seat and accepts writes", {
  tag: "@long",
}, async ({ context }) => {
  const scene = await startClass(context, "yjs", 4);
  let from = "yjs";
  for (const preset of loadedParts.values()) {
    await test.step(preset.name, async () => {
      await switchPreset(scene, from, preset);
      from = preset.name;
      await (hasPrimary(preset) ? writeAtPrimary : writeEverywhere)(scene.tabs, preset);
      await writeFromEdge(scene, `world ${preset.name}`);
    });
  }
  const [first] = scene.tabs;
  if (first === undefined) throw new Error("four tabs");
  expect((await run(first, "get", "kept")).value).toBe("from the beginning");
});

test("a Raft leader whose tab was closed is replaced, and rejoins from its disk", async ({ context }) => {
  const scene = await startClass(context, "etcd-raft", 3);
  const leader = await agreedPrimary(scene.tabs);
  const others = scene.tabs.filter((tab) => tab !== leader);
  const { epoch } = await state(leader);
  const seat = leader.page.url();
  await leader.page.close();

  const successor = await agreedPrimary(others);
  expect((await state(successor)).epoch).toBeGreaterThan(epoch);
  const pattern = new RegExp(`${cityOf(successor)} is (the )?leader`);
  await expect(successor.page.getByText(pattern).first()).toBeVisible();
  await writeFromEdge(scene, "after");
  for (const tab of [...others, await openSeat(context, seat)])
    await until(tab, "has both writes", ({ keys }) => "kept" in keys && "after" in keys);
});

test("single: there is no failover, and the site recovers from its disk", async ({ context }) => {
  const scene = await startClass(context, "postgres-async", 1);
  const [tab] = scene.tabs;
  if (tab === undefined) throw new Error("one tab");
  await switchPreset(scene, "postgres-async", presetNamed("single"));
  await command(server, scene.lab, { do: "crash", site: tab.site });
  expect((await run(tab, "put", "x", 1)).error).toBe("SITE_DOWN");
  await command(server, scene.lab, { do: "restart", site: tab.site });
  await writeFromEdge(scene, "after");
  expect((await state(tab)).keys).toMatchObject({ kept: "from the beginning", after: "by the world" });
});

test("keepalived-pair: a partition causes split brain, and healing discards one side's writes", async ({
  context,
}) => {
  const scene = await startClass(context, "keepalived-pair", 2);
  const [first, second] = scene.tabs;
  if (first === undefined || second === undefined) throw new Error("two tabs");
  await until(second, "knows its primary", ({ primary }) => primary === first.site);
  await command(server, scene.lab, { do: "cut", from: first.site, to: second.site });
  await until(second, "makes itself primary", ({ role }) => role === "primary");
  for (const tab of [first, second]) {
    expect((await run(tab, "put", `only ${tab.site}`, 1)).status).toBe("ok");
    await expect(scene.console.getByRole("group", { name: cityOf(tab) })).toContainText("primary");
  }
  await command(server, scene.lab, { do: "heal" });
  await until(second, "steps back", ({ role, keys }) => role === "replica" && `only ${first.site}` in keys);
  expect((await state(second)).keys).not.toHaveProperty(`only ${second.site}`);
  await expect(second.page.getByText(/^1 write .*missing/)).toBeVisible();
});

test("redis-sentinel: seats show their sentinel's failure verdicts and votes", async ({ context }) => {
  const scene = await startClass(context, "redis-sentinel", 3);
  const primary = await agreedPrimary(scene.tabs);
  await command(server, scene.lab, { do: "isolate", site: primary.site });
  const successor = await agreedPrimary(scene.tabs.filter((tab) => tab !== primary));
  const beliefs = successor.page.getByRole("region", { name: "Failure detector" });
  await expect(beliefs).toContainText(new RegExp(`${cityOf(primary)}(suspected|agreed) down`));
  await expect(beliefs).toContainText(/last voted for \w+, in epoch/);
  // Without fencing, the isolated primary keeps its role and keeps acknowledging writes.
  expect((await run(primary, "put", "zombie", 1)).status).toBe("ok");
  expect((await state(primary)).primary).toBe(primary.site);
  await command(server, scene.lab, { do: "heal" });
  await until(primary, "is converted", ({ role, keys }) => role === "replica" && !("zombie" in keys));
  await expect(primary.page.getByText(/^\d+ writes? .*missing/)).toBeVisible();
});

test("writes acknowledged by an isolated city count as lost after the others switch preset", async ({
  context,
}) => {
  const scene = await startClass(context, "yjs", 3);
  const [first, , isolated] = scene.tabs;
  if (first === undefined || isolated === undefined) throw new Error("three tabs");
  await until(isolated, "has everything", ({ keys }) => "kept" in keys);
  await command(server, scene.lab, { do: "isolate", site: isolated.site });
  expect((await run(isolated, "add", "cart", "before")).status).toBe("ok");
  await command(server, scene.lab, { do: "configure", cluster: { preset: "postgres-async" }, force: true });
  await until(first, "has changed system", ({ primary }) => primary !== null);
  expect((await run(isolated, "add", "cart", "after")).status).toBe("ok");
  await command(server, scene.lab, { do: "heal" });
  await until(isolated, "gives up its writes", ({ role, keys }) => role === "replica" && !("cart" in keys));
  await expect(scene.console.locator("body")).toContainText(/(?<!\d)2\s*writes lost/);
  await expect(scene.console.locator("body")).not.toContainText("contradicts");
});

test("a preset switch survives the seed site losing its disk before the full sync", async ({ context }) => {
  const scene = await startClass(context, "postgres-async", 3);
  for (const tab of scene.tabs) await until(tab, "has everything", ({ keys }) => "kept" in keys);
  const seed = await primaryOf(scene.tabs);
  const others = scene.tabs.filter((tab) => tab !== seed);
  await command(server, scene.lab, {
    do: "partition",
    groups: [[seed.site], others.map(({ site }) => site)],
  });
  await command(server, scene.lab, { do: "configure", cluster: { preset: "yjs" } });
  for (const tab of others) await until(tab, "waits for its copy", ({ role }) => role === "rebuilding");
  const projector = await context.newPage();
  await projector.goto(`${server.origin}/screen/${scene.lab.code}`);
  await expect(projector.locator("body")).toContainText(/Frankfurt rebuilding.*Virginia rebuilding/);
  await command(server, scene.lab, { do: "crash", site: seed.site, disk: "lost" });
  await command(server, scene.lab, { do: "heal" });
  await expect(scene.console.locator("body")).toContainText(/started from (Frankfurt|Virginia)’s copy/);
  await command(server, scene.lab, { do: "restart", site: seed.site });
  await putUntilOk(seed, "after", 1);
  for (const tab of scene.tabs) await until(tab, "has both", ({ keys }) => "kept" in keys && "after" in keys);
  await expect(scene.console.locator("body")).toContainText(/(?<!\d)0\s*writes lost/);
});

test("a reset also clears and restarts a crashed city", async ({ context }) => {
  const scene = await startClass(context, "postgres-async", 2);
  const crashed = await primaryOf(scene.tabs);
  await command(server, scene.lab, { do: "crash", site: crashed.site });
  await command(server, scene.lab, { do: "reset" });
  await until(crashed, "is empty", ({ keys }) => !("kept" in keys));
  await putUntilOk(await agreedPrimary(scene.tabs), "fresh", 1);
  await until(crashed, "takes part again", ({ keys }) => keys.fresh === 1);
});

test("an empty read after a reset violates no guarantee", async ({ context }) => {
  const scene = await startClass(context, "etcd-raft", 1);
  const [tab] = scene.tabs;
  if (tab === undefined) throw new Error("one tab");
  await command(server, scene.lab, { do: "reset" });
  await until(tab, "is empty", ({ role, keys }) => role === "primary" && !("kept" in keys));
  await putUntilOk(tab, "other", 1);
  expect(await run(tab, "get", "kept")).toMatchObject({ status: "ok", value: null });
  const headers = { authorization: `Bearer ${scene.lab.key}` };
  const report = async (): Promise<Report> =>
    (await fetch(`${server.origin}/api/labs/${scene.lab.code}/report`, { headers })).json();
  await expect.poll(async () => (await report()).ops.at(-1)).toMatchObject({ f: "get", status: "ok" });
  const { checks, metrics, ops } = await report();
  expect(checks.filter(({ verdict }) => verdict === "violated")).toEqual([]);
  expect(metrics).toMatchObject({ staleReads: 0, lostWrites: 0 });
  expect(ops[0]?.key).toBe("kept");
});
