import { fork } from "node:child_process";
import { must } from "../../../lib/kernel/assert";
import type { TraceEvent } from "../../../lib/protocol/trace";
import { command, createLab, type LabServer, startLabServer } from "../../e2e/lab-server";
import { openConsole, until } from "../../server/harness";
import { hallLesson } from "./lesson";
import type { Programs } from "./programs";
import type { StudentCommands } from "./students";

/** One lesson, with its teacher and a load generator for its students. */
export type Room = Awaited<ReturnType<typeof openRoom>>;

/** Runs `work` against a fresh server, then stops the server and every room that was opened on it. */
export async function withServer<T>(
  programs: Programs,
  work: (open: (lesson?: string) => Promise<Room>) => Promise<T>,
): Promise<T> {
  // As in `npm start`.
  const NODE_OPTIONS = `${process.env.NODE_OPTIONS ?? ""} --max-semi-space-size=64`;
  const server = await startLabServer(
    { HOST: "127.0.0.1", LOG_LEVEL: "warn", NODE_OPTIONS },
    programs.server,
  );
  const rooms: Room[] = [];
  try {
    return await work(async (lesson) => {
      const room = await openRoom(server, programs.students, lesson);
      rooms.push(room);
      return room;
    });
  } finally {
    for (const room of rooms) room.close();
    await server.close();
  }
}

async function openRoom(server: LabServer, program: string, lesson: string | undefined) {
  const lab = await createLab(server, { lesson: lesson ?? hallLesson });
  const teacher = await openConsole(server, lab);
  const { students, stop } = startStudents(program, [server.origin, lab.code]);
  const snapshot = () => must(teacher.picture, "the lab's snapshot");
  const crashed = new Set<string>();
  const falseDeaths: string[] = [];
  teacher.socket.on("timeline", ({ pod, events }: { pod: string; events: readonly TraceEvent[] }) => {
    for (const event of events.filter(({ site }) => site === "coordinator")) {
      if (event.kind === "fault" && event.verb === "crash")
        crashed.add(`${pod} ${(event.fields as { site: string }).site}`);
      if (event.kind === "detect" && event.state === "dead" && !crashed.has(`${pod} ${event.target}`))
        falseDeaths.push(
          `${event.target} declared dead at ${Math.round(event.atMs / 1000)} s in ${pod}: ${event.evidence}`,
        );
    }
  });

  const whenFormed = (id: string) =>
    until(`the act ${id} is ready`, () => {
      const {
        lesson,
        pods: [pod],
      } = snapshot();
      if (lesson?.act?.id !== id || lesson.act.isForming) return false;
      return (
        pod?.sites.every(({ status }) => status === "alive") &&
        pod.links.every(({ status }) => status === "up")
      );
    });

  return {
    server,
    lab,
    students,
    snapshot,
    /** The coordinator's verdicts on sites that the lesson had not crashed. */
    falseDeaths,
    whenFormed,
    /** Seats students quickly, without downloading pages. */
    async seat(count: number): Promise<void> {
      const refused = (await students("join", count, count * 8, [])).find(({ refusal }) => refusal !== null);
      if (refused !== undefined) throw new Error(`A student was refused: ${refused.refusal}`);
    },
    /** The act stays in its first step, where students can vote and no fault is injected. */
    async startAct(id: string): Promise<void> {
      await command(server, lab, { do: "act", id });
      await whenFormed(id);
    },
    close(): void {
      teacher.socket.close();
      stop();
    },
  };
}

const commandTimeoutMs = 120_000;

function startStudents(program: string, args: readonly string[]) {
  const child = fork(program, args);
  const pending = new Map<number, (value: never) => void>();
  let lastId = 0;
  child.on("message", ({ id, value }: { id: number; value: never }) => {
    pending.get(id)?.(value);
    pending.delete(id);
  });

  function students<Name extends keyof StudentCommands>(
    name: Name,
    ...args: Parameters<StudentCommands[Name]>
  ) {
    return new Promise<Awaited<ReturnType<StudentCommands[Name]>>>((resolve, reject) => {
      lastId += 1;
      pending.set(lastId, resolve);
      setTimeout(reject, commandTimeoutMs, new Error(`The students did not finish ${name}.`)).unref();
      child.send({ id: lastId, name, args }, (error) => error && reject(error));
    });
  }
  return { students, stop: () => child.kill() };
}

/** Cumulative figures of the server process, all threads included, and of the room's load generator. */
export async function readUsage({ server, students }: Room) {
  const text = await (await fetch(`${server.origin}/metrics`)).text();
  const read = (name: string) => Number(new RegExp(`^${name} (\\S+)`, "m").exec(text)?.[1] ?? 0);
  return {
    atMs: Date.now(),
    cpuSeconds: read("process_cpu_seconds_total"),
    residentMb: read("process_resident_memory_bytes") / 1e6,
    relayFrames: read("faultline_relay_frames_total"),
    traceEvents: read("faultline_trace_events_total"),
    generatorSeconds: await students("cpuSeconds"),
  };
}
type Usage = Awaited<ReturnType<typeof readUsage>>;

/** In slow motion, this is the load that real time would need. */
export function describeLoad(from: Usage, to: Usage): string {
  const percent = (field: keyof Usage) =>
    Math.round((1e5 * (to[field] - from[field])) / (to.atMs - from.atMs));
  return `server at ${percent("cpuSeconds")}% of a core, load generator at ${percent("generatorSeconds")}%`;
}
