import { expect, test, vi } from "vitest";
import { seatSnapshotSchema } from "../../lib/protocol/lab/seat-snapshot";
import type { LabSnapshot } from "../../lib/protocol/lab/snapshot";
import { authOf, join } from "./fake-seat";
import {
  claimSeat,
  command,
  connect,
  createLab,
  followSnapshots,
  openConsole,
  startServer,
  until,
} from "./harness";

test("early and late subscribers converge on the same snapshot", async () => {
  const server = await startServer();
  const lab = await createLab(server, { sites: 3 });
  const seats = [await join(server, lab.code), await join(server, lab.code)];
  for (const seat of seats) seat.keepBeating();
  const early = await openConsole(server, lab);
  const onPhones: (LabSnapshot | null)[] = [null, null];
  const phone = (n: number) =>
    connect(server, "control", authOf(seats[n]?.claim ?? never()), (socket) =>
      followSnapshots(socket, (picture) => {
        onPhones[n] = picture;
      }),
    );
  const first = await phone(0);
  await until("there is a primary", () => early.picture?.pods[0]?.view.primary);
  await command(server, lab, { do: "cut", from: "mumbai", to: "frankfurt" });
  expect((await command(server, lab, { do: "traffic", ratePerSec: 5 })).status).toBe(200);
  const late = await openConsole(server, lab);
  const second = await phone(1);
  const nowOf = (picture: LabSnapshot | null | undefined) => picture?.pods[0]?.nowMs;
  for (const _ of [1, 2, 3]) {
    const since = nowOf(early.picture);
    await until(
      "the next snapshot",
      () => nowOf(early.picture) !== since && nowOf(early.picture) === nowOf(late.picture),
    );
    expect(late.picture).toEqual(early.picture);
  }
  expect(late.picture?.pods[0]?.faults.links).toHaveLength(2);
  await vi.waitFor(() => {
    const forSeats = seatSnapshotSchema.parse(late.picture);
    expect(onPhones).toEqual([forSeats, forSeats]);
  }, 10_000);
  expect(onPhones[0]?.pods[0]).not.toHaveProperty("faults");
  for (const each of [...seats, early.socket, late.socket, first, second]) each.close();
  await server.close();
  expect(server.errors).toEqual([]);
});

function never(): never {
  throw new Error("there are two seats");
}

test("with forty seats, deltas are under a fifth of the full snapshot", async () => {
  const server = await startServer();
  const lab = await createLab(server, { sites: 40 });
  const seats = await Promise.all(Array.from({ length: 40 }, () => join(server, lab.code)));
  for (const seat of seats) seat.keepBeating();
  const sizes: number[] = [];
  const watching = await connect(server, "control", authOf(seats[0]?.claim ?? never()), (socket) =>
    socket.on("snapshot", (changes) => sizes.push(JSON.stringify(changes).length)),
  );
  const report = () => ({
    pod: "pod-1",
    links: [],
    lagOps: null,
    cannotWrite: `Not at ${Date.now()}.`,
    diverged: false,
  });
  const reporting = setInterval(() => watching.emit("report", report()), 100);
  await until("several updates have arrived", () => sizes.length > 4);
  clearInterval(reporting);
  const [whole = 0] = sizes;
  expect(Math.max(...sizes.slice(3))).toBeLessThan(whole / 5);
  for (const each of [...seats, watching]) each.close();
  await server.close();
});

test("seats get no updates for routine writes, and only deltas for other changes", async () => {
  const server = await startServer();
  const lab = await createLab(server, { sites: 4 });
  await command(server, lab, { do: "addBots", count: 3 });
  const updates: unknown[] = [];
  const phone = await connect(server, "control", authOf(await claimSeat(server, lab.code)), (socket) =>
    socket.on("snapshot", (changes) => updates.push(changes)),
  );
  const teacher = await openConsole(server, lab);
  const saved = () => teacher.picture?.pods[0]?.figures.writesOk ?? 0;
  // Writes that queue up while the bots start would be acknowledged in one burst, between two updates.
  await until("the bots accept writes", () => {
    const bots = teacher.picture?.pods[0]?.sites.slice(0, 3);
    return bots?.every(({ via, cannotWrite }) => via !== null && cannotWrite === null);
  });
  await command(server, lab, { do: "traffic", ratePerSec: 20 });
  let last = { pictures: 0, saved: 0 };
  await until("writes continue without a snapshot", () => {
    if (updates.length > last.pictures) last = { pictures: updates.length, saved: saved() };
    return saved() > last.saved + 25;
  });
  await command(server, lab, { do: "freeze" });
  await expect.poll(() => updates).toContainEqual({ frozen: [true] });
  for (const each of [phone, teacher.socket]) each.close();
  await server.close();
});
