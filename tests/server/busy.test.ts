import { Namespace } from "socket.io";
import { expect, test, vi } from "vitest";
import type { LabCode, PodId } from "../../lib/protocol/ids";
import { seatsRoom } from "../../server/gateway/rooms";
import { authOf, join } from "./fake-seat";
import { connect, createLab, followSnapshots, openConsole, startServer, until } from "./harness";

/** Intervals between consecutive timestamps. */
function intervalsOf(madeAt: readonly number[]): readonly number[] {
  return madeAt.slice(1).map((at, n) => at - (madeAt[n] ?? 0));
}

test("an overloaded server backs off updates to seats but not to consoles", async () => {
  // Run the clock 20% faster than the timers, so that every timer appears late.
  const now = performance.now.bind(performance);
  const since = now();
  const clock = vi.spyOn(performance, "now").mockImplementation(() => since + (now() - since) * 1.2);
  const server = await startServer();
  const lab = await createLab(server);
  const seat = await join(server, lab.code);
  const [onPhone, onConsole]: [number[], number[]] = [[], []];
  // Seat snapshots have no timestamp and arrival times are noisy, so time them when sent.
  const { to } = Namespace.prototype;
  const sending = vi.spyOn(Namespace.prototype, "to").mockImplementation(function (this: Namespace, room) {
    if (room === seatsRoom(lab.code as LabCode, "pod-1" as PodId)) onPhone.push(performance.now());
    return to.call(this, room);
  });
  const phone = await connect(server, "control", authOf(seat.claim));
  const teacher = await openConsole(server, lab);
  followSnapshots(teacher.socket, () => void onConsole.push(performance.now()));
  const report = () => ({
    pod: "pod-1",
    links: [],
    lagOps: null,
    cannotWrite: `Not at ${now()}.`,
    diverged: false,
  });
  const reporting = setInterval(() => phone.emit("report", report()), 20);
  await until("the phone has had several updates", () => onPhone.length > 6);
  clearInterval(reporting);
  // The first two may precede the back-off.
  expect(Math.min(...intervalsOf(onPhone).slice(2))).toBeGreaterThan(790);
  expect(onConsole.length).toBeGreaterThan(onPhone.length + 2);
  for (const each of [seat, phone, teacher.socket]) each.close();
  await server.close();
  clock.mockRestore();
  sending.mockRestore();
  expect(server.errors).toEqual([]);
});
