import type { Recorder } from "../../cluster/runtime/recorder";
import type { SiteProcess } from "../../cluster/site/site-process";
import { unreachable } from "../../kernel/assert";
import { err, ok, type Result } from "../../kernel/result";
import type { OpId, SessionId } from "../../protocol/ids";
import { assignedPod, type SeatAssignment } from "../../protocol/lab/seat";
import type { ClaimReply, SeatCommand } from "../../protocol/lab/wire";
import type { Outcome } from "../../protocol/operation";
import { sessionOf } from "../../protocol/seat-name";
import type { SiteClaim } from "../disk/claim";
import type { ConnectionEvents } from "../server/connection";
import type { SeatConnection } from "../server/seat-connection";
import { createSeatOperations, type SeatOperations } from "./operations";
import { isRouted } from "./routing";
import { createSeatSite, type SeatSite, type SeatSiteOptions } from "./site";
import type { TabSite } from "./tab-site";

/** A seat in one assignment: running a site, acting as a client, or waiting in the lobby. */
export type AssignedSeat = {
  readonly place: SeatAssignment;
  readonly handlers: Pick<
    ConnectionEvents,
    "onPeers" | "onFaults" | "onSignal" | "onInspect" | "onCoordination" | "onEdge" | "onCommand"
  >;
  readonly operations: SeatOperations;
  /** Null if the seat runs no site. */
  readonly site: (SeatSite & { readonly claim: SiteClaim; readonly controls: SiteControls }) | null;
  readonly leave: () => void;
};

/** What a seat's view reads of its running site. */
export type ShownSite = Pick<TabSite, "isPaused" | "dropped" | "links" | "up"> & {
  readonly page?: TabSite["page"];
};

/** What a seat's view reads of its assignment. None of it needs a browser. */
export type ShownAssignment = Pick<AssignedSeat, "place" | "operations"> & {
  readonly site: {
    readonly isolatedSince: SeatSite["isolatedSince"];
    readonly process: () => {
      readonly snapshot: SiteProcess<TabSite>["snapshot"];
      readonly running: () => ShownSite | null;
    } | null;
  } | null;
};

export type AssignedSeatOptions = Omit<SeatSiteOptions, "claim"> & {
  readonly seat: ClaimReply;
  readonly nextOpId: (session: SessionId) => OpId;
  readonly place: SeatAssignment;
  readonly previous: AssignedSeat | null;
};

/** Created afresh for each assignment, so that no state leaks between acts. */
export function createAssignedSeat(options: AssignedSeatOptions): AssignedSeat {
  const { seat, place, previous, feed, connection, onChange } = options;
  const operations = createSeatOperations({
    session: sessionOf(seat, connection.auth().incarnation),
    nextOpId: options.nextOpId,
    timing: connection.timing,
    now: feed.now,
    runtime: () => site?.process()?.running()?.runtime ?? null,
    stateOf: (key) => site?.process()?.snapshot()?.keys[key],
    beforeLocalRun: () => site?.isolateIfAsked(),
    isFrozen: feed.isFrozen,
    pod: () => feed.snapshot()?.pods.find(({ id }) => "pod" in place && id === place.pod),
    remoteRunnerFor: (op) => (place.part !== "site" || isRouted(seat.site, feed, op) ? connection.run : null),
    log: previous && assignedPod(previous.place) === assignedPod(place) ? previous.operations.log : undefined,
    onChange,
  });
  const site = place.part === "site" ? startSite(options, { ...seat, ...place }, operations) : null;

  return {
    place,
    operations,
    site,
    handlers: {
      ...(site?.handlers ?? noSiteHandlers),
      onEdge: ({ session, opId, op, token }, answer) =>
        void operations.runFor(session, opId, op, token).then(answer),
      onCommand: (command, done) => void site?.controls.execute(command).then(done),
    },
    leave: () => site?.leave(),
  };
}

function startSite(
  options: AssignedSeatOptions,
  claim: SiteClaim,
  operations: SeatOperations,
): NonNullable<AssignedSeat["site"]> {
  const { connection, feed, diskRecord, onStorageFailed, onOver, onReportDue, onChange } = options;
  const site = createSeatSite({
    claim,
    connection,
    feed,
    diskRecord,
    onStorageFailed,
    onOver,
    onReportDue,
    onChange,
  });
  const { process, recorder } = site;
  const controls = createSiteControls({ claim, connection, operations, site: process, recorder });
  return { ...site, claim, controls };
}

/** With no site to apply faults to, the seat confirms them immediately. */
const noSiteHandlers: SeatSite["handlers"] = {
  onPeers: () => {},
  onFaults: (_, confirm) => confirm(),
  onSignal: () => {},
  onInspect: () => null,
  onCoordination: () => {},
};

/** Lifecycle controls for the site, used by its student and by the console. */
type SiteControls = {
  readonly crash: (disk: "kept" | "lost") => Promise<void>;
  readonly restart: () => Promise<void>;
  /** Runs a command from the server, and resolves on completion. */
  readonly execute: (command: SeatCommand) => Promise<Result<Outcome | null, string>>;
};

type SiteControlsOptions = {
  readonly claim: SiteClaim;
  readonly connection: SeatConnection;
  readonly operations: Pick<SeatOperations, "runFor">;
  readonly site: () => SiteProcess<TabSite> | null;
  readonly recorder: () => Recorder | null;
};

function createSiteControls(options: SiteControlsOptions): SiteControls {
  const { connection, operations } = options;
  const { retryUntilAnswered } = connection;
  /**
   * Resolves once the coordinator knows of a lost disk. A report that arrived after the restart would write off the new
   * one.
   */
  let diskLossReported: Promise<unknown> = Promise.resolve();

  async function startAs(incarnation: number): Promise<void> {
    connection.setIncarnation(incarnation);
    await options.site()?.start(incarnation);
  }

  /** The server records what the console does; what the student does is recorded here. */
  function record(verb: string, fields: { readonly disk?: string }): void {
    const site = options.claim.site;
    options.recorder()?.record({ kind: "fault", verb, fields: { site, ...fields }, cause: "planned" });
  }

  async function crash(disk: "kept" | "lost"): Promise<void> {
    record("crash", { disk });
    await options.site()?.crash(disk);
    if (disk === "lost") diskLossReported = retryUntilAnswered(connection.reportDiskLost);
  }

  async function restart(): Promise<void> {
    if (options.site()?.running() !== null) return;
    await diskLossReported;
    const incarnation = await retryUntilAnswered(connection.incarnate);
    record("restart", {});
    await startAs(incarnation);
  }

  async function execute(command: SeatCommand): Promise<Result<Outcome | null, string>> {
    switch (command.do) {
      case "crash":
        if (command.graceful === true) options.site()?.running()?.runtime.leave();
        await options.site()?.crash(command.disk);
        return ok(null);
      case "restart":
        if (options.site()?.running() !== null) return err("The site is running.");
        await startAs(command.incarnation);
        return ok(null);
      case "op":
        return ok(await operations.runFor(command.session, command.opId, command.op, command.token));
      default:
        return unreachable(command);
    }
  }

  return { crash, restart, execute };
}
