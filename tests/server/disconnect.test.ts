import { expect, onTestFinished, test, vi } from "vitest";
import { must } from "../../lib/kernel/assert";
import { origin } from "../../lib/protocol/position";
import { join } from "./fake-seat";
import { createLab, startServer, until } from "./harness";

test("a lease release sent right before disconnect() reaches the coordinator", async () => {
  const server = await startServer();
  const seat = await join(server, (await createLab(server)).code);
  onTestFinished(async () => {
    seat.close();
    await server.close();
  });
  const pod = must(server.labs.all()[0]?.pods()[0], "the lab has a pod");
  const receive = vi.spyOn(pod.coordinator, "receive");
  const { site, incarnation } = seat.claim;
  const release = { type: "release", incarnation, epoch: 1, position: origin };
  // Client and server share a thread, so both packets arrive in one read.
  seat.coordination.emit("message", release).disconnect();
  await until("the server sees the disconnect", () => pod.attendance.crashed().has(site));
  expect(receive).toHaveBeenCalledWith(site, release);
});
