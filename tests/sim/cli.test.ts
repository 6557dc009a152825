import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { reportSchema } from "../../lib/protocol/report";
import { traceEventSchema, traceHeaderSchema } from "../../lib/protocol/trace";
import { saveJson } from "../soak/sim/save-json";
import { openCommandLine } from "./command-line";

const { folder, write, run: sim, runForOneLine, close } = await openCommandLine("lib/cli/sim.ts");
afterAll(close);
const halting = await openCommandLine("tests/sim/halting-sim.ts");
afterAll(halting.close);

function file(name: string, content: unknown): string {
  return write(name, typeof content === "string" ? content : JSON.stringify(content));
}

const plain = { name: "plain", durationMs: 1000, sites: ["mumbai", "pune"] };

describe("rejects an invalid scenario with a one-line error and empty stdout", () => {
  const cases: readonly (readonly [string, unknown, string])[] = [
    ["unknown field", { ...plain, traffik: [] }, "$.traffik: expected a known field"],
    ["missing field", { name: "x", sites: ["pune"] }, "$.durationMs: expected number"],
    [
      "duplicate site",
      { ...plain, sites: ["pune", "pune"] },
      "$.sites[1]: found pune, expected each site to appear only once",
    ],
    [
      "unknown city",
      { ...plain, sites: ["atlantis"] },
      "$.sites[0]: found atlantis, expected a built-in city",
    ],
    [
      "unknown preset",
      { ...plain, cluster: { preset: "paxos" } },
      "$.cluster.preset: found paxos, expected a preset",
    ],
    [
      "impossible cluster",
      { ...plain, cluster: { mode: "single", ack: "sync" } },
      "$.cluster.ack: found sync, expected",
    ],
    [
      "unknown verb",
      { ...plain, timeline: [{ atMs: 1, do: "explode" }] },
      "$.timeline[0].do: found explode, expected",
    ],
    [
      "unknown site in a verb",
      { ...plain, timeline: [{ atMs: 1, do: "crash", site: "delhi" }] },
      "$.timeline[0].site: found delhi, expected a site in this scenario: mumbai, pune",
    ],
    [
      "unknown site in a group",
      { ...plain, timeline: [{ atMs: 1, do: "partition", groups: [["pune"], ["mumbai", "delhi"]] }] },
      "$.timeline[0].groups[1][1]: found delhi, expected a site",
    ],
    [
      "after the end",
      { ...plain, timeline: [{ atMs: 1001, do: "heal" }] },
      "$.timeline[0].atMs: found 1001, expected at most",
    ],
    [
      "an unknown verdict",
      { ...plain, expect: [{ check: "causal", verdict: "yes" }] },
      '$.expect[0].verdict: found yes, expected one of "holds"',
    ],
    ["not JSON", "{", "$: expected JSON"],
  ];

  test.concurrent.each(cases)("%s", async (name, content, message) => {
    const given = file(`${name}.json`, content);
    const good = file(`good ${name}.json`, plain);
    const { status, stdout, stderr } = await sim(good, given);
    expect({ status, stdout }).toEqual({ status: 2, stdout: "" });
    expect(stderr.split("\n")).toHaveLength(2);
    expect(stderr).toContain(`${given}: ${message}`);
  });
});

test("prints one report line for each seed in a range", async () => {
  const { status, stdout } = await sim(file("seeds.json", { ...plain, seed: 9 }), "--seeds", "3..5");
  expect(status).toBe(0);
  const reports = stdout
    .trim()
    .split("\n")
    .map((line) => reportSchema.parse(JSON.parse(line)));
  expect(reports.map(({ seed }) => seed)).toEqual([3, 4, 5]);
});

test("exits quietly when stdout is closed early", async () => {
  const endless = [file("endless.json", plain), "--seeds", "1..1000000"];
  expect(await runForOneLine(...endless)).toEqual({ status: 141, stderr: "" });
  expect(await runForOneLine("--schema")).toMatchObject({ stderr: "" });
});

test("reads YAML, writes the report and trace, and passes the determinism check", async () => {
  const yaml = "name: y\ndurationMs: 900\nsites: [mumbai, pune]\nseed: 4\n";
  const { status, stdout } = await sim(
    file("scenario.yaml", yaml),
    "--report",
    "report.json",
    "--trace",
    "trace.jsonl",
    "--check-determinism",
  );
  expect(status).toBe(0);
  expect(readFileSync(join(folder, "report.json"), "utf8")).toBe(stdout);
  const [header, ...events] = readFileSync(join(folder, "trace.jsonl"), "utf8").trim().split("\n");
  expect(traceHeaderSchema.parse(JSON.parse(header ?? ""))).toMatchObject({
    seed: 4,
    sites: ["mumbai", "pune"],
  });
  for (const event of events) traceEventSchema.parse(JSON.parse(event));
});

test("exits with 1 and reports the actual value when an expectation fails", async () => {
  const wrong = {
    ...plain,
    expect: [
      { key: "x", everywhere: 1 },
      { metric: "failovers", equals: 0 },
    ],
  };
  const { status, stdout, stderr } = await sim(file("wrong.json", wrong));
  expect(stderr).toContain(
    '$.expect[0]: found {"mumbai":null,"pune":null}, expected {"key":"x","everywhere":1}',
  );
  expect(status).toBe(1);
  expect(JSON.parse(stdout).expect).toEqual([
    { expectation: wrong.expect[0], ok: false, actual: { mumbai: null, pune: null } },
    { expectation: wrong.expect[1], ok: true, actual: 0 },
  ]);
});

test("bundled scenarios run by name, and are listed with the presets", async () => {
  const [listed, run, unknown] = await Promise.all([
    sim("--list"),
    sim("--scenario", "write-that-vanished"),
    sim("--scenario", "no-such"),
  ]);
  expect(listed.stdout).toMatch(/^preset +postgres-async /m);
  expect(listed.stdout).toMatch(/^scenario +write-that-vanished /m);
  expect([run.status, JSON.parse(run.stdout).metrics.lostWrites]).toEqual([0, 1]);
  expect([unknown.status, unknown.stdout]).toEqual([2, ""]);
});

test("the schemas of scenario, report and trace are printed", async () => {
  const { scenario, report, trace } = JSON.parse((await sim("--schema")).stdout);
  expect(Object.keys(scenario.properties)).toContain("timeline");
  expect(Object.keys(report.properties)).toContain("ledger");
  expect(JSON.stringify(trace)).toContain("fault");
});

describe("running a lesson with bots", () => {
  const say = { predict: "a", break: "b", see: "c", explain: "d" };
  const act = { id: "calm", title: "Nothing happens", minutes: 1, task: { do: "vote" }, seeMs: 1000, say };
  const lesson = (more: object) => ({ name: "short", minutes: 2, acts: [{ ...act, ...more }] });

  test("prints one report per act and exits with 1 if an expectation fails", async () => {
    const kept = file("kept.json", lesson({ expect: [{ metric: "lostShare", equals: 0 }] }));
    const broken = file("broken.json", lesson({ expect: [{ metric: "failovers", atLeast: 1 }] }));
    const [good, bad] = await Promise.all([
      sim("--lesson", kept, "--students", "3"),
      sim(broken, "--students", "3"),
    ]);
    expect(good).toMatchObject({ status: 0, stderr: "" });
    expect(reportSchema.parse(JSON.parse(good.stdout)).ops.length).toBeGreaterThan(0);
    expect(JSON.parse(good.stdout)).toMatchObject({ act: "calm", measures: { lostShare: 0 } });
    expect(bad.status).toBe(1);
    expect(bad.stderr).toBe(
      'broken.json, seed 1: $.acts[0].expect[0]: found 0, expected {"metric":"failovers","atLeast":1}\n',
    );
    expect(JSON.parse(bad.stdout).expect).toMatchObject([{ ok: false, actual: 0 }]);
  });

  test("judges every option of a choice, and exits with 1 if one contradicts its author", async () => {
    const choice = {
      ask: "Which?",
      requirements: [{ text: "Recover", metric: "failovers", atLeast: 1 }],
      options: ["lease", "manual"].map((failover) => ({
        label: failover,
        cluster: { failover },
        passes: true,
      })),
    };
    const name = file(
      "choice.json",
      lesson({
        choice,
        picture: "crdt",
        seeMs: 8000,
        break: [{ afterMs: 2000, do: "crash", site: "$leader" }],
      }),
    );
    const { status, stdout, stderr } = await sim("--lesson", name, "--students", "3");
    expect(stderr).toContain('$.acts[0].choice.options[1]: expected "manual" to pass');
    expect(stderr).toContain("warning: choice.json: $.acts[0].picture: ");
    expect(JSON.parse(stdout).options).toMatchObject([{ passed: true }, { passed: false }]);
    expect(status).toBe(1);
  });

  test.each(["big.yaml", "big.json"])("refuses %s, which is over the size limit", async (name) => {
    expect(await sim("--lesson", file(name, JSON.stringify(lesson({})).padEnd(256 * 1024 + 1)))).toEqual({
      status: 2,
      stdout: "",
      stderr: `${name}: $: expected a lesson of at most 256 KB\n`,
    });
  });

  test("says so if a lesson is given where only a scenario will do", async () => {
    const { status, stderr } = await sim(file("compared.json", lesson({})), "--presets", "all");
    expect([status, stderr]).toEqual([2, expect.stringContaining("found a lesson")]);
  });

  test("rejects an invalid lesson with a one-line error", async () => {
    const wrong = file("wrong.yaml", JSON.stringify(lesson({ cluster: { preset: "paxos" } })));
    expect(await sim("--lesson", wrong)).toEqual({
      status: 2,
      stdout: "",
      stderr: expect.stringMatching(
        /^wrong\.yaml: \$\.acts\[0\]\.cluster\.preset: found paxos, expected a preset.*\n$/,
      ),
    });
    expect((await sim("--lesson", "nothing-like-it")).stderr).toMatch(/^--lesson nothing-like-it: expected/);
  });
});

test("--presets prints one comparison row per preset", async () => {
  const votes = { session: "ann", site: "route", everyMs: 200, mix: { increment: 1 }, keys: ["votes"] };
  const timeline = [
    { atMs: 2000, do: "partition", groups: [["mumbai"]] },
    { atMs: 5000, do: "crash", site: "mumbai" },
  ];
  const sites = ["mumbai", "pune", "frankfurt"];
  const name = file("compared.json", { ...plain, durationMs: 12_000, sites, traffic: [votes], timeline });
  const { status, stdout } = await sim(name, "--presets", "postgres-async,etcd-raft");
  expect(status).toBe(0);
  const [postgres, etcd] = stdout
    .trimEnd()
    .split("\n")
    .map((line) => JSON.parse(line));
  expect(postgres).toMatchObject({ preset: "postgres-async", conflicts: 0, lostWithoutFaults: 0 });
  expect(postgres.lostWrites).toBeGreaterThan(5);
  expect(etcd).toMatchObject({ preset: "etcd-raft", lostWrites: 0 });
});

describe("a scenario's custom merge function", () => {
  const code = "function merge(a, b, before) { return a + b - before; }";
  const cluster = {
    mode: "active-active",
    merge: "app",
    app: { rules: [{ key: "likes", rule: "code", code }] },
  };
  const like = (atMs: number, site: string) => ({
    atMs,
    do: "op",
    session: site,
    site,
    op: { f: "increment", key: "likes", by: 1 },
  });
  const timeline = [
    like(200, "mumbai"),
    { atMs: 1_000, do: "partition", groups: [["mumbai"], ["pune"]] },
    like(1_500, "mumbai"),
    like(1_600, "pune"),
  ];
  const sites = ["mumbai", "pune"];
  const own = {
    name: "Own merge",
    durationMs: 3_000,
    sites,
    cluster,
    timeline,
    expect: [{ key: "likes", everywhere: 3 }],
  };
  const configured = {
    ...own,
    cluster: { mode: "active-active", merge: "app" },
    timeline: [{ atMs: 0, do: "configure", cluster }, ...timeline],
  };

  test.each([
    ["from the start", own],
    ["by the timeline", configured],
  ])("decides every site's value when set %s", async (_, scenario) => {
    const { status, stdout, stderr } = await sim(file("own-merge.json", scenario));
    expect(stderr).toBe("");
    expect(JSON.parse(stdout).expect).toMatchObject([{ ok: true }]);
    expect(status).toBe(0);
  });

  test("also runs under --shrink, so a passing scenario has nothing to shrink", async () => {
    const { status, stderr } = await sim("--shrink", file("own-merge-shrink.json", own));
    expect(stderr).toContain("expected a failing expectation to shrink");
    expect(status).toBe(2);
  });
});

test("--report and --trace replace their own earlier output and nothing else", async () => {
  const yaml = "name: y\ndurationMs: 900\nsites: [mumbai, pune]\n";
  const input = write("input.yaml", yaml);
  const outputs = ["--report", "again.json", "--trace", "again.jsonl"];
  for (const seed of ["1", "2"]) expect((await sim(input, "--seed", seed, ...outputs)).status).toBe(0);
  for (const refused of [
    ["--report", input],
    ["--trace", write("class.jsonl", '{"v":"faultline-trace/1","lab":"ABCDEF"}\n')],
    ["--report", "same", "--trace", "./same"],
  ])
    expect(await sim(input, ...refused)).toMatchObject({ status: 2, stdout: "" });
  expect(readFileSync(join(folder, input), "utf8")).toBe(yaml);
});

test("a soak saves its scenario beside a different file of the same name, once", () => {
  write("found.json", "mine");
  const stem = join(folder, "found");
  expect([saveJson(stem, {}), saveJson(stem, {})]).toEqual([`${stem}-2.json`, `${stem}-2.json`]);
});

describe("exits with 1 and names a site that halted", () => {
  const scenario = halting.write("plain.json", JSON.stringify({ ...plain, durationMs: 3000 }));

  test.each([
    ["in a scenario", [scenario], /^plain, seed 1: pune halted: A bug$/m],
    ["in a comparison", [scenario, "--presets", "kafka"], /^plain, kafka: pune halted: A bug$/m],
    ["in a lesson", ["--lesson", "taster", "--students", "3"], /acts\[0\]: \w+ halted: A bug$/m],
  ])("%s", async (_, args, line) => {
    const { status, stderr } = await halting.run(...args);
    expect(stderr).toMatch(line);
    expect(status).toBe(1);
  });
});

test("--invariants exits with 1 and states each violation, and rejects an unknown name", async () => {
  const write = { atMs: 600, do: "op", session: "ann", site: "mumbai", op: { f: "put", key: "x", value: 1 } };
  const timeline = [{ atMs: 500, do: "isolate", site: "mumbai" }, write];
  const lossy = file("lossy.json", { ...plain, durationMs: 8000, timeline });
  const [broken, kept, unknown] = await Promise.all([
    sim(lossy, "--invariants", "no-acked-loss,durability"),
    sim(lossy, "--invariants", "last-write,agreement,durability"),
    sim(lossy, "--invariants", "luck"),
  ]);
  expect(broken.stderr).toBe("plain, seed 1: no-acked-loss: 1 acknowledged writes are lost.\n");
  expect(unknown.stderr).toContain("--invariants: found luck, expected");
  expect([broken.status, kept.status, unknown.status]).toEqual([1, 0, 2]);
});
