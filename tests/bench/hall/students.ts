import { get } from "node:http";
import { setTimeout as pause } from "node:timers/promises";
import { limits } from "../../../lib/protocol/limits";
import { createSeat } from "../../../lib/tab/seat/seat";
import type { Seat, SeatView } from "../../../lib/tab/view-model";
import { createTurns, type Turns } from "../../../lib/teaching/lesson/pace";
import { installBrowserGlobals } from "./browser-globals";
import { heldBack, type Tap, tapOf } from "./ledger";

// The load generator: a process that runs the product's session code once per student, without React.

const [, , origin = "", code = ""] = process.argv;
installBrowserGlobals(origin);

const vote = { f: "increment", key: "votes", by: 1 } as const;

type Student = {
  readonly seat: Seat;
  turns: Turns | null;
  readonly taps: Promise<Tap>[];
  timer?: NodeJS.Timeout;
};
const students: Student[] = [];
/** Keeps a seat below the server's limits on messages and trace events. */
const minVoteGapMs = 40;

function whenView({ store }: Seat, holds: (view: SeatView) => boolean): Promise<void> {
  return new Promise((resolve) => {
    const unsubscribe = store.subscribe(() => {
      if (!holds(store.get())) return;
      unsubscribe();
      resolve();
    });
  });
}

/** Downloads a file compressed, as a phone on plain http would, and discards it. Returns a problem or null. */
function download(url: string): Promise<string | null> {
  return new Promise((resolve) => {
    get(url, { headers: { "accept-encoding": "gzip, deflate" } }, (response) => {
      const { statusCode } = response;
      response
        .resume()
        .on("close", () => resolve(response.complete && statusCode === 200 ? null : `${url}: ${statusCode}`));
    }).on("error", ({ message }) => resolve(`${url}: ${message}`));
  });
}

/** A claim that has to be retried counts as refused. */
async function joinOne(files: readonly string[]) {
  const since = performance.now();
  let refusal = (await Promise.all(files.map(download))).find((problem) => problem !== null) ?? null;
  const seat = createSeat({ code, preference: {} });
  await whenView(seat, (view) => {
    if (view.phase === "refused") refusal = view.error.message;
    if (view.phase === "joining") refusal ??= view.retryingAfter?.message ?? null;
    return view.phase === "refused" || (view.phase === "running" && view.server === "connected");
  });
  if (seat.store.get().phase === "running") students.push({ seat, turns: null, taps: [] });
  return { tookMs: performance.now() - since, refusal };
}

/** Paced as in the page's `useTurns`. */
function tap({ seat, turns, taps }: Student): void {
  const atMs = Date.now();
  const view = seat.store.get();
  const pace = view.phase === "running" && {
    turnMs: view.snapshot?.lesson?.act?.turnMs,
    isCutOff: view.offline !== null,
  };
  taps.push(
    turns === null || (pace && turns.take(atMs, pace))
      ? seat.run(vote).then((outcome) => tapOf(atMs, outcome))
      : Promise.resolve({ atMs, answer: heldBack, epoch: 0, total: 0 }),
  );
}

/** Votes in a closed loop, with as many students as the server lets write without a limit. */
async function castVotes(count: number): Promise<number> {
  let saved = 0;
  await Promise.all(
    students.slice(-limits.sitesPerPod).map(async ({ seat }) => {
      while (saved < count) {
        const [{ status }] = await Promise.all([seat.run(vote), pause(minVoteGapMs)]);
        if (status === "ok") saved += 1;
      }
    }),
  );
  return saved;
}

const commands = {
  join: (count: number, withinMs: number, files: readonly string[]) =>
    Promise.all(
      Array.from({ length: count }, (_, i) => pause((i * withinMs) / count).then(() => joinOne(files))),
    ),
  predict: () => Promise.all(students.map(({ seat }, i) => seat.answer(i % 3 === 0 ? 1 : 0))),
  /** Open loop: a student taps again whether or not the last vote was answered. */
  startVoting(everyMs: number, isPaced = true): void {
    for (const student of students) {
      student.turns = isPaced ? createTurns(Date.now(), Math.random()) : null;
      student.timer = setTimeout(() => {
        student.timer = setInterval(tap, everyMs, student);
        tap(student);
      }, Math.random() * everyMs);
    }
  },
  castVotes,
  stopVoting(): void {
    for (const { timer } of students) clearTimeout(timer);
  },
  /** Each student's taps since the last call, once all have been answered. */
  takeTaps: () => Promise.all(students.map(({ taps }) => Promise.all(taps.splice(0)))),
  receipts: () =>
    students
      .map(({ seat }) => seat.store.get())
      .map((view) => (view.phase === "running" ? view.lostCount : 0)),
  /** The wall-clock time at which the last student's view leaves this step, given as "ACT STEP". */
  async whenStepEnds(step: string): Promise<number> {
    const hasEnded = (view: SeatView) =>
      view.phase === "running" && `${view.act?.id} ${view.act?.step}` !== step;
    await Promise.all(students.map(({ seat }) => whenView(seat, hasEnded)));
    return Date.now();
  },
  cpuSeconds(): number {
    const { user, system } = process.cpuUsage();
    return (user + system) / 1e6;
  },
};
export type StudentCommands = typeof commands;

process.on(
  "message",
  async ({ id, name, args }: { id: number; name: keyof StudentCommands; args: unknown[] }) => {
    process.send?.({ id, value: await Reflect.apply(commands[name], null, args) });
  },
);
process.on("disconnect", () => process.exit());
