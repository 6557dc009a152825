import { expect, test } from "vitest";
import { createPodWatch } from "../../lib/analysis/watch/pod-watch";
import { covers } from "../../lib/cluster/clock/vector";
import type { OpId, PodId } from "../../lib/protocol/ids";
import { reportSchema } from "../../lib/protocol/report";
import { type TraceEvent, traceEventSchema, traceHeaderSchema } from "../../lib/protocol/trace";
import { createServerClock } from "../../server/clock";
import { createPodTrace } from "../../server/pod/pod-trace";
import { traceLines } from "../../server/store/lab-store";
import { note } from "../unit/analysis/history/events";
import { join } from "./fake-seat";
import { type Created, command, createLab, startServer, type TestServer, until } from "./harness";
import { createMemoryStore } from "./memory-store";

async function fetchTrace(server: TestServer, lab: Created, query = "") {
  const headers = { Authorization: `Bearer ${lab.key}` };
  const response = await fetch(`${server.origin}/api/labs/${lab.code}/trace${query}`, { headers });
  const lines = (await response.text()).trim().split("\n");
  return { status: response.status, lines: lines.map((line) => JSON.parse(line)) };
}

test("seat events are stored once, acknowledged and exported as JSON lines after a header", async () => {
  const server = await startServer();
  const lab = await createLab(server);
  const seat = await join(server, lab.code);
  const send = (events: TraceEvent[]) =>
    new Promise<number>((resolve) => seat.control.emit("trace", "pod-1", events, resolve));
  expect(await send([])).toBe(0);
  expect(await send([note("mumbai", 1), note("mumbai", 2)])).toBe(2);
  // Simulate a lost acknowledgement: resend the batch with a new event.
  expect(await send([note("mumbai", 1), note("mumbai", 2), note("mumbai", 3)])).toBe(3);
  await command(server, lab, { do: "cut", from: "mumbai", to: "frankfurt" });
  const { lines } = await fetchTrace(server, lab);
  const header = traceHeaderSchema.parse(lines[0]);
  expect(header).toMatchObject({ lab: lab.code, pod: "pod-1", sites: ["mumbai", "frankfurt", "virginia"] });
  const events = lines.slice(1).map((line) => traceEventSchema.parse(line));
  expect(events.filter(({ site }) => site === "mumbai").map(({ e }) => e)).toEqual([1, 2, 3]);
  const own = events.filter(({ site }) => site === "coordinator");
  expect(own.map(({ e }) => e)).toEqual(own.map((_, index) => index + 1));
  expect(own).toContainEqual(
    expect.objectContaining({
      kind: "fault",
      verb: "cut",
      cause: "planned",
      fields: expect.objectContaining({ from: "mumbai" }),
    }),
  );
  seat.close();
  await server.close();
  expect(server.errors).toEqual([]);
});

test("each pod has its own trace, and ?pod= is required if there are several", async () => {
  const server = await startServer();
  const lab = await createLab(server, { sites: 1 });
  const [a, b] = [await join(server, lab.code), await join(server, lab.code)];
  expect((await fetchTrace(server, lab)).status).toBe(400);
  const second = await fetchTrace(server, lab, "?pod=pod-2");
  expect(second.lines[0]).toMatchObject({ pod: "pod-2", sites: ["mumbai"] });
  a.close();
  b.close();
  await server.close();
});

test("a closed tab is traced as unplanned, a crash command as planned", async () => {
  const server = await startServer();
  const lab = await createLab(server);
  const [a, b] = [await join(server, lab.code), await join(server, lab.code)];
  await command(server, lab, { do: "crash", site: "frankfurt" });
  a.close();
  const crashes = async () => {
    const { lines } = await fetchTrace(server, lab);
    return lines.filter(({ verb }) => verb === "crash").map(({ fields, cause }) => [fields.site, cause]);
  };
  const seen = await until("both are notified", async () => {
    const reported = await crashes();
    return reported.length === 2 && reported;
  });
  expect(seen).toEqual([
    ["frankfurt", "planned"],
    ["mumbai", "accident"],
  ]);
  b.close();
  await server.close();
});

test("a full trace drops its oldest events and records a note", async () => {
  const store = createMemoryStore();
  const options = {
    store,
    lab: "ABCDEF" as never,
    pod: "pod-1" as PodId,
    openedAtMs: 0,
    clock: createServerClock(),
    sites: [],
    currentTenure: () => null,
  };
  const errors: unknown[] = [];
  const trace = createPodTrace({
    ...options,
    summary: { events: 0, lastE: {} },
    onEvents: () => {},
    counted: () => createPodWatch([]).counted(0),
    onError: (error) => errors.push(error),
    keep: 100,
  });
  for (let e = 1; e <= 150; e += 50) {
    const batch = Array.from({ length: 50 }, (_, index) => note("mumbai", e + index));
    expect(await trace.accept("mumbai" as never, batch)).toBe(e + 49);
  }
  await trace.close();
  const kept: TraceEvent[] = [];
  for await (const lines of traceLines(store, options.lab, options.pod, []))
    kept.push(
      ...lines
        .trimEnd()
        .split("\n")
        .map((line) => JSON.parse(line)),
    );
  expect(kept.length).toBeLessThanOrEqual(101);
  expect(kept.find((event) => event.site === "mumbai")?.e).toBe(51);
  expect(kept).toContainEqual(
    expect.objectContaining({
      kind: "note",
      text: expect.stringContaining("keeps its last 100 events"),
    }),
  );
  expect(errors).toEqual([]);
});

test("the report falls back to the trace for a site too large to inspect", async () => {
  const server = await startServer();
  const lab = await createLab(server);
  const seat = await join(server, lab.code);
  // A page answers null if its data does not fit in one frame.
  seat.control.on("inspect", (answer) => answer(null));
  const saved = Array.from({ length: 300 }, (_, n) => {
    const id = `alice:${n + 1}` as OpId;
    const call = { id, session: "alice", f: "put", key: `k${n}`, arg: n } as const;
    const place = {
      op: id,
      key: call.key,
      position: { epoch: 1, lsn: n + 1 },
      shadow: {},
      over: null,
      shows: id,
    };
    const bodies = [
      { kind: "invoke", ...call },
      { kind: "append", ...place, f: "put", arg: n, wallMs: n, epoch: 1 },
      { kind: "ok", ...call, value: null, version: id, servedBy: "mumbai", epoch: 1 },
    ];
    return bodies.map((body, index) => ({ ...note("mumbai", 3 * n + index + 1), text: undefined, ...body }));
  });
  for (let n = 0; n < saved.length; n += 50)
    await new Promise((stored) => seat.control.emit("trace", "pod-1", saved.slice(n, n + 50).flat(), stored));
  const headers = { Authorization: `Bearer ${lab.key}` };
  const response = await fetch(`${server.origin}/api/labs/${lab.code}/report`, { headers });
  const { ledger, metrics } = reportSchema.parse(await response.json());
  expect(ledger).toMatchObject({ ackedWrites: 300, surviving: 300, unaccounted: 0 });
  expect(metrics.lostWrites).toBe(0);
  seat.close();
  await server.close();
  expect(server.errors).toEqual([]);
});

test("the report combines the trace with the sites' current data", async () => {
  const server = await startServer();
  const lab = await createLab(server);
  const seat = await join(server, lab.code);
  const stamp = (e: number) => ({
    site: "mumbai",
    e,
    vc: { mumbai: e },
    atMs: e * 10,
    errMs: 1,
    wallMs: e,
    hlc: [e, 0],
  });
  const call = { id: "alice:1", session: "alice", f: "put", key: "x", arg: "A" };
  const position = { epoch: 1, lsn: 1 };
  const shown = { over: null, shows: "alice:1" };
  await new Promise((stored) =>
    seat.control.emit(
      "trace",
      "pod-1",
      [
        { ...stamp(1), kind: "invoke", ...call },
        {
          ...stamp(2),
          kind: "append",
          op: "alice:1",
          key: "x",
          position,
          shadow: {},
          f: "put",
          arg: "A",
          wallMs: 2,
          epoch: 1,
          ...shown,
        },
        { ...stamp(3), kind: "ok", ...call, value: null, version: "alice:1", servedBy: "mumbai", epoch: 1 },
      ],
      stored,
    ),
  );
  const state = { role: "primary", epoch: 1, position, keys: { x: "A" } };
  seat.control.on("inspect", (answer) => answer({ state, versions: { x: "alice:1" } }));
  const headers = { Authorization: `Bearer ${lab.key}` };
  const response = await fetch(`${server.origin}/api/labs/${lab.code}/report`, { headers });
  const report = reportSchema.parse(await response.json());
  expect(report.ops).toMatchObject([{ id: "alice:1", status: "ok", servedBy: "mumbai", site: "mumbai" }]);
  expect(report.final).toEqual({ mumbai: state });
  expect(report.ledger).toMatchObject({ ackedWrites: 1, surviving: 1, unaccounted: 0 });
  expect((await fetch(`${server.origin}/api/labs/${lab.code}/report`)).status).toBe(401);
  // A closed tab's traced writes count as surviving. An acknowledged write whose append was never traced is
  // unaccounted for, not lost.
  const untraced = { ...call, id: "alice:2", key: "y" };
  const last = { kind: "ok", ...untraced, value: null, version: "alice:2", servedBy: "mumbai", epoch: 1 };
  await new Promise((stored) =>
    seat.control.emit(
      "trace",
      "pod-1",
      [
        { ...stamp(4), kind: "invoke", ...untraced },
        { ...stamp(5), ...last },
      ],
      stored,
    ),
  );
  const gone = new Promise((resolve) => seat.control.once("disconnect", resolve));
  seat.close();
  await gone;
  const later = await fetch(`${server.origin}/api/labs/${lab.code}/report`, { headers });
  const { final, ledger, metrics } = reportSchema.parse(await later.json());
  expect(final).toEqual({});
  expect(ledger).toMatchObject({ ackedWrites: 2, surviving: 1, unaccounted: 1 });
  expect(metrics.lostWrites).toBe(0);
  await server.close();
  expect(server.errors).toEqual([]);
});

test("compact vector clocks are expanded on export and preserve causality", async () => {
  const server = await startServer();
  const lab = await createLab(server, { sites: 3, preset: "yjs" });
  await command(server, lab, { do: "addBots", count: 3 });
  const events = await until("each knows of the other two", async () => {
    const all = (await fetchTrace(server, lab)).lines.slice(1).map((line) => traceEventSchema.parse(line));
    return (
      new Set(all.filter(({ vc }) => Object.keys(vc).length === 3).map(({ site }) => site)).size === 3 && all
    );
  });
  for (const { site, e, vc } of events) expect(vc[site]).toBe(e);
  const pairs = events.flatMap((got) => {
    if (got.kind !== "recv") return [];
    const sent = events.find(({ site, e }) => site === got.from && e === got.vc[site]);
    return sent === undefined ? [] : [{ sent, got }];
  });
  expect(pairs.length).toBeGreaterThan(0);
  for (const { sent, got } of pairs) expect([sent.kind, covers(got.vc, sent.vc)]).toEqual(["send", true]);
  await server.close();
});

test("compact clocks stay aligned in a partly duplicate batch, and event text is never parsed as a clock", async () => {
  const server = await startServer();
  const lab = await createLab(server);
  const seat = await join(server, lab.code);
  const text = '"vc":{}\t9,9,9';
  const reported = [1, 2, 3, 4].map((e) => ({ ...note("mumbai", e), vc: {}, text }));
  await seat.control.emitWithAck("trace", "pod-1", reported.slice(0, 1), ["1,3"]);
  await seat.control.emitWithAck("trace", "pod-1", reported, ["1,3", "", "3,3,5,77", ""]);
  const { lines } = await fetchTrace(server, lab);
  expect(lines.filter(({ site }) => site === "mumbai")).toEqual([
    { ...reported[0], vc: { mumbai: 1, frankfurt: 3 } },
    { ...reported[1], vc: { mumbai: 2, frankfurt: 3 } },
    { ...reported[2], vc: { mumbai: 3, frankfurt: 3, virginia: 5 } },
    { ...reported[3], vc: { mumbai: 4, frankfurt: 3, virginia: 5 } },
  ]);
  seat.close();
  await server.close();
});

test("the report replays in causal order even if a replica reports a write first", async () => {
  const server = await startServer();
  const lab = await createLab(server, { sites: 3, preset: "dynamodb-global-tables" });
  await command(server, lab, { do: "addBots", count: 3 });
  const sites = ["frankfurt", "virginia", "mumbai"];
  const ask = (site: string, op: object) =>
    command(server, lab, { do: "op", session: `of-${site}`, site, op: { key: "votes", ...op } });
  const allShow = (value: number | null) =>
    until(`every site shows ${value}`, async () => {
      const reads = await Promise.all(sites.map((site) => ask(site, { f: "get" })));
      return reads.every(({ body }) => body.status === "ok" && body.value === value);
    });
  await allShow(null);
  // Each vote waits for the previous one to replicate, so none conflict under any merge rule.
  for (const [before, site] of [...sites, ...sites, ...sites].entries()) {
    await ask(site, { f: "increment", by: 1 });
    await allShow(before + 1);
  }
  const headers = { Authorization: `Bearer ${lab.key}` };
  await until("every site has reported every vote", async () => {
    const { lines } = await fetchTrace(server, lab);
    return lines.filter(({ kind }) => kind === "append" || kind === "apply").length === 27;
  });
  const { merges, receipts, metrics } = await (
    await fetch(`${server.origin}/api/labs/${lab.code}/report`, { headers })
  ).json();
  expect(merges).toMatchObject({ lww: { votes: 9 }, crdt: { votes: 9 }, "lww-hlc": { votes: 9 } });
  expect(receipts).toEqual([]);
  expect(metrics.replicationLagMs.n).toBe(18);
  await server.close();
});
