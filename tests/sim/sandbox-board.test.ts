import { expect, test } from "vitest";
import { siteIdSchema } from "@/lib/protocol/ids";
import { createSoloController } from "@/lib/simulator/playback/controller";
import { firstRun } from "@/lib/simulator/playback/first-run";
import { type Script, underPreset } from "@/lib/simulator/playback/scripts";
import { createSoloRun } from "@/lib/simulator/playback/solo";

test("a crashed site keeps what it held when it crashed, wherever the clock is moved", () => {
  const script: Script = {
    ...firstRun,
    timeline: [{ atMs: 2_240, do: "crash", site: siteIdSchema.parse("frankfurt"), disk: "kept" }],
  };
  const plain = createSoloRun(script, 2_239);
  const sandbox = createSoloController(script);
  for (const atMs of [9_000, 2_250]) {
    sandbox.perform({ do: "go", atMs });
    expect(sandbox.state().snapshot.sites[0]).toMatchObject({
      presence: "crashed",
      cannotWrite: "This site is down.",
      holding: { key: "votes", value: plain.site("frankfurt")?.keys.votes?.value },
    });
  }
  expect(plain.moments().at(-1)?.snapshot.sites[0]).not.toHaveProperty("holding");
});

test.each(["postgres-async", "etcd-raft", "couchdb"])(
  "under %s, a site's details are those of the playhead's moment",
  (preset) => {
    const script = underPreset(firstRun, preset);
    const sandbox = createSoloController(script, 9_000);
    sandbox.perform({ do: "go", atMs: 3_000 });
    const then = createSoloRun(script, 3_000).site("lagos");
    expect(sandbox.state().details.lagos?.values).toEqual([{ key: "votes", value: then?.keys.votes?.value }]);
  },
);

test("while paused, each fault and each undo shows at once, and the link still matches a fresh run", () => {
  const sandbox = createSoloController(firstRun, 3_240);
  const isolated = () => sandbox.state().snapshot.faults.isolated;
  sandbox.perform({ do: "pause" });
  for (const site of ["lagos", "tokyo"])
    sandbox.perform({ do: "perform", verbs: [{ do: "isolate", site: siteIdSchema.parse(site) }] });
  expect(isolated()).toEqual(["lagos", "tokyo"]);
  sandbox.perform({ do: "undo" });
  expect(isolated()).toEqual(["lagos"]);
  const { scenario, atMs, figures } = sandbox.position();
  expect(createSoloController(scenario, atMs).state().snapshot.figures).toEqual(figures);
});

test("a step moves the playhead, also at the end of what has been simulated", () => {
  const sandbox = createSoloController(firstRun, 3_000);
  sandbox.perform({ do: "step" });
  const { atMs, headMs } = sandbox.state();
  expect(atMs).toBeGreaterThan(3_000);
  expect(atMs).toBe(headMs);
});
