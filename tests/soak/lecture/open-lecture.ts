import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { assert, must } from "../../../lib/kernel/assert";
import { jsonBytes } from "../../../lib/kernel/json";
import type { LabSnapshot } from "../../../lib/protocol/lab/snapshot";
import { countEvents, type LabStore } from "../../../server/store/lab-store";
import {
  command,
  connect,
  createLab,
  followSnapshots,
  openConsole,
  startServer,
  type TestServer,
  until,
} from "../../server/harness";
import { createMemoryStore } from "../../server/memory-store";
import type { Time } from "../class/time";

export type Lecture = Awaited<ReturnType<typeof openLecture>>;
export type Sample = ReturnType<Lecture["measure"]>;

const bots = 20;

/** It must listen before virtual time runs, since that never yields to the event loop. */
export function startLectureServer(): Promise<TestServer> {
  // A real store keeps the lab's log and trace on disk, and nothing here reads them back.
  let events = 0;
  const store: LabStore = {
    ...createMemoryStore(),
    append: async () => {},
    async appendTrace(_lab, _pod, chunks) {
      events += countEvents(chunks);
    },
    // The server writes a checkpoint on every flush for as long as the trace seems to be over its limit.
    async trimTrace(_lab, _pod, keep) {
      const dropped = Math.max(0, events - keep);
      events -= dropped;
      return dropped;
    },
  };
  return startServer({ config: { openCreate: true }, store });
}

/** Opens a lab with one Yjs cluster of voting bots, a console and a projector. */
export async function openLecture(server: TestServer, time: Time) {
  const lab = await createLab(server, { oneCluster: true, preset: "yjs" });
  const teacher = await openConsole(server, lab);
  let projected: LabSnapshot | null = null;
  await connect(server, "control", { as: "screen", code: lab.code }, (socket) =>
    followSnapshots(socket, (snapshot) => {
      projected = snapshot;
    }),
  );
  const pod = () => must(teacher.picture?.pods[0], "the cluster");

  async function press(button: object): Promise<void> {
    const { status, body } = await command(server, lab, button);
    assert(status === 200, `${JSON.stringify(button)} was refused: ${JSON.stringify(body)}`);
  }

  await press({ do: "addBots", count: bots, vote: true });
  await until("the bots have joined", () => teacher.picture?.pods[0]?.view.members.length === bots);

  /** Injects a fault for the first half of `ms`, and repairs it for the second. */
  async function experiment(fault: object, ms: number): Promise<void> {
    await Promise.all([press(fault), time.sleep(ms / 2)]);
    await Promise.all([press({ do: "repair" }), time.sleep(ms / 2)]);
  }

  return {
    configure: (preset: string) => press({ do: "configure", cluster: { preset } }),
    split: (ms: number) => experiment({ do: "partition", groups: [pod().view.members.slice(bots / 2)] }, ms),
    crashPrimary: (ms: number) =>
      experiment({ do: "crash", site: must(pod().view.primary, "a primary") }, ms),
    measure() {
      assert(server.errors.length === 0, `the server failed: ${server.errors.join("\n")}`);
      return {
        heapMb: Math.round(retainedBytes() / 1e6),
        projectorKb: Math.round(jsonBytes(projected) / 100) / 10,
        consoleKb: Math.round(jsonBytes(teacher.picture) / 100) / 10,
        writes: pod().figures.writesOk,
        experiments: teacher.picture?.experimentList?.at(-1)?.id ?? 0,
      };
    },
  };
}

function retainedBytes(): number {
  setFlagsFromString("--expose-gc");
  const collect: () => void = runInNewContext("gc");
  // The second collection frees what the first one finalised.
  collect();
  collect();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}
