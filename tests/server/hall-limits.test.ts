import { expect, onTestFinished, test } from "vitest";
import type { Operation, Outcome } from "../../lib/protocol/operation";
import { sessionOf } from "../../lib/protocol/seat-name";
import { ownLesson } from "../support/lessons";
import { authOf, join } from "./fake-seat";
import { claimSeat, command, connect, counterValue, createLab, startServer, until } from "./harness";

const vote: Operation = { f: "increment", key: "votes", by: 1 };

async function start() {
  const server = await startServer();
  const sockets: { readonly close: () => unknown }[] = [];
  onTestFinished(async () => {
    for (const socket of sockets) socket.close();
    await server.close();
    expect(server.errors).toEqual([]);
  });
  return { server, sockets };
}

test("a throttled write is refused without being traced, and reads are not throttled", async () => {
  const { server, sockets } = await start();
  const lab = await createLab(server, { lesson: ownLesson });
  async function joinStudent() {
    const claim = await claimSeat(server, lab.code);
    const socket = await connect(server, "control", authOf(claim));
    sockets.push(socket);
    const session = sessionOf(claim, claim.incarnation);
    return async (ops: readonly Operation[]) => {
      const sent = ops.map((op, n) => {
        const result = { opId: `${session}:${n + 1}`, isThrottled: false };
        socket.emit("run", { opId: result.opId, session, op }, (outcome: Outcome) => {
          result.isThrottled = outcome.status === "fail" && outcome.error === "THROTTLED";
        });
        return result;
      });
      // Refusals are immediate, so they precede this reply. The other operations wait for a site that never starts.
      await socket.emitWithAck("clock");
      return sent;
    };
  }
  const others = await Promise.all(Array.from({ length: 40 }, joinStudent));
  const frantic = await joinStudent();
  await command(server, lab, { do: "act", id: "one-server" });

  const calm = await Promise.all(others.map((run) => run([vote])));
  const taps = await frantic([...new Array<Operation>(100).fill(vote), { f: "get", key: "votes" }]);
  const read = taps.at(-1);
  expect(calm.flat().filter((each) => each.isThrottled)).toEqual([]);
  expect(taps.some((each) => each.isThrottled)).toBe(true);
  expect(read?.isThrottled).toBe(false);

  const trace = await until("the last operation is traced", async () => {
    const headers = { Authorization: `Bearer ${lab.key}` };
    const text = await (await fetch(`${server.origin}/api/labs/${lab.code}/trace`, { headers })).text();
    return text.includes(`"${read?.opId}"`) && text;
  });
  expect(taps.filter(({ opId }) => trace.includes(`"${opId}"`))).toEqual(
    taps.filter((each) => !each.isThrottled),
  );
});

test("a primary can relay a hall's opening burst of 900 writes to all its replicas", async () => {
  const { server, sockets } = await start();
  const { code } = await createLab(server, { sites: 16 });
  const primary = await join(server, code);
  const replicas = await Promise.all(Array.from({ length: 15 }, () => join(server, code)));
  sockets.push(primary, ...replicas);
  const frames = replicas.map(({ claim: { site, incarnation } }) => ({
    site,
    incarnation,
    bytes: Uint8Array.of(1),
  }));
  for (let n = 0; n < 900; n += 1) primary.relay.emit("frames", frames);

  const dropped = () =>
    counterValue(server, "faultline_messages_dropped_total", { plane: "relay", error: "RATE" });
  await until("all frames have arrived", async () => {
    expect(await dropped()).toBe(0);
    return replicas.every(({ received }) => received.frames.length === 900);
  });
});
