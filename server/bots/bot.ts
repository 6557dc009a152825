import { Manager } from "socket.io-client";
import { connectedComponents } from "../../lib/cluster/faults/sides";
import { type FaultState, noFaults } from "../../lib/protocol/faults";
import { isOutsider, opIdOf, type SiteId } from "../../lib/protocol/ids";
import { type AssignmentUpdate, type SeatAssignment, seedOf } from "../../lib/protocol/lab/seat";
import { type ClaimReply, planes, type SeatCommand, socketPath } from "../../lib/protocol/lab/wire";
import type { Operation, Outcome } from "../../lib/protocol/operation";
import { sessionOf } from "../../lib/protocol/seat-name";
import { createTurns } from "../../lib/teaching/lesson/pace";
import { botOperation, createBotWrites, exclusiveItemOf } from "../../lib/teaching/lesson/task-actions";
import { pausable } from "../clock";
import type { Phase } from "../lab/rest";
import type { BotTime } from "./bot-clock";
import { type BotHost, type BotHub, createBotHost } from "./bot-host";
import type { BotTask } from "./bots";

/** A server-run city. It uses the same sockets and protocol as a student's tab. */
export type Bot = {
  /** Sets the act's current task; null to idle. */
  readonly setTask: (task: BotTask | null) => void;
  readonly setPhase: (phase: Phase) => void;
  readonly leave: () => void;
};

type BotOptions = {
  readonly claim: Omit<ClaimReply, "iceServers">;
  readonly hasLostDisk: boolean;
  readonly origin: string;
  readonly time: BotTime;
  readonly hub: BotHub;
  readonly onError: (error: unknown) => void;
};

/** Bots vote at random intervals, about once a second. */
const minVoteIntervalMs = 300;
const maxVoteIntervalMs = 1_700;

export function createBot(options: BotOptions): Bot {
  const { claim, onError } = options;
  const time = pausable(options.time);
  let phase: Phase = "awake";
  const { code, seatId, secret, site } = claim;
  let incarnation = claim.incarnation;
  let place: SeatAssignment = claim.place;
  let host: BotHost | null = null;
  let task: BotTask | null = null;
  /** Outlasts `task`, since the board still shows its data while the bot is idle. */
  let shownTask: BotTask | undefined;
  let turns = createTurns(time.now(), 0);
  let faults = noFaults;
  let writes = createBotWrites();
  let peers: readonly SiteId[] = [];
  let count = 0;
  let cancelVote = time.after(minVoteIntervalMs, vote);

  const auth = () => ({ as: "seat", code, seatId, secret, incarnation }) as const;
  const manager = new Manager(options.origin, {
    path: socketPath,
    query: { lab: code },
    transports: ["websocket"],
    autoConnect: false,
    reconnectionDelay: 200,
    reconnectionDelayMax: 1_500,
  });
  const open = (plane: keyof typeof planes) =>
    manager.socket(planes[plane], { auth: (give: (proof: object) => void) => give(auth()) });
  const planesOpen = { control: open("control"), coordination: open("coordination"), edge: open("edge") };
  const { control } = planesOpen;

  function startHost(): void {
    if (place.part !== "site") return;
    const { pod, index, openedAtMs, firstLife } = place;
    const seed = seedOf(pod, openedAtMs);
    const mustJoin = options.hasLostDisk && pod === assignedPod(claim.place);
    const here = { pod, index, seed, openedAtMs, firstLife, site, incarnation, mustJoin };
    host = createBotHost({ ...options, ...planesOpen, ...here, time, auth, task: () => task ?? shownTask });
  }

  control.on("assignment", (placed: AssignmentUpdate) => {
    if (placed.incarnation === incarnation && host !== null) return;
    host?.leave();
    host = null;
    if (assignedPod(placed.place) !== assignedPod(place)) {
      writes = createBotWrites();
      shownTask = undefined;
    }
    ({ incarnation, place } = placed);
    startHost();
  });
  control.on("faults", (next, confirm: (version: number) => void) => {
    faults = next;
    host?.setFaults(faults);
    confirm(faults.version);
  });
  control.on("peers", (present: Parameters<BotHost["setPeers"]>[0]) => {
    peers = present.map((peer) => peer.site);
    host?.setPeers(present);
  });
  control.on("inspect", (answer: (found: unknown) => void) => answer(host?.inspect() ?? null));
  control.on("probe", (alive: () => void) => alive());
  control.on("drain", (done: () => void) => {
    phase = "draining";
    host?.flushTrace();
    done();
  });
  control.on("revoked", leave);
  control.on("connect_error", (error) => void (error.message === "SEAT_TAKEN" && leave()));
  control.on("operate", (command: SeatCommand, done: (result: unknown) => void) => {
    execute(command).then(done, onError);
  });

  async function execute(
    command: SeatCommand,
  ): Promise<{ readonly ok: true; readonly value: Outcome | null }> {
    if (command.do === "op") return { ok: true, value: (await host?.run(command)) ?? null };
    if (command.do === "restart") incarnation = command.incarnation;
    await host?.operate(command);
    return { ok: true, value: null };
  }

  function vote(): void {
    cancelVote = time.after(
      minVoteIntervalMs + Math.random() * (maxVoteIntervalMs - minVoteIntervalMs),
      vote,
    );
    if (phase !== "awake") return;
    if (!turns.take(time.now(), { turnMs: task?.turnMs, isCutOff: faults.isolated.includes(site) })) return;
    const find =
      task?.do === "cart"
        ? exclusiveItemOf(connectedComponents(faults, knownSites(faults, peers)), site)
        : null;
    const op =
      task &&
      botOperation(task, site, {
        n: count + 1,
        draw: Math.random,
        find,
        sites: peers,
        ...(place.part === "site" && { place: place.index }),
        ops: writes.ops(),
        held: () => (host === null ? undefined : (host.inspect()?.state.keys[task?.key ?? ""] ?? null)),
      });
    if (task === null || op === null || task.onlyAt?.includes(site) === false) return;
    const finish = writes.start(op);
    const isRouted =
      task.by === "route" || host === null || (task.findsPrimary === true && host.turnsVotesAway());
    run(op, isRouted).then(finish, (error) => {
      finish(null);
      onError(error);
    });
  }

  /** Sends an operation as a student would: through the edge router, or directly to the bot's own site. */
  async function run(op: Operation, isRouted: boolean): Promise<Outcome | null> {
    count += 1;
    const session = sessionOf(claim, incarnation);
    const request = { opId: opIdOf(session, count), session, op };
    if (!isRouted) return host?.run(request) ?? null;
    return control.connected
      ? control
          .timeout(6_000)
          .emitWithAck("run", request)
          .catch(() => null)
      : null;
  }

  function leave(): void {
    cancelVote();
    host?.leave();
    host = null;
    for (const socket of Object.values(planesOpen)) socket.disconnect();
  }

  control.connect();
  return {
    setTask(next) {
      if (task === null) turns = createTurns(time.now(), Math.random());
      task = next;
      shownTask = next ?? shownTask;
    },
    setPhase(next) {
      phase = next;
      time.setPaused(phase === "resting");
    },
    leave,
  };
}

const assignedPod = (place: SeatAssignment) => ("pod" in place ? place.pod : null);

/** The sites a bot knows of: connected peers and those named in a fault. A partition names them all. */
function knownSites({ links }: FaultState, peers: readonly SiteId[]): readonly SiteId[] {
  const ends = new Set([...peers, ...links.flatMap(({ from, to }) => [from, to])]);
  return [...ends].filter((end): end is SiteId => !isOutsider(end));
}
