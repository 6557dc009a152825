/** Whatever a student writes, the class can go on voting. */

import { expect, test } from "vitest";
import { resolveConflict } from "@/app/(class)/lab/_components/conflicts/siblings";
import { must } from "@/lib/kernel/assert";
import type { Command } from "@/lib/protocol/lab/command";
import type { Operation } from "@/lib/protocol/operation";
import { inOpenLab, type OpenLab } from "./open-lab";

const key = "votes";

async function run(lab: OpenLab, index: number, op: Operation, context?: "held") {
  return { ...must(await lab.phone(index).tab()?.run(op, context), "an outcome"), tookMs: 0 };
}

const vote = (lab: OpenLab, index: number) => run(lab, index, { f: "increment", key, by: 1 });

const spoilers: readonly Operation[] = [
  { f: "put", key, value: 5 },
  { f: "put", key, value: Number.MAX_SAFE_INTEGER },
  { f: "put", key, value: "word" },
  { f: "delete", key },
  { f: "increment", key, by: -1000 },
  { f: "increment", key, by: Number.MAX_SAFE_INTEGER - 3 },
  { f: "reserve", key, amount: 3 },
];

test.each(["riak", "couchdb", "postgres-async", "yjs"])("no write spoils the count (%s)", (preset) =>
  inOpenLab({ preset, students: 3 }, async (lab) => {
    await lab.vote(0, 1, 2);
    for (const op of [...spoilers, ...spoilers.flatMap((each) => [{ f: "get", key } as const, each])])
      expect((await run(lab, 0, op)).status, JSON.stringify(op)).toBe(op.f === "get" ? "ok" : "fail");
    expect(await vote(lab, 1)).toMatchObject({ status: "ok", value: 4 });
  }),
);

test.each([
  ["riak", undefined],
  ["couchdb", undefined],
  ["couchdb", "siblings"],
])("voting goes on once a student has resolved concurrent votes (%s, %s)", (preset, merge) =>
  inOpenLab({ preset, students: 3 }, async (lab) => {
    if (merge) await lab.command({ do: "configure", cluster: { merge } } as Command);
    await lab.vote(0, 1, 2);
    await Promise.all([vote(lab, 0), run(lab, 1, { f: "increment", key, by: 2 })]);
    await lab.time.sleep(5_000);
    const seen = must(
      lab
        .views()
        .map((view) => ("engine" in view ? view.engine?.keys[key] : undefined))
        .find(Boolean),
      "the key",
    );
    expect(seen.beside).toHaveLength(2);
    const resolve = (value: number) =>
      resolveConflict((op, context) => run(lab, 0, op, context), key, { seen, value });

    expect(await resolve(0)).toMatch(/from 4 to 9/);
    expect(await resolve(Number.MAX_SAFE_INTEGER)).toMatch(/from 4 to 9/);
    expect(await resolve(6)).toBeNull();
    await lab.time.sleep(5_000);
    expect((await run(lab, 0, { f: "put", key, value: 6 })).status).toBe("fail");
    expect(await vote(lab, 2)).toMatchObject({ status: "ok", value: 7 });
  }),
);
