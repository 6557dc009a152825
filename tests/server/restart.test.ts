import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join as joinPath } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { ClaimReply } from "../../lib/protocol/lab/wire";
import { createSqliteStore } from "../../server/store/sqlite-store";
import { shortLesson } from "../support/lessons";
import { authOf, join, open } from "./fake-seat";
import { claimSeat, command, connect, createLab, openConsole, startServer, until } from "./harness";

let folder: string;
beforeAll(() => {
  folder = mkdtempSync(joinPath(tmpdir(), "faultline-restart-"));
});
afterAll(() => rmSync(folder, { recursive: true }));

test("a restart preserves labs, seats, faults and epochs, and promotes nobody before the timeout", async () => {
  const first = await startServer({ store: await createSqliteStore(folder) });
  const lab = await createLab(first, { title: "Tuesday" });
  const [a, b] = [await join(first, lab.code), await join(first, lab.code)];
  a.keepBeating();
  b.keepBeating();
  await until(
    "the first primary is promoted",
    () => a.received.view?.primary === "mumbai" && a.received.granted > 0,
  );
  await command(first, lab, { do: "promote", site: "frankfurt" });
  await until(
    "the second one is primary",
    () => b.received.view?.primary === "frankfurt" && b.received.granted > 0,
  );
  await command(first, lab, { do: "link", from: "mumbai", to: "frankfurt", delayMs: 80 });
  await command(first, lab, { do: "lock" });
  expect((await command(first, lab, { do: "rename", title: " " })).status).toBe(400);
  await command(first, lab, { do: "rename", title: " Tuesday, section B " });
  const before = b.received.view?.epoch ?? 0;
  expect(before).toBeGreaterThanOrEqual(2);
  a.close();
  b.close();
  await first.close();

  const restartedAt = performance.now();
  const second = await startServer({ store: await createSqliteStore(folder) });
  const console = await openConsole(second, lab);
  const picture = await until("a snapshot", () => console.picture);
  expect(picture).toMatchObject({ title: "Tuesday, section B", locked: true });
  expect(picture.pods[0]?.view.epoch).toBe(before);
  expect(picture.pods[0]?.faults.links).toHaveLength(2);
  // The tabs kept running, so they reconnect with their existing credentials and no new claim.
  const again = await open(second, a.claim);
  again.keepBeating();
  await until("the replica alone is promoted at last", () => again.received.view?.primary === "mumbai");
  expect(performance.now() - restartedAt).toBeGreaterThan(a.received.view?.cluster.detector.timeoutMs ?? 0);
  expect(again.received.view?.epoch).toBeGreaterThan(before);
  // An incarnation is never given twice, not even by the restarted server.
  again.close();
  const resumed = await claimSeat(second, lab.code, { seatId: a.claim.seatId, secret: a.claim.secret });
  expect(resumed.incarnation).toBe(2);
  await expect(connect(second, "control", authOf(a.claim))).rejects.toThrow("SEAT_TAKEN");
  console.socket.close();
  await second.close();
  expect([...first.errors, ...second.errors]).toEqual([]);
});

test("a primary that reconnects slowly after a server restart stays primary", async () => {
  const first = await startServer({ store: await createSqliteStore(folder) });
  const lab = await createLab(first);
  const [leader, other] = [await join(first, lab.code), await join(first, lab.code)];
  leader.keepBeating();
  other.keepBeating();
  await until(
    "it is primary",
    () => leader.received.view?.primary === "mumbai" && leader.received.granted > 0,
  );
  const { epoch, cluster } = leader.received.view ?? {};
  leader.close();
  other.close();
  await first.close();

  const second = await startServer({ store: await createSqliteStore(folder) });
  const backAt = performance.now();
  const quick = await open(second, other.claim);
  quick.keepBeating();
  const limitMs = cluster?.detector.timeoutMs ?? 0;
  await until("the failure timeout has passed", () => performance.now() - backAt > limitMs + 1_000);
  const slow = await open(second, leader.claim);
  slow.keepBeating();
  await until("it is granted its lease", () => slow.received.granted > 0);
  expect(slow.received.view).toMatchObject({ primary: "mumbai", epoch });
  for (const each of [quick, slow]) each.close();
  await second.close();
});

test("metrics and the current outage survive a restart; a reset clears them", async () => {
  const first = await startServer({ store: await createSqliteStore(folder) });
  const lab = await createLab(first);
  const a = await join(first, lab.code);
  a.edge.on("request", ({ opId }, answer) =>
    answer({ status: "ok", value: null, version: opId, servedBy: "mumbai", epoch: 1 }),
  );
  a.keepBeating();
  await until("a primary", () => a.received.view?.primary === "mumbai");
  const before = await openConsole(first, lab);
  const shown = (console: typeof before) => console.picture?.pods[0];
  await command(first, lab, { do: "traffic", ratePerSec: 50, mix: { put: 1, get: 0 } });
  await until("writes succeed", () => (shown(before)?.figures.writesOk ?? 0) > 5);
  await command(first, lab, { do: "cut", from: "edge", to: "mumbai" });
  await until("the stopwatch runs", () => shown(before)?.outage);
  await command(first, lab, { do: "traffic", ratePerSec: 0 });
  const { figures, outage } = shown(before) ?? {};
  a.close();
  before.socket.close();
  await first.close();

  const second = await startServer({ store: await createSqliteStore(folder) });
  const after = await openConsole(second, lab);
  await until("the writes are counted", () => shown(after)?.figures.writesOk === figures?.writesOk);
  expect(shown(after)?.outage).toMatchObject({ lastOkMs: outage?.lastOkMs, firstOkMs: null });
  const again = await open(second, a.claim);
  again.keepBeating();
  await command(second, lab, { do: "reset" });
  await until("everything is cleared", () => shown(after)?.figures.writesOk === 0 && !shown(after)?.outage);
  again.close();
  after.socket.close();
  await second.close();
});

test("an act resumes after a restart with its acknowledged writes still counted", async () => {
  const first = await startServer({ store: await createSqliteStore(folder) });
  const lab = await createLab(first, { lesson: shortLesson });
  const claims = [await claimSeat(first, lab.code), await claimSeat(first, lab.code)];
  const pages = await Promise.all(claims.map((claim) => connect(first, "control", authOf(claim))));
  const before = await openConsole(first, lab);
  await until("both are here", () => before.picture?.cities.filter(({ isHere }) => isHere).length === 2);
  await command(first, lab, { do: "next" });
  await until("the act has its pod", () => before.picture?.pods.length === 1);
  /** Reloads both pages, which have each been given a site. */
  const resumeSeats = async (server: typeof first) => {
    const resume = ({ seatId, secret }: ClaimReply) => claimSeat(server, lab.code, { seatId, secret });
    const seats = await Promise.all(claims.map(async (claim) => open(server, await resume(claim))));
    for (const seat of seats) {
      const { site } = seat.claim;
      seat.edge.on("request", ({ opId }, answer) =>
        answer({ status: "ok", value: null, version: opId, servedBy: site, epoch: 1 }),
      );
      seat.keepBeating();
    }
    return seats;
  };
  for (const page of pages) page.close();
  const seats = await resumeSeats(first);
  const op = { f: "put", key: "x", value: 1 };
  const write = (server: typeof first) =>
    command(server, lab, { do: "op", session: "alice", site: "route", op }).then(
      ({ body }) => body.status === "ok",
    );
  await until("something is saved", () => write(first));
  const saved = await until("it is counted", () => before.picture?.pods[0]?.figures.writesOk);
  const act = before.picture?.lesson?.act;
  for (const each of [...seats, before.socket]) each.close();
  await first.close();

  const second = await startServer({ store: await createSqliteStore(folder) });
  const after = await openConsole(second, lab);
  await until("it is still counted", () => (after.picture?.pods[0]?.figures.writesOk ?? 0) >= saved);
  expect(after.picture?.lesson?.act).toMatchObject({ id: act?.id, step: "predict" });
  const again = await resumeSeats(second);
  await until("the class writes again", () => write(second));
  await command(second, lab, { do: "next" });
  await until("the act goes on", () => after.picture?.lesson?.act?.step !== "predict");
  for (const each of [...again, after.socket]) each.close();
  await second.close();
  expect([...first.errors, ...second.errors]).toEqual([]);
});

test("a timed pause still ends after a restart", async () => {
  const first = await startServer({ store: await createSqliteStore(folder) });
  const lab = await createLab(first);
  await command(first, lab, { do: "pause", site: "mumbai", forMs: 1_000 });
  await command(first, lab, { do: "pause", site: "frankfurt" });
  await first.close();

  const second = await startServer({ store: await createSqliteStore(folder) });
  const console = await openConsole(second, lab);
  const paused = () =>
    console.picture?.pods[0]?.faults.sites
      .filter(({ condition }) => condition.paused)
      .map(({ site }) => site);
  await until("only the pause without an end lasts", () => paused()?.join() === "frankfurt");
  console.socket.close();
  await second.close();
});

test("an epoch is not announced until it is durable", async () => {
  const store = await createSqliteStore(joinPath(folder, "slow"));
  let release: () => void = () => {};
  const held = new Promise<void>((resolve) => {
    release = resolve;
  });
  const slow = {
    ...store,
    append: async (...[code, events]: Parameters<typeof store.append>) => {
      if (events.some((event) => event.type === "remembered" && event.memory.view.epoch === 1)) await held;
      await store.append(code, events);
    },
  };
  const server = await startServer({ store: slow });
  const lab = await createLab(server);
  const a = await join(server, lab.code);
  a.keepBeating();
  const watch = await openConsole(server, lab);
  await until("the coordinator has decided", () => watch.picture?.pods[0]?.view.epoch === 1);
  const epochBeforeStore = a.received.view?.epoch ?? 0;
  release();
  await until("now the primary hears of it", () => a.received.view?.epoch === 1);
  expect(epochBeforeStore).toBe(0);
  a.close();
  watch.socket.close();
  await server.close();
});

test("shutdown cancels a trace replay in progress", async () => {
  const store = await createSqliteStore(joinPath(folder, "stopping"));
  let release: () => void = () => {};
  const held = new Promise<void>((resolve) => {
    release = resolve;
  });
  let pages = 0;
  const slow = {
    ...store,
    async readTrace(...place: Parameters<typeof store.readTrace>) {
      pages += 1;
      await held;
      return store.readTrace(...place);
    },
  };
  const first = await startServer({ store: { ...store, close: async () => {} } });
  const lab = await createLab(first);
  const a = await join(first, lab.code);
  a.keepBeating();
  const watch = await openConsole(first, lab);
  await until("the coordinator has decided", () => watch.picture?.pods[0]?.view.epoch === 1);
  a.close();
  watch.socket.close();
  await first.close();
  const second = await startServer({ store: slow });
  const again = await openConsole(second, lab);
  await until("its metrics are restored", () => pages === 1);
  again.socket.close();
  const closing = second.close();
  release();
  await closing;
  expect(second.errors).toEqual([]);
  expect(pages).toBe(1);
});
