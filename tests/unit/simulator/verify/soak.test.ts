import { expect, test } from "vitest";
import { must } from "../../../../lib/kernel/assert";
import { brokenExpectation } from "../../../../lib/simulator/verify/shrink";
import { readSoakArgs } from "../../../soak/sim/args";
import { soakBatch } from "../../../soak/sim/batch";
import { guaranteeRows } from "../../../swarm/guarantees";
import { soakRows, turnoverRows } from "../../../swarm/turnover-rows";

const single = must(
  guaranteeRows.find(({ name }) => name === "single"),
  "the table has it",
);

test("a violated guarantee is reported with its seed and a minimal failing scenario", () => {
  const falseGuarantee = { ...single, holds: ["available"] as const };
  const seed = must(
    soakBatch(falseGuarantee, { from: 1, to: 30 }, false)[0],
    "a single site is down at times",
  ).seed;
  const [broken] = soakBatch(falseGuarantee, { from: seed, to: seed }, true);
  expect(broken).toMatchObject({ row: "single", seed, property: "available" });
  const scenario = must(broken?.scenario, "it was to be shrunk");
  expect(brokenExpectation(scenario)).toMatch("availabilityWrites");
  expect(JSON.stringify(scenario).length).toBeLessThan(700);
});

test("a run that throws is reported as a failure, and the batch continues", () => {
  const impossible = { ...single, swarm: { ...single.swarm, durationMs: -1 } };
  const broken = soakBatch(impossible, { from: 7, to: 8 }, true);
  expect(broken).toMatchObject([
    { seed: 7, property: "assertion", scenario: null },
    { seed: 8, property: "assertion" },
  ]);
});

test("soak options select rows (all by default) and a seed range or time limit", () => {
  const read = (...argv: string[]) => {
    const args = readSoakArgs(argv);
    return args.ok ? args.value : expect.fail(args.error);
  };
  expect(read("--seeds", "1..10000", "--row", "single", "--cores", "2")).toEqual({
    rows: [guaranteeRows.indexOf(single)],
    seeds: { from: 1, to: 10_000 },
    runs: Number.POSITIVE_INFINITY,
    minutes: Number.POSITIVE_INFINITY,
    cores: 2,
    folder: null,
  });
  expect(read("--seed", "17", "--shrink", "found")).toMatchObject({
    rows: [...soakRows.keys()],
    seeds: { from: 17, to: 17 },
    folder: "found",
  });
  expect(read("--minutes", "0.5")).toMatchObject({ seeds: { from: 1 }, minutes: 0.5 });
  expect(read("--seeds", "5..900", "--turnover", "--runs", "200")).toMatchObject({
    rows: turnoverRows.map((row) => soakRows.indexOf(row)),
    runs: 200,
  });
  expect(read("--help")).toBe("help");
});

test.each([
  [[], "command line: expected --seeds A..B, --seed N or --minutes N"],
  [["--seeds", "5..1"], "--seeds: expected A..B"],
  [["--seeds", "1..2..3"], "--seeds: expected A..B"],
  [["--seed", "1", "--seeds", "1..2"], "expected either --seed or --seeds"],
  [["--minutes", "soon"], "--minutes: expected a number of minutes above 0"],
  [["--minutes", "0"], "--minutes: expected a number of minutes above 0"],
  [["--seed", "1", "--cores", "0"], "--cores: expected a whole number"],
  [["--seed", "1", "--row", "paxos"], '--row "paxos": expected one of "single", "async"'],
  [["--seed", "1", "--runs", "1.5"], "--runs: expected a whole number above 0"],
  [["--seed", "1", "--turnover", "--row", "single"], '--row: expected a name that ends in ", turnover"'],
  [["--frob"], "command line: Unknown option '--frob'"],
])("%j is rejected with a one-line error", (argv, line) => {
  const args = readSoakArgs(argv);
  expect(args.ok ? null : args.error).toMatch(line);
});
