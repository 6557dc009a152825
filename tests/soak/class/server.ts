import { assert } from "@/lib/kernel/assert";
import type { LabCode } from "@/lib/protocol/ids";
import type { Lesson } from "@/lib/teaching/lesson/schema";
import type { Bots } from "@/server/bots/bots";
import { planLab } from "@/server/catalogue";
import type { LabEventOf } from "@/server/lab/events";
import { type Lab, openLab } from "@/server/lab/lab";
import { createLabLog } from "@/server/lab/log";
import { foldLab } from "@/server/lab/state";
import { createMetrics } from "@/server/metrics";
import { hashSecret } from "@/server/secrets";
import type { LabStore } from "@/server/store/lab-store";
import { createMemoryStore } from "../../server/memory-store";
import type { Ledger } from "./ledger";
import { type Connection, createConnection, createRooms } from "./sockets";
import { createSuspendable, type Dice, epochMs, type Time } from "./time";

/** The production lab in virtual time, in a process that can be killed and over a store that can fail. */
export type Server = {
  readonly store: LabStore;
  /** Null while the server is down. */
  readonly process: () => ServerProcess | null;
  /** Lets this many appends to the lab's log succeed, and then injects the fault. */
  readonly afterAppends: (count: number, fault: ServerFault) => void;
  readonly inject: (fault: ServerFault) => void;
  /** Suspends the process, as closing a laptop does. Resolves when it wakes. */
  readonly sleep: (forMs: number) => Promise<void>;
  /** When the server was last down, or its store last refused a write. */
  readonly lastFaultMs: () => number;
};

/** A store outage of 0 ms refuses only the write under way. */
export type ServerFault = { readonly kind: "store outage" | "crash"; readonly forMs: number };
export type ServerProcess = { readonly lab: Lab; readonly connect: () => Connection };

type LabRequest =
  | { readonly lesson: Lesson }
  | {
      readonly preset: string;
      readonly sites?: number;
      readonly oneCluster?: true;
      readonly latencyMs?: number | undefined;
    };

export const diskFull = Object.assign(new Error("database or disk is full"), { code: "SQLITE_FULL" });
const code = "BCDFGH" as LabCode;
const metrics = { ...createMetrics(), count: () => {} };

export async function startServer(
  request: LabRequest,
  time: Time,
  dice: Dice,
  ledger: Ledger,
  sendToBots: Bots["send"] = () => {},
): Promise<Server> {
  const disk = createMemoryStore();
  let running: ServerProcess | null = null;
  let timers = createSuspendable(time);
  let planned: { count: number; readonly fault: ServerFault } | null = null;
  let refusesUntilMs = -1;
  let lastFaultMs = Number.NEGATIVE_INFINITY;
  const onError = (error: unknown) => void (error === diskFull || ledger.threw(error));

  function inject({ kind, forMs }: ServerFault): void {
    if (running === null) return;
    ledger.tell(`server: ${kind} for ${Math.round(forMs)} ms`);
    lastFaultMs = Math.max(lastFaultMs, time.now() + forMs);
    ledger.serverFaults.push({ kind, fromMs: time.now(), toMs: time.now() + forMs });
    if (kind === "store outage") refusesUntilMs = time.now() + forMs;
    else {
      timers.suspend();
      timers = createSuspendable(time);
      running = null;
      time.after(forMs, () => void boot().catch(ledger.threw));
    }
  }

  async function boot(): Promise<void> {
    const timing = timers;
    const isServerAlive = () => timers === timing;
    async function write(isLog: boolean): Promise<void> {
      await new Promise<void>((resolve) => timing.after(1, resolve));
      if (isLog && planned !== null && planned.count-- === 0) inject(planned.fault);
      if (!isServerAlive()) await new Promise(() => {});
      if (time.now() <= refusesUntilMs) throw diskFull;
    }
    const store: LabStore = {
      ...disk,
      append: (...args) => write(true).then(() => disk.append(...args)),
      appendTrace: (...args) => write(false).then(() => disk.appendTrace(...args)),
      async check() {
        if (time.now() <= refusesUntilMs) throw diskFull;
      },
    };
    refusesUntilMs = -1;
    const rooms = createRooms();
    const lab = await openLab({
      version: "test",
      log: createLabLog(store, foldLab(await store.read(code))),
      store,
      clock: { ...timing, wall: () => epochMs + time.now(), random: dice.unit },
      control: rooms.control,
      onError,
      metrics,
      bots: { send: sendToBots, secret: "", close: async () => {} },
    });
    // Stands in for the teacher's console.
    lab.rest.hold();
    running = { lab, connect: () => createConnection({ timing, rooms, isServerAlive, onError }) };
  }

  await disk.append(code, [creationOf(request)]);
  await boot();
  return {
    store: disk,
    process: () => running,
    afterAppends(count, fault) {
      planned = { count, fault };
    },
    inject,
    async sleep(forMs) {
      timers.suspend();
      await time.sleep(forMs);
      timers.resume();
    },
    lastFaultMs: () => lastFaultMs,
  };
}

function creationOf(request: LabRequest): LabEventOf<"created"> {
  const lesson = "lesson" in request ? request.lesson : null;
  const setup = planLab(request);
  assert(setup.ok, "the lab is valid");
  return {
    type: "created",
    code,
    title: lesson?.name ?? "",
    cluster: setup.value.cluster,
    sites: [...setup.value.sites],
    ...("latencyMs" in request && { latencyMs: request.latencyMs }),
    lesson,
    oneCluster: setup.value.oneCluster,
    keyHash: hashSecret("key"),
    replayTokenHash: hashSecret("token"),
    atMs: epochMs,
    expiry: "fixed",
    expiresAtMs: epochMs + 86_400_000,
  };
}
