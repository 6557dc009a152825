import { formatCount } from "../../../lib/protocol/format";
import type { SeatId } from "../../../lib/protocol/ids";
import { votesKey } from "../../../lib/protocol/lab/holding";
import { votesThroughOneSite } from "../../../lib/protocol/lab/voting";
import { ifPlaying } from "../../../lib/teaching/lesson/phases";
import { lessonSnapshot } from "../../../lib/teaching/lesson/snapshot";
import { isTaskOpen } from "../../../lib/teaching/lesson/task-actions";
import { tasks } from "../../../lib/teaching/lesson/tasks";
import type { Bots, BotTask } from "../../bots/bots";
import type { ServerClock } from "../../clock";
import { confirmWithinMs } from "../../pod/connections";
import type { Pod } from "../../pod/pod";
import type { LabLog } from "../log";
import type { ClaimedSeat, Seating } from "../seating";
import { seatById } from "../seats";
import { activeLesson, type LabState, runnersOf, type SeatState } from "../state";
import { limitedTurnMsIn } from "./progress";

/** The bots of one lab. They take only empty cities, and never run an absent student's site. */
export type LabBots = {
  /** Resolves to null if all joined, or to the reason why not. */
  readonly add: (count: number) => Promise<string | null>;
  /** Sends the bots the act's task if it has changed. */
  readonly changed: () => void;
  /** Collects the bots' traces before the server stops, so that their last writes are counted when they are lost. */
  readonly drain: () => Promise<void>;
  readonly close: () => void;
};

/** How often to check for missing bots. After a server restart, all of them must be restarted. */
const checkEveryMs = 1_000;
/** Allows for the bot thread's start-up time. */
const botAwayMs = 10_000;

export function createLabBots(options: {
  readonly log: LabLog;
  readonly seating: Seating;
  readonly bots: Bots;
  readonly currentPod: () => Pod | undefined;
  readonly clock: ServerClock;
  readonly onError: (error: unknown) => void;
}): LabBots {
  const { log, seating, bots, clock } = options;
  const { code } = log.state();
  const awaySince = new Map<SeatId, number>();
  const started = new Set<SeatId>();
  let lastSentTask = "null";
  let known: LabState | null = null;
  /** The latest round whose pod has been operational. */
  let operationalRound = 0;
  let cancel = clock.after(0, restartMissing);

  function restartMissing(): void {
    cancel = clock.after(checkEveryMs, restartMissing);
    // A bot that lost its seat before it had connected was never told.
    for (const seatId of started) if (seatById(log.state(), seatId) === null) stop(seatId);
    const missing: SeatState[] = [];
    for (const seat of log.state().seats) {
      const { seatId } = seat;
      if (!seat.isBot || seating.isHere(seatId)) awaySince.delete(seatId);
      else if (isAwayTooLong(seat)) missing.push(seat);
    }
    if (missing.length > 0) restartBots(missing).catch(options.onError);
  }

  function stop(seatId: SeatId): void {
    started.delete(seatId);
    awaySince.delete(seatId);
    bots.send({ do: "leave", seat: seatId });
  }

  function isAwayTooLong({ seatId }: SeatState): boolean {
    const since = awaySince.get(seatId) ?? clock.now();
    const isTooLong = clock.now() - since >= botAwayMs;
    awaySince.set(seatId, isTooLong ? clock.now() : since);
    return isTooLong;
  }

  /** A write that a starting pod refused would count as downtime, so bots wait until it has been operational once. */
  function isPodStarting(): boolean {
    const run = activeLesson(log.state())?.lessonState.run ?? null;
    if (run === null || ifPlaying(run)?.readiness === "ready" || run.round === operationalRound) return false;
    if (options.currentPod()?.isOperational()) operationalRound = run.round;
    return run.round !== operationalRound;
  }

  function sendTask(task: BotTask | null): void {
    lastSentTask = JSON.stringify(task);
    bots.send({ do: "task", lab: code, task });
  }

  /** Also sends the task, since this join may have started the thread. */
  function join(claim: ClaimedSeat, hasLostDisk = false): void {
    started.add(claim.seatId);
    known = null;
    bots.send({ do: "join", claim, hasLostDisk });
    sendTask(isPodStarting() ? null : taskOf(log.state(), options.currentPod()));
  }

  async function restartBots(seats: readonly SeatState[]): Promise<void> {
    const claims = (await Promise.all(seats.map(reclaim))).filter((claim) => claim !== null);
    const emptied = new Set(claims.map(({ seatId }) => seatId));
    // No data is left. Promoting whichever bot connects first would pass for a failover.
    for (const pod of new Set(claims.flatMap(({ seatId }) => seating.podOf(seatId) ?? [])))
      if (runnersOf(log.state(), pod.id).every(({ seatId }) => emptied.has(seatId)))
        await pod.coordinator.reset();
    for (const claim of claims) join(claim, true);
  }

  /** A new bot has an empty disk, so the coordinator must forget what the site held. */
  async function reclaim(seat: SeatState): Promise<ClaimedSeat | null> {
    const claim = await seating.reclaimForBot(seat.seatId, bots.secret);
    if (claim === null) return null;
    const pod = seating.podOf(seat.seatId);
    const heard = pod?.coordinator.snapshot().sites.find(({ site }) => site === seat.site);
    // A bot that was merely slow to start had no data to lose.
    if (started.has(seat.seatId) && heard?.incarnation === 0) return claim;
    const { site } = seat;
    // In an act, a planned crash would pass for the lesson's own.
    const cause = activeLesson(log.state()) === null ? "planned" : "reaction";
    const fields = { site, disk: "lost", isServerRestart: !started.has(seat.seatId) };
    pod?.trace.record("coordinator", { kind: "fault", verb: "crash", fields, cause });
    pod?.trace.record("coordinator", { kind: "fault", verb: "restart", fields: { site }, cause });
    await pod?.coordinator.forget(site);
    return claim;
  }

  return {
    async add(count) {
      for (let n = 0; n < count; n += 1) {
        const claimed = await seating.claim({}, true);
        if (!claimed.ok)
          return n === 0
            ? claimed.error.message
            : `${formatCount(n, "bot has", "bots have")} joined; there are no more free sites.`;
        awaySince.set(claimed.value.seatId, clock.now());
        join(claimed.value);
      }
      return null;
    },
    changed() {
      // Hot path: called for every join, prediction, report and trace batch.
      if (started.size === 0) return;
      const lab = log.state();
      if (known?.frozen === lab.frozen && isSameStep(known, lab)) return;
      known = isPodStarting() ? null : lab;
      const task = known && taskOf(known, options.currentPod());
      if (JSON.stringify(task) !== lastSentTask) sendTask(task);
    },
    async drain() {
      const sockets = log
        .state()
        .seats.filter(({ seatId }) => started.has(seatId))
        .flatMap(({ seatId, site }) => seating.podOf(seatId)?.connections.at(site)?.sockets.control ?? []);
      await Promise.allSettled(sockets.map((socket) => socket.timeout(confirmWithinMs).emitWithAck("drain")));
    },
    close() {
      cancel();
      for (const seatId of started) stop(seatId);
    },
  };
}

function isSameStep(before: LabState, after: LabState): boolean {
  const [a, b] = [before, after].map(activeLesson);
  if ((a === null) !== (b === null)) return false;
  return a?.lessonState.run === b?.lessonState.run && a?.lessonState.review === b?.lessonState.review;
}

/** The bots' task. They also idle while the lab is frozen and before booking opens. */
function taskOf(lab: LabState, pod: Pod | undefined): BotTask | null {
  if (lab.frozen) return null;
  const classState = activeLesson(lab);
  // A lesson's bots stand in for students, so they go on voting in a "What if?".
  if (classState === null)
    return lab.botsVote || lab.class !== null
      ? { do: "vote", ask: "", key: votesKey, by: "site", turnMs: undefined, findsPrimary: true }
      : null;
  const { act } = lessonSnapshot(classState.lesson, classState.lessonState, {
    progress: null,
  });
  const isTooEarly = act?.isForming === true && tasks[act.task.do].isRace;
  if (act === null || !isTaskOpen(act) || isTooEarly) return null;
  const task = { ...act.task, turnMs: limitedTurnMsIn(lab) };
  const { voting } = act;
  if (voting === undefined || tasks[task.do].isOncePerSite) return task;
  const by = votesThroughOneSite(voting, pod?.coordinator.snapshot().view.cluster.merge) ? "route" : "site";
  return { ...task, by, ...(voting.is === "last-call" && { onlyAt: voting.offline }) };
}
