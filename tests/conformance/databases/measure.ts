import { spawnSync } from "node:child_process";
import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import {
  type PlannedRun,
  type PlannedSystem,
  type Result,
  resultsSchema,
  titleOf,
} from "../../../lib/simulator/scenario/measured/measured";
import { type DebianPackage, installCommand, type RealSystem, versionOf } from "./system";

const file = "lib/simulator/scenario/measured/results.json";
/** `util-linux` and `iproute2` create each site's network namespace; `socat` connects it to the switch. */
const tools: readonly DebianPackage[] = ["util-linux", "iproute2", "socat"];

type HostCapabilities = {
  readonly hasNetworkNamespaces: boolean;
  readonly versionOf: (name: DebianPackage) => string | null;
};

/** Detects whether this host allows network namespaces, and which packages it has. */
export function probeHost(): HostCapabilities {
  const { status } = spawnSync("unshare", ["--net", "--pid", "--fork", "true"]);
  return { hasNetworkNamespaces: status === 0 && existsSync("/dev/net/tun"), versionOf };
}

/** Explains why the system cannot run on this host and how to fix that; null if it can run. */
export function missingPrerequisite(
  { packages }: Pick<RealSystem, "packages">,
  host: HostCapabilities,
): string | null {
  if (!host.hasNetworkNamespaces) {
    return "Creating a network namespace for each site requires root: sudo npm run conformance. A container must be privileged.";
  }
  const missing = [...tools, ...packages].filter((name) => host.versionOf(name) === null);
  return missing.length === 0 ? null : `Required packages are missing: ${installCommand(missing)}`;
}

/** Saves a run's result, discarding this system's results from other versions. */
export function saveResult(
  { preset }: PlannedSystem,
  system: RealSystem,
  run: PlannedRun,
  result: Result,
): void {
  const results = resultsSchema.parse(JSON.parse(readFileSync(file, "utf8")));
  const versions = system.versions(versionOf);
  const date = new Date().toISOString().slice(0, "2026-12-22".length);
  const before = results[preset];
  const runs = { ...(before?.versions === versions && before.runs), [titleOf(run)]: result };
  // Renamed once it is complete, so that a crash leaves no half-written file.
  writeFileSync(
    `${file}.new`,
    `${JSON.stringify({ ...results, [preset]: { versions, date, runs } }, null, 2)}\n`,
  );
  renameSync(`${file}.new`, file);
}
