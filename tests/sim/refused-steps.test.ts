import { afterAll, expect, test } from "vitest";
import { openCommandLine } from "./command-line";

const { write, run: sim, close } = await openCommandLine("lib/cli/sim.ts");
afterAll(close);

const elected = "In this model only the sites choose their primary, so you cannot promote one.";

function scenario(preset: string, timeline: readonly object[]): string {
  const sites = ["mumbai", "frankfurt", "virginia"];
  return write(
    "a.json",
    JSON.stringify({ name: "A", durationMs: 9000, sites, cluster: { preset }, timeline }),
  );
}

function lesson(preset: string, steps: readonly object[], expect: readonly object[] = []): string {
  const act = {
    id: "handover",
    title: "Handover",
    minutes: 5,
    cluster: { preset },
    cities: 3,
    task: { do: "vote", ask: "Tea or not?" },
    say: { predict: "Think.", break: "Vote.", see: "Watch.", explain: "Discuss." },
    predict: { ask: "Are votes lost?", answers: ["No", "Yes"], truth: { metric: "lostShare", upTo: [0, 1] } },
    break: steps,
    seeMs: 4000,
    result: "failover",
    expect,
  };
  return write("b.json", JSON.stringify({ name: "B", minutes: 5, acts: [act] }));
}

test("names each refused step of a scenario, and no other", async () => {
  const { status, stderr } = await sim(
    scenario("postgres-async", [
      { atMs: 1000, do: "rejoin", site: "mumbai" },
      { atMs: 2000, do: "promote", site: "virginia" },
      { atMs: 2000, do: "configure", cluster: { ack: "sync" } },
      { atMs: 8000, do: "failback", site: "virginia" },
    ]),
  );
  expect(status).toBe(0);
  expect(stderr.trim().split("\n")).toEqual([
    "warning: A, seed 1: at 1000 ms: The step “Let Mumbai rejoin” was refused. Mumbai is the primary, so it cannot rejoin as a replica.",
    "warning: A, seed 1: at 2000 ms: The step “Reconfigure the cluster” was refused. Another change is under way; try again in a moment.",
    "warning: A, seed 1: at 8000 ms: The step “Fail back to Virginia” was refused. Virginia is already the primary.",
  ]);
});

test("--presets names the presets that refuse a step", async () => {
  const file = scenario("postgres-async", [{ atMs: 2000, do: "promote", site: "virginia" }]);
  const { stderr } = await sim(file, "--presets", "postgres-async,etcd-raft");
  expect(stderr).toBe(
    `warning: A, etcd-raft: at 2000 ms: The step “Promote Virginia” was refused. ${elected}\n`,
  );
});

test("[L43] a lesson's refused step is named, and marks no answer", async () => {
  const { stdout, stderr } = await sim(
    lesson("postgres-async", [{ afterMs: 1000, do: "promote", site: "$leader" }]),
  );
  const refusal = "The step “Promote Mumbai” was refused. Mumbai is already the primary.";
  expect(stderr).toBe(`warning: b.json, seed 1: $.acts[0]: ${refusal}\n`);
  expect(JSON.parse(stdout).result).toMatchObject({ truth: null, inconclusive: "refused", refusal });
});

test("[L43] a run that contradicts its act is named, and marks no answer", async () => {
  const { status, stdout, stderr } = await sim(
    lesson("postgres-async", [], [{ metric: "lostShare", atLeast: 0.1 }]),
  );
  expect(status).toBe(1);
  expect(stderr).toContain(
    "$.acts[0]: This is not the usual outcome of this experiment. No answer is marked.",
  );
  expect(JSON.parse(stdout).result).toMatchObject({
    truth: null,
    inconclusive: "unexpected",
    writes: { lost: 0 },
  });
});

test("a step that the system can never take is found in the file, unless the script reconfigures it first", async () => {
  const promote = { afterMs: 5000, do: "promote", site: "$random" };
  expect((await sim(lesson("redis-sentinel", [promote]))).stderr).toContain(`$.acts[0].break[0]: ${elected}`);
  const configure = { afterMs: 0, do: "configure", cluster: { preset: "postgres-async" } };
  expect((await sim(lesson("redis-sentinel", [configure, promote]))).stderr).toBe("");
});
