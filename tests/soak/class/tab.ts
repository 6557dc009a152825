import { botOperation } from "@/lib/lesson/task-actions";
import { opIdOf, type PodId } from "@/lib/protocol/ids";
import type { ActTask } from "@/lib/protocol/lab/lesson";
import type { AssignmentUpdate, SeatAssignment } from "@/lib/protocol/lab/seat";
import type { LabServerEvents } from "@/lib/protocol/lab/wire";
import type { Outcome } from "@/lib/protocol/operation";
import { seatNameOf, sessionOf } from "@/lib/protocol/seat-name";
import { createSessionTokens } from "@/lib/protocol/session-token";
import { createMemoryDisk } from "@/lib/runtime/disk";
import type { ClaimedSeat } from "@/server/lab/seating";
import type { Ledger, Write } from "./ledger";
import type { Mesh, Radio } from "./mesh";
import type { Server } from "./server";
import { createSite, maxBatchEvents, type Site, type SiteStorage } from "./site";
import { createSuspendable, type Time } from "./time";
import { createUplink } from "./uplink";

export type Surroundings = {
  readonly time: Time;
  readonly server: Server;
  readonly mesh: Mesh;
  readonly ledger: Ledger;
};

type TabOptions = Surroundings & {
  readonly claim: ClaimedSeat;
  readonly radio: () => Radio;
  /** The browser's storage for each pod that it has not yet settled with the server. */
  readonly stored: Map<PodId, SiteStorage>;
};

export type Tab = ReturnType<typeof openTab>;

const podOf = (place: SeatAssignment) => (place.part === "waiting" ? null : place.pod);

/** One page load of a seat. It follows its assignments and reports on missed acts as `lib/session/seat` does. */
export function openTab(options: TabOptions) {
  const { claim, time, ledger, stored } = options;
  const timing = createSuspendable(time);
  const queued = new Set<PodId>();
  let settling = Promise.resolve();
  let place: SeatAssignment = { part: "waiting" };
  let site: Site | null = null;
  let tokens = createSessionTokens(time.now);
  let taps = 0;
  const listeners = {
    placed,
    peers: (peers) => site?.setPeers(peers),
    faults(faults, confirm) {
      site?.setFaults(faults);
      confirm(faults.version);
    },
    operate: (command, done) => site?.operate(command, done),
    inspect: (answer) => answer(site?.inspect() ?? null),
    probe: (alive) => alive(),
  } satisfies Partial<LabServerEvents>;
  const uplink = createUplink({ ...options, timing, listeners });

  function placed({ place: next, incarnation, isCaughtUp }: AssignmentUpdate): void {
    if (next.part === place.part && podOf(next) === podOf(place) && incarnation === uplink.incarnation())
      return;
    site?.close(true);
    site = null;
    if (isCaughtUp === true && place.part === "site" && place.pod !== podOf(next)) stored.delete(place.pod);
    place = next;
    tokens = createSessionTokens(time.now);
    uplink.setIncarnation(incarnation);
    settleMissedActs();
    if (place.part !== "site") return;
    const storage = stored.get(place.pod) ?? { disk: createMemoryDisk(time.after), outbox: [], lastE: 0 };
    stored.set(place.pod, storage);
    site = createSite({ ...options, site: claim.site, place, storage, timing, uplink });
  }

  function settleMissedActs(): void {
    for (const [pod, storage] of stored) {
      if (pod === podOf(place) || queued.has(pod)) continue;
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
    await uplink.call("missed-act", pod);
    ledger.tell(`${claim.site}: has reported on ${pod}`);
    visit.endMs = time.now();
    stored.delete(pod);
  }

  function tap(task: ActTask, draw: () => number, find: string | null): void {
    taps += 1;
    const op = botOperation(task, seatNameOf(claim), { n: taps, draw, find });
    const isRouted = site === null || task.by === "route";
    if (op === null || place.part === "waiting" || (isRouted && uplink.connectedAtMs() === null)) return;
    const session = sessionOf(claim, uplink.incarnation());
    const request = { opId: opIdOf(session, taps), session, op };
    const write: Write = {
      site: claim.site,
      pod: place.pod,
      isRouted,
      atMs: time.now(),
      endMs: time.now() + 15_000,
      status: "unknown",
    };
    if (op.f !== "get") ledger.writes.push(write);
    const learn = tokens.learn;
    const end = (outcome: Outcome) => {
      write.status = outcome.status;
      write.endMs = time.now();
      if (!isRouted) learn(session, op, outcome);
    };
    if (isRouted) uplink.emit("run", [request], end);
    else site?.ask({ ...request, token: tokens.of(session, op.key) }, end);
  }

  placed(claim);
  settleMissedActs();
  return {
    timing,
    uplink,
    tap,
    site: () => site,
    pod: () => podOf(place),
    close(isClean: boolean) {
      site?.close(isClean);
      uplink.close();
      timing.suspend();
    },
  };
}
