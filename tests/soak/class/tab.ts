import { createDeltaDecoder } from "@/lib/kernel/changes";
import type { PodId } from "@/lib/protocol/ids";
import type { AssignmentUpdate, MissedAct, SeatAssignment } from "@/lib/protocol/lab/seat";
import { assignedPod } from "@/lib/protocol/lab/seat";
import type { SeatSnapshot } from "@/lib/protocol/lab/seat-snapshot";
import type { LabServerEvents, SeatClientRequest } from "@/lib/protocol/lab/wire";
import { type Operation, type Outcome, unserved } from "@/lib/protocol/operation";
import { seatNameOf, sessionOf } from "@/lib/protocol/seat-name";
import { createSeatFeed } from "@/lib/tab/seat/feed";
import { createOpIds, createSeatOperations, type OpLog } from "@/lib/tab/seat/operations";
import { isRouted as isRoutedByAct } from "@/lib/tab/seat/routing";
import { seatViewOf, whileStarting } from "@/lib/tab/seat/view";
import type { RunningSeat } from "@/lib/tab/view-model";
import type { ClaimedSeat } from "@/server/lab/seating";
import { createWatchedDisk } from "./disk";
import type { Ledger, Write } from "./ledger";
import type { Mesh, Radio } from "./mesh";
import type { Server } from "./server";
import { createSite, maxBatchEvents, type Site, type SiteStorage } from "./site";
import { createTaskPage } from "./task-page";
import { createSuspendable, epochMs, type Time } from "./time";
import { createUplink } from "./uplink";

export type Surroundings = {
  readonly time: Time;
  readonly server: Server;
  readonly mesh: Mesh;
  readonly ledger: Ledger;
  /** Somebody reads the screens, so the class spends CPU on receipts, exact latencies and the pages' own reads. */
  readonly isWatched: boolean;
};

type TabOptions = Surroundings & {
  readonly claim: ClaimedSeat;
  readonly radio: () => Radio;
  readonly hasServer: () => boolean;
  /** The browser's storage for each pod that it has not yet settled with the server. */
  readonly stored: Map<PodId, SiteStorage>;
};

export type Tab = ReturnType<typeof openTab>;

/** One page load of a seat. It follows its assignments and reports on missed acts as `lib/tab/seat` does. */
export function openTab(options: TabOptions) {
  const { claim, time, ledger, stored } = options;
  const timing = createSuspendable(time);
  const queued = new Set<PodId>();
  let settling = Promise.resolve();
  let place: SeatAssignment = { part: "waiting" };
  let site: Site | null = null;
  let shown: RunningSeat | null = null;
  let isRouted = false;
  const missedActs: MissedAct[] = [];
  const feed = createSeatFeed(() => {}, { now: time.now, isOnline: () => options.radio() === "up" });
  const decodeDelta = createDeltaDecoder();
  const opIds = createOpIds();
  let lastOpId = "";
  const listeners = {
    assignment: onAssigned,
    snapshot: (changes) => feed.handlers.onSnapshot(decodeDelta(changes) as SeatSnapshot),
    "private-state": feed.handlers.onPrivateState,
    peers: (peers) => site?.setPeers(peers),
    faults(faults, confirm) {
      site?.setFaults(faults);
      confirm(faults.version);
    },
    operate: (command, done) => site?.operate(command, done),
    inspect: (answer) => answer(site?.inspect() ?? null),
    find(answer) {
      feed.handlers.onFind();
      answer(true);
    },
    probe: (alive) => alive(),
  } satisfies Partial<LabServerEvents>;
  const { onConnectionChange } = feed.handlers;
  const radio = () => (options.hasServer() ? options.radio() : "lost");
  const uplink = createUplink({ ...options, radio, timing, listeners, onConnectionChange });
  let operations = createOperations();

  function createOperations(log?: OpLog) {
    return createSeatOperations({
      session: sessionOf(claim, uplink.incarnation()),
      nextOpId(session) {
        const id = opIds(session);
        lastOpId = id;
        return id;
      },
      timing,
      now: feed.now,
      runtime: () => site?.runtime() ?? null,
      stateOf: (key) => site?.process().snapshot()?.keys[key],
      beforeLocalRun: () => site?.isolateIfAsked(),
      isFrozen: feed.isFrozen,
      pod: () => feed.snapshot()?.pods.find(({ id }) => "pod" in place && id === place.pod),
      remoteRunnerFor: () => (isRouted ? runRemotely : null),
      log,
      onChange: () => {},
    });
  }

  async function runRemotely(request: SeatClientRequest): Promise<Outcome> {
    if (feed.status().server !== "connected")
      return unserved("fail", "UNREACHABLE", "This page cannot reach the lab server.");
    return new Promise((resolve) => uplink.emit("run", [request], resolve));
  }

  /** What the page would draw now. Null until its first site has started. */
  function view(): RunningSeat | null {
    shown =
      seatViewOf({
        claim: { ...claim, iceServers: [] },
        freshSeat: false,
        feed,
        assigned: { place, operations, site },
        serverMs: epochMs + time.now(),
        missedAct: missedActs[0] ?? null,
        clock: { offsetMs: 0, errMs: 1, skewMs: site?.skewMs() ?? 0 },
      }) ??
      (shown && whileStarting(shown));
    return shown;
  }

  function onAssigned({ place: next, incarnation, isCaughtUp }: AssignmentUpdate): void {
    if (
      next.part === place.part &&
      assignedPod(next) === assignedPod(place) &&
      incarnation === uplink.incarnation()
    )
      return;
    site?.close(true);
    site = null;
    if (isCaughtUp === true && place.part === "site" && place.pod !== assignedPod(next))
      stored.delete(place.pod);
    const log = assignedPod(next) === assignedPod(place) ? operations.log : undefined;
    place = next;
    uplink.setIncarnation(incarnation);
    operations = createOperations(log);
    settleMissedActs();
    if (place.part !== "site") return;
    const storage = stored.get(place.pod) ?? {
      disk: createWatchedDisk(claim.site, ledger.of(place.pod).disks, time.after),
      outbox: [],
      lastE: ledger.of(place.pod).lastE.get(claim.site) ?? 0,
    };
    stored.set(place.pod, storage);
    site = createSite({ ...options, site: claim.site, place, storage, timing, uplink, feed });
  }

  function settleMissedActs(): void {
    for (const [pod, storage] of stored) {
      if (pod === assignedPod(place) || queued.has(pod)) continue;
      queued.add(pod);
      settling = settling.then(() => settle(pod, storage));
    }
  }

  async function settle(pod: PodId, storage: SiteStorage): Promise<void> {
    const visit = { site: claim.site, hasNews: false, endMs: Number.POSITIVE_INFINITY };
    ledger.of(pod).returns.push(visit);
    let batch: SiteStorage["outbox"] = [];
    do {
      const upTo = await uplink.call<number>("late-trace", pod, batch, []);
      batch = storage.outbox.filter(({ e }) => e > upTo).slice(0, maxBatchEvents);
      visit.hasNews ||= batch.length > 0;
    } while (batch.length > 0);
    const { act } = await uplink.call<{ act: MissedAct | null }>("missed-act", pod);
    if (act !== null) missedActs.push(act);
    ledger.tell(`${claim.site}: has reported on ${pod}`);
    visit.endMs = time.now();
    stored.delete(pod);
  }

  async function run(op: Operation, context?: "held"): Promise<Outcome | undefined> {
    if (place.part === "waiting") return undefined;
    isRouted = site === null || isRoutedByAct(claim.site, feed, op);
    const answered = operations.run(op, context);
    const write: Write = {
      id: lastOpId,
      op,
      site: claim.site,
      pod: place.pod,
      isRouted,
      atMs: time.now(),
      endMs: time.now() + 15_000,
      status: "unknown",
    };
    if (op.f !== "get" && (!isRouted || feed.status().server === "connected")) ledger.writes.push(write);
    const outcome = await answered;
    write.status = outcome.status;
    write.endMs = time.now();
    return outcome;
  }

  onAssigned(claim);
  settleMissedActs();
  return {
    timing,
    uplink,
    view,
    run,
    tap: createTaskPage({ seatName: seatNameOf(claim), isWatched: options.isWatched, timing, view, run }),
    feedback: feed.privateState,
    setSnapshot: feed.handlers.onSnapshot,
    site: () => site,
    pod: () => assignedPod(place),
    close(isClean: boolean) {
      site?.close(isClean);
      uplink.close();
      timing.suspend();
    },
  };
}
