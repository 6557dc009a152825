import { setTimeout as pause } from "node:timers/promises";
import { must } from "../../lib/kernel/assert";
import { tryLimits } from "../../server/catalogue";
import { visitorLimits } from "../../server/visitor-budget";
import { type LabServer, startLabServer } from "../e2e/lab-server";
import { type FakeSeat, join } from "../server/fake-seat";
import { type Created, command, connect, createLab, openConsole } from "../server/harness";
import { emit, round } from "./results";

const { rates } = visitorLimits;
const warmUpMs = 15_000;
const sampleMs = 30_000;

/** `share` is the part of one lab's rates that each lab uses. */
type Case = {
  readonly name: string;
  readonly labs: number;
  readonly seats: number;
  readonly share: number;
  readonly commands: readonly object[];
};

const partitions = [{ do: "isolate", site: "mumbai" }, { do: "heal" }];
const cases: readonly Case[] = [
  { name: "one lab, partitions", labs: 1, seats: tryLimits.seats, share: 1, commands: partitions },
  { name: "one lab, resets", labs: 1, seats: tryLimits.seats, share: 1, commands: [{ do: "reset" }] },
  {
    name: "all the labs of one address",
    labs: visitorLimits.labs,
    seats: 4,
    share: rates.messages.shares / visitorLimits.labs,
    commands: partitions,
  },
];

/** The CPU time that a script without the key costs its own server by spending every budget as fast as it refills. */
export async function benchVisitor(): Promise<void> {
  for (const each of cases) {
    const server = await startLabServer({
      HOST: "127.0.0.1",
      CREATE_KEY: "a-key-for-this-benchmark",
      OPEN_TRY: "true",
    });
    const stops: (() => void)[] = [];
    try {
      await measure(server, each, stops);
    } finally {
      for (const stop of stops) stop();
      await server.close();
    }
  }
}

async function measure(server: LabServer, given: Case, stops: (() => void)[]): Promise<void> {
  const idle = await cpuPct(server, () => pause(5_000));
  const labs: Created[] = [];
  for (let n = 0; n < given.labs; n += 1) labs.push(await spend(server, given, stops));
  await pause(warmUpMs);
  const busy = await cpuPct(server, () => pause(sampleMs));
  const { code, key } = must(labs[0], "a lab");
  const report = await cpuPct(server, async () => {
    const response = await fetch(`${server.origin}/api/labs/${code}/report`, {
      headers: { authorization: `Bearer ${key}` },
    });
    if (!response.ok) throw new Error(`report: ${await response.text()}`);
    await response.arrayBuffer();
  });
  const reportsPct =
    Math.max(0, report.pct - busy.pct) * report.seconds * rates["reports and replays"].perSec;
  emit({
    bench: "visitor",
    metric: `server CPU above idle, ${given.name}`,
    value: round(busy.pct - idle.pct + reportsPct),
    unit: "% of a core",
    n: 1,
    notes: `idle ${round(idle.pct)}%, reports ${round(reportsPct)}%, ${round(busy.events / busy.seconds, 0)} trace events a second`,
  });
}

/** Opens a lab with all its pages, and starts sending. */
async function spend(
  server: LabServer,
  { seats, share, commands }: Case,
  stops: (() => void)[],
): Promise<Created> {
  const repeat = (perSec: number, send: (n: number) => unknown) => {
    let n = 0;
    const timer = setInterval(() => send(n++), 1000 / perSec);
    stops.push(() => clearInterval(timer));
  };
  const lab = await createLab(server, { kind: "try", preset: "dynamodb-global-tables" });
  const tabs: FakeSeat[] = [];
  for (let n = 0; n < seats; n += 1) tabs.push(await join(server, lab.code));
  const tabAt = (n: number) => must(tabs[n % seats], "a tab");
  for (let n = 0; n < visitorLimits.pages; n += 1) {
    const { socket } = await openConsole(server, lab);
    const screen = await connect(server, "control", { as: "screen", code: lab.code });
    stops.push(
      () => socket.close(),
      () => screen.close(),
    );
  }
  await command(server, lab, { do: "addBots", count: tryLimits.seats });
  await command(server, lab, { do: "traffic", ratePerSec: 200 });
  for (const { edge, close, claim } of tabs) {
    const outcome = { status: "ok", value: 1, version: null, servedBy: claim.site, epoch: 1, position: null };
    edge.on("request", (_, answer) => answer(outcome));
    stops.push(close);
  }
  const writesPerSec = (share * rates["trace uploads"].perSec) / visitorLimits.kilobytesPerWrite;
  repeat(seats, (n) => tabAt(n).beat());
  repeat(share * rates.requests.perSec, (n) =>
    command(server, lab, commands[n % commands.length]).catch(() => {}),
  );
  repeat(writesPerSec, (n) => {
    const { claim, control } = tabAt(n);
    const session = `${claim.site}.${claim.incarnation}`;
    control.emit("run", {
      session,
      opId: `${session}:${n + 1}`,
      op: { f: "increment", key: "votes", by: 1 },
    });
  });
  repeat(share * rates.messages.perSec - writesPerSec - seats, (n) => {
    const { site, incarnation } = tabAt(n + 1).claim;
    tabAt(n).relay.emit("frames", [{ site, incarnation, bytes: new Uint8Array(900) }]);
  });
  return lab;
}

async function cpuPct({ origin }: LabServer, work: () => Promise<void>) {
  async function scrape() {
    const text = await (await fetch(`${origin}/metrics`)).text();
    return (name: string) => Number(new RegExp(`^${name} (.+)$`, "m").exec(text)?.[1]);
  }
  const [before, fromMs] = [await scrape(), performance.now()];
  await work();
  const after = await scrape();
  const seconds = (performance.now() - fromMs) / 1000;
  const gained = (name: string) => after(name) - before(name);
  return {
    seconds,
    pct: (100 * gained("process_cpu_seconds_total")) / seconds,
    events: gained("faultline_trace_events_total"),
  };
}
