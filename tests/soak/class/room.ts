import { every } from "@/lib/cluster/net/timing";
import { assert, must } from "@/lib/kernel/assert";
import type { SiteId } from "@/lib/protocol/ids";
import type { ActStep } from "@/lib/protocol/lab/lesson";
import { seatSnapshotOf } from "@/lib/protocol/lab/seat-snapshot";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import type { StepCommand } from "@/lib/protocol/lab/teacher";
import type { VerbOf } from "@/lib/protocol/verb";
import type { Lesson } from "@/lib/teaching/lesson/schema";
import { classReportOf } from "@/server/lab/class/report";
import { runCommand } from "@/server/lab/commands";
import { createAnnouncements } from "./announcements";
import { checkHealing } from "./healing";
import { checkSites, createAuditor } from "./invariants";
import { createLedger, type Ledger } from "./ledger";
import { createMesh } from "./mesh";
import { checkPages } from "./pages";
import { createPhone, type Phone } from "./phone";
import { checkCounts, checkSecrecy, checkWinner, createAttemptAuditor } from "./polls";
import { observe, type SeenRun } from "./runs";
import { type Seating, takeSides } from "./seating";
import { diskFull, startServer } from "./server";
import { createStudent, glanceMs, type Habits, isVoting } from "./student";
import type { Surroundings } from "./tab";
import { createDice, createTime } from "./time";

export type RoomOptions = {
  readonly lesson: Lesson;
  readonly seed: number;
  readonly students: number;
  readonly habits: Habits;
  /** The cities that the first students ask for. */
  readonly cities?: readonly SiteId[] | undefined;
  readonly seating?: Seating | undefined;
  readonly isWatched?: Surroundings["isWatched"];
  readonly onStory?: ((line: string) => void) | undefined;
};

export type Button =
  | {
      readonly do:
        | "next"
        | "back"
        | "skip"
        | "stop"
        | "go"
        | "repair"
        | "freeze"
        | "unfreeze"
        | "discuss"
        | "check"
        | "closeChoice";
    }
  | StepCommand
  | { readonly do: "includeOptional"; readonly include: boolean }
  | { readonly do: "closeChoice"; readonly option: number }
  | VerbOf<"cut" | "link">
  | { readonly do: "takeaway"; readonly show: boolean }
  | { readonly do: "approveText"; readonly ids: string[] }
  | { readonly do: "removeText"; readonly id: string }
  | { readonly do: "act"; readonly id: string; readonly step: ActStep };

/** A seated class, whose invariants are checked as time passes and after each button. */
export type Room = ReturnType<typeof createRoom>;

/** Outside the voting, little changes without the teacher. */
const idleLookEveryMs = 2500;
const auditEveryMs = 5000;
const commandTimeoutMs = 20_000;
/** The whole class taps at most this often a second, since every write costs CPU at every site. */
const maxClassTapsPerSec = 3;
const maxWatchedTapsPerSec = 15;

/** These buttons are refused at the wrong moment, unless the console itself offered them. */
const situational: readonly Button["do"][] = ["takeaway", "repair", "discuss", "check", "closeChoice"];

/** `playRoom` for a test: rethrows the first error, such as a failed assertion, and fails if an invariant broke. */
export async function inRoom(options: RoomOptions, teach: (room: Room) => Promise<void>): Promise<void> {
  const { errors, violations } = await playRoom(options, teach);
  if (errors.length > 0) throw errors[0];
  assert(violations.size === 0, [...violations].join("\n"));
}

/** Seats a class, lets `teach` lead it, and returns the errors thrown and the invariants broken. */
export async function playRoom(
  options: RoomOptions,
  teach: (room: Room) => Promise<void>,
): Promise<Pick<Ledger, "errors" | "violations">> {
  const { lesson, seed, isWatched = false } = options;
  const time = createTime(isWatched ? 1 : undefined);
  const ledger = createLedger(time, options.onStory);
  async function play(): Promise<void> {
    const server = await startServer({ lesson }, time, createDice(seed, "server"), ledger);
    const around = { time, server, ledger, isWatched, mesh: createMesh(time, seed) };
    const phones: Phone[] = [];
    while (phones.length < options.students)
      phones.push(await seat(around, false, options.cities?.[phones.length]));
    const room = createRoom(options, around, phones);
    await time.sleep(5000);
    await takeSides(phones, options.seating ?? "none");
    await teach(room);
    room.audit();
    room.checkAnnouncements();
  }
  await time.run(play()).catch(ledger.threw);
  return ledger;
}

export async function seat(around: Surroundings, isBot: boolean, site?: SiteId): Promise<Phone> {
  const claim = await around.server.process()?.lab.seating.claim({ site }, isBot);
  assert(claim?.ok === true, "the class has room");
  // A bot has no page to follow.
  return createPhone({ ...around, isWatched: around.isWatched && !isBot }, claim.value);
}

function createRoom({ lesson, seed, habits }: RoomOptions, around: Surroundings, phones: Phone[]) {
  const { time, server, ledger } = around;
  const runs: SeenRun[] = [];
  const auditor = createAuditor({ ledger, phones, runs });
  const checkAttempts = createAttemptAuditor();
  const announcements = createAnnouncements();
  const tapsPerSec = Math.min(
    1,
    (around.isWatched ? maxWatchedTapsPerSec : maxClassTapsPerSec) / phones.length,
  );
  const studentWith = (phone: Phone) =>
    createStudent({
      phone,
      ledger,
      time,
      habits,
      tapsPerSec,
      dice: createDice(seed, phone.name),
      primaryFaultIn: (id) => primaryFaultIn(lesson, id),
    });
  const students = phones.map(studentWith);
  const lab = () => must(server.process(), "the server is running").lab;
  const report = () => must(classReportOf(lab().state()), "the lab has a lesson");
  let snapshot = lab().snapshot();
  let caption = "";
  let isPressing = false;
  let isHealing = false;

  function look(): void {
    if (server.process() === null) return;
    const before = { place: placeOf(snapshot), caption };
    snapshot = lab().snapshot();
    caption = captionOf(snapshot);
    if (caption !== before.caption) ledger.tell(`projector: ${caption}`);
    if (!isPressing && placeOf(snapshot) !== before.place)
      ledger.broke(
        "continues",
        `the class moved from ${before.place} to ${placeOf(snapshot)} without the teacher`,
      );
    // While a command is under way, the snapshot may pair one act with the pod of another.
    if (!isPressing) observe(runs, lesson, snapshot, time.now());
  }

  async function addBot(): Promise<void> {
    const phone = await seat(around, true);
    phones.push(phone);
    const glance = studentWith(phone);
    students.push((projector) => {
      // The server sends a bot no snapshots, and a bot votes in no poll.
      phone.tab()?.setSnapshot(seatSnapshotOf(projector));
      if (projector.lesson?.act?.step !== "predict" && !projector.lesson?.act?.poll) glance(projector);
    });
  }

  function admit(phone: Phone): void {
    phones.push(phone);
    students.push(studentWith(phone));
  }

  /** The students leave their phones alone meanwhile. */
  async function heal(): Promise<void> {
    isHealing = true;
    await checkHealing({ ...around, phones, admit });
    isHealing = false;
  }

  function audit(): void {
    if (server.process() !== null && !isPressing) auditor(report(), time.now());
  }

  function checkAnnouncements(): void {
    const state = server.process()?.lab.state().class?.lessonState;
    for (const denial of state ? announcements.denied(state) : []) ledger.broke("phones-are-certain", denial);
  }

  function checkScreen(): void {
    const problems = [
      ["pages-agree", checkPages(snapshot, report())],
      ["votes-count", checkCounts(snapshot, ledger.ballots)],
      ["votes-are-secret", checkSecrecy(snapshot)],
      ["attempts-stay", checkAttempts(snapshot, report())],
    ] as const;
    for (const [invariant, problem] of problems) if (problem !== null) ledger.broke(invariant, problem);
  }

  /** Resolves to whether the condition came to hold in time. */
  async function until(holds: () => boolean, withinMs: number): Promise<boolean> {
    const endMs = time.now() + withinMs;
    while (!holds() && time.now() < endMs) await time.sleep(glanceMs);
    return holds();
  }

  /** Resolves to the error that the teacher sees, or null. */
  async function press(button: Button): Promise<string | null> {
    await until(() => server.process() !== null, commandTimeoutMs);
    look();
    checkScreen();
    const [before, pressedMs, process] = [snapshot, time.now(), server.process()];
    ledger.tell(`teacher: ${Object.values(button).join(" ")}`);
    isPressing = true;
    const answered = runCommand(lab(), button).then(
      (answer) => (answer.ok ? null : answer.error.message),
      (thrown: unknown) => (thrown === diskFull ? diskFull.message : Promise.reject(thrown)),
    );
    const abandoned = until(() => server.process() !== process, commandTimeoutMs).then(() => "no answer");
    const error = await Promise.race([answered, abandoned]);
    await until(() => server.process() !== null, commandTimeoutMs);
    look();
    isPressing = false;
    observe(runs, lesson, snapshot, time.now());
    if (error !== null) ledger.tell(`teacher: sees "${error}"`);
    const isHealthy = server.lastFaultMs() < pressedMs;
    const mayBeRefused = !isHealthy || (!("position" in button) && situational.includes(button.do));
    if (error !== null && !mayBeRefused) ledger.broke("continues", `${button.do} failed: ${error}`);
    if (error !== null && server.process() === process && placeOf(before) !== placeOf(snapshot))
      ledger.broke("continues", `${button.do} failed, yet the class moved to ${placeOf(snapshot)}`);
    const mustMove = button.do === "next" && before.lesson?.act?.step === "predict";
    if (error === null && mustMove && placeOf(before) === placeOf(snapshot))
      ledger.broke("continues", `next succeeded, yet the class stayed at ${placeOf(snapshot)}`);
    const wrong =
      error === null && (button.do === "next" || button.do === "closeChoice")
        ? checkWinner(before, snapshot, "option" in button ? button.option : undefined)
        : null;
    if (wrong !== null) ledger.broke("votes-count", wrong);
    checkAct(before, isHealthy ? time.now() - pressedMs : null);
    audit();
    return error;
  }

  function checkAct(before: LabSnapshot, tookMs: number | null): void {
    const shown = snapshot.lesson?.act;
    if (shown == null || shown.isReview) return;
    // Going back to the result on screen ends its run, and keeps the result.
    if (shown.step === "explain" && snapshot.pods.length === 0 && result() !== null) return;
    const act = runs.find(({ isOpen }) => isOpen)?.act;
    if (act?.id !== shown.id) ledger.broke("continues", `${shown.id} has begun without its pod`);
    else if (
      tookMs !== null &&
      before.lesson?.act?.step === "predict" &&
      !before.lesson.act.isReview &&
      isVoting(shown)
    ) {
      const problem = checkSites(act, snapshot.pods[0]?.view.members ?? [], phones, tookMs);
      if (problem !== null) ledger.broke("awake-get-sites", problem);
    }
  }

  every(time, glanceMs, () => {
    if (isVoting(act()) || time.now() % idleLookEveryMs < glanceMs) look();
    if (!isHealing) for (const glance of students) glance(snapshot);
    if (act()?.step !== "predict") for (const phone of phones) announcements.record(phone.tab(), act()?.task);
    if (time.now() % auditEveryMs < glanceMs) audit();
  });
  const act = () => snapshot.lesson?.act ?? null;
  const result = () => snapshot.lesson?.acts[act()?.index ?? -1]?.result ?? null;
  return {
    ...around,
    lesson,
    phones,
    addBot,
    admit,
    heal,
    isHealing: () => isHealing,
    press,
    until,
    audit,
    checkAnnouncements,
    report,
    act,
    result,
    snapshot: () => snapshot,
  };
}

function primaryFaultIn({ acts }: Lesson, id: string) {
  const step = acts.find((act) => act.id === id)?.break.find(({ byHand }) => byHand !== undefined);
  return (step?.do === "crash" || step?.do === "isolate") && step.site === "$leader" ? step.do : null;
}

/** The part of the class's progress that only the teacher can change, and that a restart must therefore keep. */
function placeOf({ lesson }: LabSnapshot): string {
  if (lesson?.act == null) return lesson?.isOver ? "the end" : "the lobby";
  const { id, step, isReview } = lesson.act;
  if (isReview) return `the review of ${id}`;
  return step === "predict" ? `the prediction of ${id}` : id;
}

function captionOf(snapshot: LabSnapshot): string {
  const {
    lesson,
    pods: [pod],
  } = snapshot;
  if (lesson?.act == null) return placeOf(snapshot);
  const { id, index, step, isReview, blockedBy, byHand } = lesson.act;
  const result = lesson.acts[index]?.result;
  return [
    `${id} ${isReview ? "review" : step}`,
    pod && `${pod.id} of ${pod.sites.length}`,
    pod?.view.primary && `primary ${pod.view.primary}`,
    pod?.faults.isolated.length && `isolated ${pod.faults.isolated}`,
    lesson.slide,
    lesson.act.option !== undefined && `option ${lesson.act.option}`,
    blockedBy,
    byHand && `asks ${byHand.sites} to ${byHand.do} (${byHand.done.length} done)`,
    result && `answer ${result.verdict.inconclusive ?? result.verdict.truth}, ${result.writes.lost} lost`,
    result?.missing.length && `missing ${result.missing}`,
  ]
    .filter(Boolean)
    .join(", ");
}
