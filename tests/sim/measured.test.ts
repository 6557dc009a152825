import { afterAll, describe, expect, test } from "vitest";
import { measuredSystems } from "../../lib/simulator/scenario/measured/all";
import { type PlannedRun, titleOf } from "../../lib/simulator/scenario/measured/measured";
import { plannedSystems } from "../../lib/simulator/scenario/measured/planned";
import { conformanceOf } from "../conformance/conformance";
import { missingPrerequisite } from "../conformance/databases/measure";
import { orphanedFolders } from "../conformance/databases/namespaces";
import { openCommandLine } from "./command-line";

const conformance = await openCommandLine("tests/conformance/cli.ts");

describe.each(measuredSystems)("$preset matches $versions, apart from the recorded differences", (system) => {
  const runs = system.runs.map((run) => ({ ...run, name: run.setting?.name ?? "as it comes" }));
  test.each(runs)("$fault for $timeouts timeouts, $name", (run) => {
    const { inLab, unexplained } = conformanceOf(system, run);
    // Remove a fixed difference from the data. Fix a new one, or explain it there.
    expect(unexplained, JSON.stringify(inLab)).toEqual([]);
  });
});

test("every run that is planned has been measured", () => {
  const titles = (systems: readonly { preset: string; runs: readonly PlannedRun[] }[]) =>
    systems.map(({ preset, runs }) => [preset, runs.map(titleOf)]);
  expect(titles(measuredSystems)).toEqual(titles(plannedSystems));
});

describe("npm run conformance", () => {
  afterAll(conformance.close);

  test("prints the real and simulated results side by side", async () => {
    const { status, stdout } = await conformance.run("--recorded", "etcd-raft", "--fault", "isolate");
    expect(stdout).toContain("matches: isolate for 4 timeouts");
    expect(stdout).toMatch(/^1 runs: 1 matching the real system, 0 with unexplained differences\.$/m);
    expect(status).toBe(0);
  });

  test("rejects an unknown system by name", async () => {
    const { status, stderr } = await conformance.run("oracle");
    expect(stderr).toContain("found oracle, expected one or more of postgres-async, postgres-sync");
    expect(status).toBe(2);
  });
});

describe("reports missing prerequisites for running a real system", () => {
  const patroni = { packages: ["postgresql", "patroni"] } as const;

  test("permission to create network namespaces", () => {
    expect(missingPrerequisite(patroni, { hasNetworkNamespaces: false, versionOf: () => "1" })).toContain(
      "sudo npm run conformance",
    );
  });

  test("packages, with a command that installs them and disables their services", () => {
    const versionOf = (name: string) => (name === "postgresql" ? "15" : null);
    expect(missingPrerequisite(patroni, { hasNetworkNamespaces: true, versionOf })).toBe(
      "Required packages are missing: apt-get install --no-install-recommends util-linux iproute2 socat patroni && systemctl disable --now patroni",
    );
  });

  test("nothing if all are present", () => {
    expect(missingPrerequisite(patroni, { hasNetworkNamespaces: true, versionOf: () => "1" })).toBe(null);
  });
});

test("identifies leftovers of a killed run by their dead process id", () => {
  const names = ["faultline-real-12-Ab3", "faultline-real-13-Xy9", "faultline-command-12-Ab3", "12"];
  expect(orphanedFolders(names, (pid) => pid === 13)).toEqual(["faultline-real-12-Ab3"]);
});
