import { must } from "@/lib/kernel/assert";
import { type ActResult, actSteps } from "@/lib/protocol/lab/lesson";
import { hasPassed } from "@/lib/teaching/lesson/choice";
import type { Button, Room } from "./room";
import type { ServerFault } from "./server";
import { isVoting } from "./student";
import type { Dice } from "./time";
import { recoverIfOffered } from "./turnover";

/** How a run of an act with a question or a choice ended. */
export type Verdict = {
  readonly act: string;
  /** Why no answer was marked, or null if one was. */
  readonly inconclusive: string | null;
  /** The teacher pressed a stray button during the run. */
  readonly hasSlip: boolean;
  readonly isRerun: boolean;
};

export type Troubles = {
  readonly hasServerFaults?: boolean;
  /** Students lose their storage, are replaced or leave. An act that loses a disk is then healed and judged. */
  readonly hasTurnover?: boolean;
};

/** The chance of a stray button in each step of an act. */
const slipChance = 0.06;
/** The chance of going back from a prediction to show the last result again. */
const reviewChance = 0.08;
/** The chance of a bare `next`, as a script sends it, in place of the console's button. */
const bareNextChance = 0.15;
const discussChance = { suggested: 0.5, possible: 0.1 };
const overruleChance = 0.2;
const maxAttempts = 3;
/** With server faults on: the chance of one during each command, and again in the half minute after it. */
const serverFaultChance = 0.15;
/** How long the teacher waits for sleepers before overriding the wait with Next. */
const patienceMs = 60_000;
const maxReruns = 2;
const maxActMs = 400_000;
const maxStepsPerAct = 40;

/** Leads the class to the end of its lesson, and runs inconclusive acts again. */
export async function teach(
  room: Room,
  dice: Dice,
  { hasServerFaults = false, hasTurnover = false }: Troubles,
): Promise<readonly Verdict[]> {
  const { time, lesson, ledger, server } = room;
  const verdicts: Verdict[] = [];
  const judged = new Set<string | undefined>();
  let hasSlip = false;

  async function press(button: Button): Promise<void> {
    if (hasServerFaults && dice.chance(serverFaultChance)) server.afterAppends(dice.below(4), anyFault(dice));
    if (hasServerFaults && dice.chance(serverFaultChance))
      time.after(dice.seconds(0, 30), () => server.inject(anyFault(dice)));
    await room.press(button);
  }

  async function watch(id: string): Promise<void> {
    const isOver = () => !isVoting(room.act());
    const isBlocked = () => room.act()?.blockedBy !== undefined;
    if (!(await room.until(() => isOver() || isBlocked(), maxActMs))) {
      ledger.broke("continues", `${id} hangs without saying what blocks it`);
      await press({ do: "skip" });
    } else if (!(await room.until(() => !isBlocked(), patienceMs))) {
      if (!(await recoverIfOffered(room))) await press({ do: "next" });
    }
  }

  async function explain(index: number): Promise<void> {
    const act = must(lesson.acts[index], "an act of this lesson");
    const pod = room.snapshot().pods[0]?.id;
    const isNew = (act.predict ?? act.choice) !== undefined && !room.act()?.isReview && !judged.has(pod);
    judged.add(pod);
    if (isNew && !(await room.until(() => room.result() !== null, 60_000)) && !hasSlip)
      ledger.broke("continues", `${act.id} shows no result`);
    await time.sleep(dice.seconds(5, 20));
    if (isNew && pod !== undefined && ledger.of(pod).disks.lost.size > 0 && hasTurnover) await room.heal();
    const result = room.result();
    if (isNew && result !== null) {
      const failures = verdicts.filter((each) => each.act === act.id && each.inconclusive !== null).length;
      const inconclusive = whyUnmarked(result);
      verdicts.push({ act: act.id, inconclusive, hasSlip, isRerun: failures > 0 });
      if (inconclusive !== null && failures < maxReruns)
        return press({ do: "act", id: act.id, step: "predict" });
    }
    const { forward, moveOn } = room.snapshot().teacher ?? {};
    const attempts = verdicts.filter((each) => each.act === act.id).length;
    await goOn(moveOn !== undefined && attempts >= maxAttempts ? moveOn.command : forward);
  }

  async function goOn(offered: Button | undefined): Promise<void> {
    await press(offered === undefined || dice.chance(bareNextChance) ? { do: "next" } : offered);
  }

  async function ask(): Promise<void> {
    await time.sleep(dice.seconds(10, 35));
    const { lesson: shown, teacher } = room.snapshot();
    const hasEarlierResult = shown?.acts[(room.act()?.index ?? 0) - 1]?.result != null;
    if (hasEarlierResult && dice.chance(reviewChance)) return press({ do: "back" });
    if (teacher?.discussion && dice.chance(discussChance[teacher.discussion]))
      return press({ do: "discuss" });
    if (teacher?.picks && dice.chance(overruleChance))
      return press({ do: "closeChoice", option: dice.below(teacher.picks.counts.length) });
    await goOn(teacher?.forward);
  }

  for (let steps = 0; steps < maxStepsPerAct * lesson.acts.length; steps += 1) {
    const act = room.act();
    if (act?.step === "predict") hasSlip = false;
    if (dice.chance(slipChance)) {
      await time.sleep(dice.seconds(0, 20));
      hasSlip = true;
      await press(anyButton(room, dice));
    } else if (room.snapshot().teacher?.isStopped) {
      await time.sleep(dice.seconds(2, 30));
      await press({ do: "go" });
    } else if (act === null && room.snapshot().lesson?.isOver) {
      await room.until(() => room.phones.every((phone) => phone.isSettled()), 200_000);
      return verdicts;
    } else if (act === null || act.step === "predict") await ask();
    else if (act.step === "explain") await explain(act.index);
    else await watch(act.id);
  }
  ledger.broke("continues", "the lesson never ends");
  return verdicts;
}

function whyUnmarked({ verdict: { truth, requirements, inconclusive } }: ActResult): string | null {
  const outcome = requirements === null ? truth : hasPassed(requirements);
  return outcome === null ? (inconclusive ?? "unexplained") : null;
}

function anyButton({ lesson: { acts } }: Room, dice: Dice): Button {
  const oneOf = <T>(choices: readonly T[]) => must(choices[dice.below(choices.length)], "a choice");
  const verb = oneOf([
    "next",
    "next",
    "back",
    "back",
    "skip",
    "stop",
    "repair",
    "takeaway",
    "act",
    "discuss",
    "check",
    "closeChoice",
  ] as const);
  if (verb === "act") return { do: verb, id: oneOf(acts).id, step: oneOf(actSteps) };
  return verb === "takeaway" ? { do: verb, show: dice.chance(0.5) } : { do: verb };
}

function anyFault(dice: Dice): ServerFault {
  if (dice.chance(0.4)) return { kind: "crash", forMs: dice.seconds(1, 8) };
  return { kind: "store outage", forMs: dice.chance(0.5) ? 0 : dice.seconds(0, 5) };
}
