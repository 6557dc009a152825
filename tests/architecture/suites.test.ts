import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { guaranteeRows } from "@/tests/swarm/guarantees";
import { fullRunParts } from "../suites";
import { root } from "../support/root";
import { gateSeeds } from "../support/seeds";

const read = (path: string) => readFileSync(root + path, "utf8");
const parts = fullRunParts(1);

test("the gate plays at least 1,440 swarm seeds", () => {
  expect(guaranteeRows.flatMap(gateSeeds).length).toBeGreaterThanOrEqual(1_440);
});

test.each(["vitest", "playwright"])("the full run has each %s project", (runner) => {
  const defined = read(`tests/${runner}.config.ts`).matchAll(/(?:inNode\(|name: )"(.+?)"/g);
  const run = Object.values(parts)
    .flat()
    .flatMap(({ args }) => (args[0]?.includes(runner) ? args : []))
    .filter((arg) => arg.startsWith("--project="));
  expect(new Set(run)).toEqual(new Set([...defined].map(([, name]) => `--project=${name}`)));
});

test("the weekly workflow and the manual have each part of the full run", () => {
  expect(read(".github/workflows/weekly.yml")).toContain(`[${Object.keys(parts).join(", ")}]`);
  for (const name of Object.keys(parts)) expect(read("app/docs/contributing.md")).toContain(`\`${name}\``);
});
