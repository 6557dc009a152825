import { expect, test } from "vitest";
import { ok } from "../../lib/kernel/result";
import type { EdgeRequest } from "../../lib/protocol/lab/wire";
import type { Outcome } from "../../lib/protocol/operation";
import { type FakeSeat, join } from "./fake-seat";
import { command, createLab, openConsole, startServer, until } from "./harness";

/** Answers edge requests as a healthy primary would. Returns the live list of requests. */
function serveClients(seat: FakeSeat): EdgeRequest[] {
  const requests: EdgeRequest[] = [];
  seat.edge.on("request", (request: EdgeRequest, answer: (outcome: Outcome) => void) => {
    requests.push(request);
    const { site } = seat.claim;
    answer({
      status: "ok",
      value: null,
      version: request.opId,
      servedBy: site,
      epoch: seat.received.view?.epoch ?? 0,
    });
  });
  return requests;
}

const put = { f: "put", key: "x", value: "A" };

test("a routed operation goes to the primary and returns its outcome", async () => {
  const server = await startServer();
  const lab = await createLab(server);
  const op = { do: "op", session: "alice", site: "route", op: put };
  expect((await command(server, lab, op)).body).toMatchObject({
    ok: true,
    status: "fail",
    error: "NO_PRIMARY",
  });
  const [a, b] = [await join(server, lab.code), await join(server, lab.code)];
  const [requestsA, requestsB] = [serveClients(a), serveClients(b)];
  a.keepBeating();
  b.keepBeating();
  await until("mumbai is primary", () => a.received.view?.primary === "mumbai");
  const { body } = await command(server, lab, op);
  expect(body).toMatchObject({
    ok: true,
    status: "ok",
    version: "alice:2",
    servedBy: "mumbai",
    unreached: [],
  });
  expect(requestsA).toEqual([
    { session: "alice", opId: "alice:2", op: put, token: { position: null, sinceWriteMs: null } },
  ]);
  expect(requestsB).toEqual([]);
  a.close();
  b.close();
  await server.close();
  expect(server.errors).toEqual([]);
});

test("an operation at a site runs inside its tab; at a site that is down it fails", async () => {
  const server = await startServer();
  const lab = await createLab(server);
  const a = await join(server, lab.code);
  a.control.off("operate");
  a.control.on("operate", (order, done) =>
    done(ok({ status: "ok", value: 7, version: order.opId, servedBy: "mumbai", epoch: 1 })),
  );
  const at = (site: string) =>
    command(server, lab, { do: "op", session: "bob", site, op: { f: "get", key: "x" } });
  expect((await at("mumbai")).body).toMatchObject({ status: "ok", value: 7, version: "bob:1" });
  expect((await at("virginia")).body).toMatchObject({
    status: "fail",
    error: "SITE_DOWN",
    unreached: ["virginia"],
  });
  a.control.off("operate");
  a.control.on("operate", (_, done) => done({ ok: true, value: { status: "made up" } }));
  expect((await at("mumbai")).body).toMatchObject({ status: "unknown", error: "TIMEOUT" });
  a.close();
  await server.close();
});

test("background traffic writes unique values, pauses while frozen and stops at rate 0", async () => {
  const server = await startServer();
  const lab = await createLab(server);
  const a = await join(server, lab.code);
  const requests = serveClients(a);
  const watch = await openConsole(server, lab);
  a.keepBeating();
  await until("a primary", () => a.received.view?.primary === "mumbai");
  const traffic = { do: "traffic", ratePerSec: 100, mix: { put: 1, get: 0 }, keys: ["k"] };
  await command(server, lab, traffic);
  await until("operations flow", () => requests.length > 20);
  const values = requests.map(({ op }) => op.f === "put" && op.value);
  expect(new Set(values).size).toBe(values.length);
  await command(server, lab, { do: "freeze" });
  const frozen = requests.length;
  await until("the snapshot shows it", () => watch.picture?.frozen === true);
  expect(requests.length).toBe(frozen);
  await command(server, lab, { do: "unfreeze" });
  await until("they go on", () => requests.length > frozen + 5);
  await command(server, lab, { ...traffic, ratePerSec: 0 });
  await until("the metrics count them", () => watch.picture?.pods[0]?.trafficPerSec === 0);
  expect(watch.picture?.pods[0]?.figures.writesOk).toBeGreaterThan(20);
  a.close();
  watch.socket.close();
  await server.close();
});

test("cutting the primary from the edge starts an outage that lasts until the link is mended", async () => {
  const server = await startServer();
  const lab = await createLab(server);
  const a = await join(server, lab.code);
  serveClients(a);
  const watch = await openConsole(server, lab);
  const outage = () => watch.picture?.pods[0]?.outage ?? null;
  a.keepBeating();
  await until("a primary", () => a.received.view?.primary === "mumbai");
  await command(server, lab, { do: "traffic", ratePerSec: 50, mix: { put: 1, get: 0 } });
  await until("writes succeed", () => (watch.picture?.pods[0]?.figures.writesOk ?? 0) > 5);
  const nowMs = () => watch.picture?.pods[0]?.nowMs ?? 0;
  const [wellAt, okThen] = [nowMs(), watch.picture?.pods[0]?.figures.writesOk ?? 0];
  await until("more succeed", () => (watch.picture?.pods[0]?.figures.writesOk ?? 0) > okThen + 10);
  await command(server, lab, { do: "cut", from: "edge", to: "mumbai" });
  const running = await until("the stopwatch runs", () => outage());
  const ranAt = nowMs();
  expect(running.firstOkMs).toBeNull();
  expect(running.lastOkMs).toBeGreaterThan(wellAt);
  expect(running.lastOkMs).toBeLessThan(ranAt);
  await command(server, lab, { do: "mend", from: "edge", to: "mumbai" });
  const over = await until("it stops at the first success", () => outage()?.firstOkMs != null && outage());
  expect(over.lastOkMs).toBe(running.lastOkMs);
  expect(over.firstOkMs).toBeGreaterThan(ranAt);
  a.close();
  watch.socket.close();
  await server.close();
});

test("an isolated site serves only clients in its own city", async () => {
  const server = await startServer();
  const lab = await createLab(server, { preset: "single" });
  const a = await join(server, lab.code);
  const requests = serveClients(a);
  a.keepBeating();
  await until("a primary", () => a.received.view?.primary === "mumbai");
  await command(server, lab, { do: "isolate", site: "mumbai" });
  const from = (home: string) =>
    command(server, lab, { do: "op", session: "alice", site: "route", home, op: put });
  expect((await from("mumbai")).body).toMatchObject({ status: "ok", servedBy: "mumbai" });
  const served = requests.length;
  expect((await from("lima")).body).toMatchObject({ status: "unknown", error: "TIMEOUT" });
  expect(requests).toHaveLength(served);
  expect(await from("atlantis")).toMatchObject({ status: 400, body: { error: { code: "BAD_REQUEST" } } });
  a.close();
  await server.close();
  expect(server.errors).toEqual([]);
});
