import { assert, must } from "../../../lib/kernel/assert";
import { createSeat } from "../../../lib/tab/seat/seat";
import type { RunningSeat, Seat } from "../../../lib/tab/view-model";
import type { Lesson } from "../../../lib/teaching/lesson/schema";
import { exclusiveItemIn } from "../../../lib/teaching/lesson/task-actions";
import { command, createLab, type TestServer, until } from "../../server/harness";
import { createTaskPage } from "../../soak/class/task-page";
import { createSuspendable, type Time } from "../../soak/class/time";

/** Every student taps twice a second, whether or not it is their turn. */
const tapEveryMs = 500;
const redrawEveryMs = 250;
const joinEveryMs = 8;

export type Classroom = Awaited<ReturnType<typeof openClassroom>>;

/** Seats a class of the product's own sessions in a new lab. */
export async function openClassroom(server: TestServer, time: Time, lesson: Lesson, students: number) {
  const created = await createLab(server, { lesson });
  const lab = must(
    server.labs.all().find(({ code }) => code === created.code),
    "the new lab",
  );
  const seats: Seat[] = [];
  while (seats.length < students) {
    seats.push(createSeat({ code: created.code, preference: {} }));
    await time.sleep(joinEveryMs);
  }
  await until("the class has joined", () => lab.snapshot().students?.here === students);

  async function press(button: object): Promise<void> {
    const { status, body } = await command(server, created, button);
    assert(status === 200, `${JSON.stringify(button)} was refused: ${JSON.stringify(body)}`);
  }

  return {
    press,
    snapshot: lab.snapshot,
    /** Opens the act's task, and pauses the lesson before its first fault. */
    async startAct(id: string): Promise<void> {
      await press({ do: "act", id, step: "break" });
      await press({ do: "stop" });
      await until(`${id} has formed`, () => lab.snapshot().lesson?.act?.isForming === false);
    },
    /** Returns a function that stops the class, and says how many writes it has had acknowledged. */
    startTapping(): () => number {
      const timing = createSuspendable(time);
      const { task: shared, turnMs = tapEveryMs } = must(lab.snapshot().lesson?.act, "an act");
      // The page spreads only the first votes over a turn. Students take their own time over other tasks.
      const spreadMs = shared.do === "vote" ? tapEveryMs : turnMs;
      let saved = 0;
      for (const seat of seats) {
        const view = viewerOf(seat, time);
        const tap = createTaskPage({
          seatName: must(view(), "a seated student").seatName,
          isWatched: true,
          timing,
          view,
          async run(op) {
            const { status } = await seat.run(op);
            if (status === "ok" && op.f !== "get") saved += 1;
          },
        });
        timing.after(Math.random() * spreadMs, function again() {
          timing.after(tapEveryMs, again);
          const { act, podSnapshot, site } = must(view(), "a seated student");
          if (act !== null) tap(act.task, Math.random, exclusiveItemIn(podSnapshot, site));
        });
      }
      return () => {
        timing.suspend();
        return saved;
      };
    },
    async close(): Promise<void> {
      for (const seat of seats) seat.close();
      await server.labs.drop(lab.code);
    },
  };
}

/** Building a view for every look at the page would take most of the run's time. A real page lags as much. */
function viewerOf(seat: Seat, time: Time): () => RunningSeat | null {
  let shown = { view: withoutVotingWindow(seat), atMs: time.now() };
  return () => {
    if (time.now() - shown.atMs >= redrawEveryMs)
      shown = { view: withoutVotingWindow(seat), atMs: time.now() };
    return shown.view;
  };
}

/** Some acts open their task only during the partition. Voting before it is their worst case: every site hears it. */
function withoutVotingWindow({ store }: Seat): RunningSeat | null {
  const view = store.get();
  return view.phase === "running" ? { ...view, act: view.act && { ...view.act, voting: undefined } } : null;
}
