import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { hintsFor, partitionedSites } from "../../lib/analysis/snapshot/hints";
import { reduceFaults } from "../../lib/cluster/faults/reducer";
import { noFaults } from "../../lib/protocol/faults";
import type { SiteId } from "../../lib/protocol/ids";
import type { View } from "../../lib/protocol/view";
import { bundledScenarios } from "../../lib/simulator/scenario/bundled/all";
import { rankAddresses } from "../../server/adapters";
import { planLab } from "../../server/catalogue";
import { helpText } from "../../server/cli-args";
import { readConfig } from "../../server/config";
import { explainStartError } from "../../server/start-error";
import { createSqliteStore } from "../../server/store/sqlite-store";

test("LAN addresses rank above container, VPN and link-local ones", () => {
  const ranked = rankAddresses([
    { name: "docker0", address: "172.17.0.1" },
    { name: "utun3", address: "10.8.0.2" },
    { name: "en0", address: "169.254.7.7" },
    { name: "tailscale0", address: "100.90.1.2" },
    { name: "wlan0", address: "192.168.1.23" },
    { name: "eth0", address: "10.2.0.5" },
    { name: "eth1", address: "203.0.113.9" },
  ]);
  expect(ranked.map(({ address }) => address).slice(0, 3)).toEqual([
    "192.168.1.23",
    "10.2.0.5",
    "203.0.113.9",
  ]);
  expect(ranked.slice(3).every(({ label }) => label.endsWith("virtual"))).toBe(true);
});

test("help lists the settings, and errors name each invalid one", () => {
  for (const name of ["PORT", "HOST", "DATA_DIR", "PUBLIC_URL", "ICE_SERVERS", "LAB_TTL_HOURS"]) {
    expect(helpText()).toContain(name);
  }
  expect(readConfig({})).toMatchObject({
    ok: true,
    value: { port: 3000, host: "0.0.0.0", dataDir: ".data" },
  });
  const wrong = readConfig({ PORT: "70000", ICE_SERVERS: "{", PUBLIC_URL: "ftp://x" });
  expect(wrong.ok).toBe(false);
  for (const part of ["PORT=70000", "ICE_SERVERS=…", "PUBLIC_URL=ftp://x", "--help"]) {
    expect(!wrong.ok && wrong.error).toContain(part);
  }
});

test("port and data folder errors are explained with a remedy", async () => {
  const config = readConfig({ PORT: "4000", DATA_DIR: "somewhere" });
  if (!config.ok) throw new Error(config.error);
  const taken = createServer();
  await new Promise<void>((resolve) => taken.listen(0, "127.0.0.1", resolve));
  const second = createServer();
  const error = await new Promise((resolve) => second.once("error", resolve).listen(taken.address()));
  expect(explainStartError(error, config.value)).toMatch(/Port 4000 is in use.* start -- --port 4001/);
  taken.close();
  const denied = Object.assign(new Error("listen EACCES: permission denied"), { code: "EACCES" });
  const adviceFor = (port: number) => explainStartError(denied, { ...config.value, port });
  expect(adviceFor(80)).toMatch(/above 1023.*--port 3000/);
  expect(adviceFor(3000)).toMatch(/reserved.*--port 8080/);
  expect(adviceFor(8080)).toMatch(/reserved.*--port 3000/);
  const folder = mkdtempSync(join(tmpdir(), "faultline-words-"));
  writeFileSync(join(folder, "file"), "");
  const refusalOf = async (data: string, before: (file: string) => void = () => {}) => {
    before(join(folder, data, "faultline.db"));
    const refused = await createSqliteStore(join(folder, data)).then(
      () => null,
      (error: unknown) => error,
    );
    return explainStartError(refused, config.value);
  };
  expect(await refusalOf("file/data")).toMatch(/data folder somewhere cannot be written.*--data-dir/);
  // Root ignores file modes, so also put a directory in the lock file's place, which fails the same way.
  mkdirSync(join(folder, "read-only", "faultline.lock"), { recursive: true });
  chmodSync(join(folder, "read-only"), 0o555);
  expect(await refusalOf("read-only")).toMatch(/data folder somewhere cannot be written.*--data-dir/);
  chmodSync(join(folder, "read-only"), 0o755);
  const first = await createSqliteStore(join(folder, "data"));
  expect(await refusalOf("data")).toMatch(/Another Faultline server is using the data folder/);
  await first.close();
  await (await createSqliteStore(join(folder, "data"))).close();
  expect(await refusalOf("data", (file) => writeFileSync(file, "not a database".repeat(100)))).toMatch(
    /database in the data folder somewhere is damaged/,
  );
  rmSync(folder, { recursive: true });
});

const sites = ["mumbai", "pune", "delhi"] as SiteId[];
const [mumbai, pune, delhi] = sites as [SiteId, SiteId, SiteId];
function viewOf(preset: string, primary: SiteId | null): View {
  const cluster = planLab({ preset });
  if (!cluster.ok) throw new Error(cluster.error);
  const rest = {
    members: sites,
    generation: 0,
    seed: null,
    lastReset: 0,
    phase: "serving" as const,
    change: null,
    reason: "",
  };
  return { number: 1, epoch: 1, primary, cluster: cluster.value.cluster, ...rest };
}
const cityOf = (site: SiteId) => site.toUpperCase();

test("in active-active mode, the hint shows the route around a cut link", () => {
  const view = viewOf("dynamodb-global-tables", null);
  const cut = reduceFaults(noFaults, { do: "cut", from: mumbai, to: delhi, oneWay: false }, sites);
  expect(hintsFor(view, cut, sites, cityOf)).toEqual([
    "Updates still travel DELHI → PUNE → MUMBAI, around the cut link DELHI – MUMBAI.",
  ]);
  const isolated = reduceFaults(cut, { do: "cut", from: mumbai, to: pune, oneWay: false }, sites);
  expect(hintsFor(view, isolated, sites, cityOf)).toContain(
    "Nothing written at DELHI reaches MUMBAI any more.",
  );
  expect(hintsFor(view, noFaults, sites, cityOf)).toEqual([]);
});

test("in primary-replica mode, the hint names the replicas cut off from the primary", () => {
  const view = viewOf("postgres-async", mumbai);
  const cut = reduceFaults(noFaults, { do: "cut", from: mumbai, to: delhi, oneWay: true }, sites);
  expect(hintsFor(view, cut, sites, cityOf)).toEqual([
    "DELHI no longer receives updates from MUMBAI, so its data is going stale.",
  ]);
  const split = reduceFaults(noFaults, { do: "partition", groups: [[mumbai], [pune, delhi]] }, sites);
  expect(hintsFor(view, split, sites, cityOf)[0]).toBe(
    "PUNE and DELHI no longer receive updates from MUMBAI, so their data is going stale.",
  );
});

test("sites outside the primary's side are partitioned, or outside the larger side if there is no primary", () => {
  const split = reduceFaults(noFaults, { do: "partition", groups: [[mumbai], [pune, delhi]] }, sites);
  expect([...partitionedSites(mumbai, split, sites)]).toEqual([pune, delhi]);
  expect([...partitionedSites(null, split, sites)]).toEqual([mumbai]);
  expect([...partitionedSites(null, split, [mumbai, pune])]).toEqual([mumbai, pune]);
  const oneLink = reduceFaults(noFaults, { do: "cut", from: mumbai, to: pune, oneWay: false }, sites);
  expect(partitionedSites(mumbai, oneLink, sites).size).toBe(0);
});

test("a lab can be planned from any bundled scenario, with extra sites added on request", () => {
  const plan = planLab({ scenario: bundledScenarios[0]?.id, sites: 6 });
  if (!plan.ok) throw new Error(plan.error);
  const scenarioSites = bundledScenarios[0]?.scenario.sites ?? [];
  expect(plan.value.sites.slice(0, scenarioSites.length)).toEqual(scenarioSites);
  expect(new Set(plan.value.sites).size).toBe(6);
  for (const { id, scenario } of bundledScenarios) {
    expect(planLab({ scenario: id }).ok).toBe(true);
    expect(planLab({ scenario: scenario.name }).ok).toBe(true);
  }
  expect(planLab({ scenario: "nobody wrote this" })).toMatchObject({ ok: false });
});
