import type { TestContext } from "vitest";
import { openMergeCalls } from "@/lib/cluster/quickjs/for-rules";
import { must } from "@/lib/kernel/assert";
import type { Command } from "@/lib/protocol/lab/command";
import { createBot } from "@/server/bots/bot";
import { createBotTime, sharedMs } from "@/server/bots/bot-clock";
import { createBotHub } from "@/server/bots/bot-host";
import { claimSeat, command, createLab, openConsole, startServer, until } from "./harness";
import { createMemoryStore } from "./memory-store";

/** A real server and its console, with students whose sites run in this thread and so outlive a restart. */
export async function socketClass(
  request: object,
  students: number,
  { expect, onTestFinished }: TestContext,
) {
  const store = createMemoryStore();
  let server = await startServer({ store });
  const lab = await createLab(server, request);
  const teacher = await openConsole(server, lab);
  const sites: ReturnType<typeof createBot>[] = [];
  onTestFinished(async () => {
    for (const site of sites) site.leave();
    teacher.socket.close();
    await server.close();
    expect(server.errors).toEqual([]);
  });
  const snapshot = () => must(server.labs.all()[0], "the lab").snapshot();
  const pod = () => must(snapshot().pods[0], "the pod");
  const send = async (verb: Command) => (await command(server, lab, verb)).body;
  const isEverybodyHere = () =>
    server.labs.all().length > 0 && snapshot().cities.every(({ isHere }) => isHere);

  async function join() {
    const claim = await claimSeat(server, lab.code);
    const time = createBotTime({ wallMs: Date.now(), atMs: sharedMs() });
    const onError = (error: unknown) => void server.errors.push(error);
    sites.push(
      createBot({ claim, hasLostDisk: false, origin: server.origin, time, hub: createBotHub(), onError }),
    );
    await until("the student is here", isEverybodyHere);
    return claim;
  }

  await openMergeCalls();
  for (let n = 0; n < students; n += 1) await join();
  return {
    lab,
    server: () => server,
    snapshot,
    pod,
    join,
    send,
    run: async (verb: Command) => expect(await send(verb)).toMatchObject({ ok: true }),
    healthy: () => until("the cluster is healthy", () => snapshot().pods[0]?.situation.is === "healthy"),
    async get(path: string, secret = lab.key) {
      const headers = { Authorization: `Bearer ${secret}` };
      return (await fetch(`${server.origin}/api/labs/${lab.code}${path}`, { headers })).json();
    },
    async restart() {
      await server.close();
      server = await startServer({ store, config: { port: server.port } });
      await until("the class is back", isEverybodyHere);
    },
  };
}
export type SocketClass = Awaited<ReturnType<typeof socketClass>>;
