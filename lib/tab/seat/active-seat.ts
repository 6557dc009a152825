import { every } from "../../cluster/net/timing";
import { createReporter, dataReportOf, onReportTicks } from "../../cluster/site/report";
import type { ApiError } from "../../protocol/lab/api-error";
import { decisionSchema } from "../../protocol/lab/hand-step";
import type { SeatAssignment } from "../../protocol/lab/seat";
import type { ClaimReply } from "../../protocol/lab/wire";
import { unserved } from "../../protocol/operation";
import { seatNameOf } from "../../protocol/seat-name";
import { savedPageOf } from "../../teaching/lesson/task-actions";
import { operationOf } from "../../teaching/lesson/tasks";
import type { OnChange } from "../paced-store";
import type { ConnectionEvents, OverReason } from "../server/connection";
import { createSeatConnection, type SeatConnection } from "../server/seat-connection";
import { followUpgrade } from "../server/upgrade";
import type { RunningSeat, Seat } from "../view-model";
import { type AssignedSeat, type AssignedSeatOptions, createAssignedSeat } from "./assigned-seat";
import { createSeatFeed, type SeatFeed } from "./feed";
import { handStepOf } from "./hands-on";
import { announceInUse } from "./live-tabs";
import { createMissedActs, type MissedActs, type UnsettledStore } from "./missed-acts";
import { createOpIds } from "./operations";
import type { PageHost } from "./page-host";
import { seatViewOf, stateOf, whileStarting, whyNoWrite } from "./view";
import { createVoter } from "./votes";

/** A claimed seat, active until it is revoked or the page closes. */
export type ActiveSeat = Omit<
  Seat,
  "store" | "currentView" | "device" | "shutDown" | "comeBack" | "abandonDisk" | "close"
> & {
  /** Null until the site has started for the first time. */
  readonly view: () => RunningSeat | null;
  readonly visibility: (hidden: boolean) => void;
  /** Synchronously releases the lease and closes every connection. */
  readonly leave: () => void;
};

type ActiveSeatEvents = Pick<AssignedSeatOptions, "diskRecord" | "onStorageFailed"> & {
  readonly unsettled: UnsettledStore;
  readonly onChange: OnChange;
  readonly onOver: (why: OverReason) => void;
  readonly onRefused: (error: ApiError) => void;
};

/** After a server upgrade, a pod's sites reload one at a time, this far apart. */
const reloadStaggerMs = 2_000;
const countdownEveryMs = 250;

/** Connects a claimed seat and follows the server's assignments. */
export function createActiveSeat(
  claim: ClaimReply,
  freshSeat: boolean,
  events: ActiveSeatEvents,
): ActiveSeat {
  const { onChange, onOver, onRefused } = events;
  const feed = createSeatFeed(onChange);
  const nextOpId = createOpIds();
  let left = false;

  const handlers: ConnectionEvents = {
    ...feed.handlers,
    onOver,
    onRefused,
    onAssigned({ incarnation, place, isCaughtUp }) {
      if (isSameAssignment(place, assigned.place) && incarnation === connection.auth().incarnation) return;
      assigned.leave();
      if (isCaughtUp === true && assigned.place.part !== "waiting") missedActs.forget(assigned.place.pod);
      missedActs.recordAssignment(place, assigned.site?.flushTrace());
      connection.closeSite();
      feed.clearTimeline();
      connection.setIncarnation(incarnation);
      assigned = enterAssignment(place, assigned);
      onChange();
    },
    onVersion(version) {
      const afterMs = assigned.place.part === "site" ? assigned.place.index * reloadStaggerMs : 0;
      followUpgrade(version, { afterMs, isConnected: connection.connected });
    },
    onPeers: (peers) => assigned.handlers.onPeers(peers),
    onFaults: (faults, confirm) => assigned.handlers.onFaults(faults, confirm),
    onSignal: (signal) => assigned.handlers.onSignal(signal),
    onInspect: () => assigned.handlers.onInspect(),
    onCoordination: (message) => assigned.handlers.onCoordination(message),
    onEdge: (request, answer) => assigned.handlers.onEdge(request, answer),
    onCreditRequest(hasRejected, confirm) {
      const running = assigned.site?.process()?.running();
      if (hasRejected) running?.inbound.markSlow();
      if (running) running.inbound.admit(() => confirm());
      else confirm();
    },
    onCommand(command, done) {
      // The board keeps a site's last report.
      if (command.do === "crash") presenter.report();
      assigned.handlers.onCommand(command, done);
    },
  };
  const connection = createSeatConnection(claim, handlers);
  const missedActs = createMissedActs(connection, events.unsettled, onChange);
  missedActs.recordAssignment(claim.place);
  let assigned = enterAssignment(claim.place, null);
  const presenter = createSeatPresenter({
    claim,
    freshSeat,
    feed,
    connection,
    missedActs,
    assigned: () => assigned,
    onChange,
  });
  const stopReports = onReportTicks(
    connection.timing,
    () => connection.clock.observed().wallMs,
    presenter.report,
  );
  const stopCountdown = every(connection.timing, countdownEveryMs, () => {
    const voting = feed.snapshot()?.lesson?.act?.voting;
    if (voting !== undefined && voting.is !== "closed") onChange();
  });
  const stopAnnouncing = announceInUse(claim.seatId);
  connection.open();

  function enterAssignment(place: SeatAssignment, previous: AssignedSeat | null): AssignedSeat {
    const { diskRecord, onStorageFailed } = events;
    const onReportDue = () => presenter.report();
    return createAssignedSeat({
      seat: claim,
      nextOpId,
      place,
      previous,
      connection,
      feed,
      diskRecord,
      onStorageFailed,
      onOver,
      onReportDue,
      onChange,
    });
  }

  return {
    view: presenter.view,
    run: (op, context) => assigned.operations.run(op, context),
    async perform(action) {
      const task = presenter.view()?.act?.task;
      if (task === undefined)
        return { ...unserved("fail", "BAD_OPERATION", "There is no task right now."), tookMs: 0 };
      const page = savedPageOf(task.key, assigned.operations.log.lines());
      return assigned.operations.run(operationOf(action, task, seatNameOf(claim), page));
    },
    answer: createVoter("answer", feed, connection),
    pick: createVoter("pick", feed, connection),
    assist() {
      const { voting } = feed.snapshot()?.lesson?.act ?? {};
      // A student who has voted offline may ask to come back while others are still being asked to leave.
      const verb =
        voting !== undefined && presenter.view()?.offline ? "heal" : handStepOf(feed, assigned)?.do;
      if (verb !== undefined) connection.assist(verb);
    },
    async decide(choice) {
      const request = feed.snapshot()?.lesson?.act?.byHand?.request;
      if (request === undefined || !decisionSchema.safeParse(choice).success) return false;
      return (await connection.decide(request.id, choice)) ?? false;
    },
    setConnected(isConnected) {
      if (isConnected) connection.open();
      else if (assigned.site === null) connection.suspend();
    },
    dismissMissedAct: missedActs.dismiss,
    chooseSide: async (side) => (await connection.chooseSide(side)) ?? false,
    requestSeat: connection.requestSeat,
    async tried(tried) {
      const act = presenter.view()?.act;
      return act == null ? false : ((await connection.tried(act.id, tried)) ?? false);
    },
    crash: async (disk) => assigned.site?.controls.crash(disk),
    restart: async () => assigned.site?.controls.restart(),
    rejoin: async () => {
      const decided = await connection.rejoin();
      return decided === null ? "The lab server is not responding." : decided.refused;
    },
    dismissDiscarded: () => assigned.site?.process()?.running()?.runtime.dismissDiscarded(),
    openPage: () => presenter.editable()?.open(),
    pageDocument: () => presenter.editable()?.document() ?? null,
    visibility: (hidden) => {
      assigned.site?.process()?.running()?.runtime.visibility(hidden);
      if (!hidden) void connection.syncClock();
    },
    leave: () => {
      if (left) return;
      left = true;
      presenter.report();
      assigned.leave();
      stopReports();
      stopCountdown();
      stopAnnouncing();
      connection.close();
    },
  };
}

/** The server repeats the assignment on every connection, which must not restart the site. */
function isSameAssignment(a: SeatAssignment, b: SeatAssignment): boolean {
  return a.part === b.part && (a.part === "waiting" || b.part === "waiting" || a.pod === b.pod);
}

/** Presents the seat's state to its own page and, through the server, to the console and projector. */
type SeatPresenter = {
  /** Null until the site has started for the first time. */
  readonly view: () => RunningSeat | null;
  /** Sends the site's status to the server. */
  readonly report: () => void;
  /** The shared page, if it is currently editable. */
  readonly editable: () => PageHost | undefined;
};

function createSeatPresenter(options: {
  readonly claim: ClaimReply;
  readonly freshSeat: boolean;
  readonly feed: SeatFeed;
  readonly connection: SeatConnection;
  readonly missedActs: MissedActs;
  readonly assigned: () => AssignedSeat;
  readonly onChange: OnChange;
}): SeatPresenter {
  const { feed, connection } = options;
  const host = () => options.assigned().site?.process()?.running() ?? null;
  /** Between pods, the previous view is shown until the new site has started. */
  let last: RunningSeat | null = null;
  function inPod<Report>(report: Report) {
    const { place } = options.assigned();
    return { ...report, ...(place.part !== "waiting" && { pod: place.pod }) };
  }
  const report = createReporter((status) => connection.report(inPod(status)));
  let lastPageReport = "";

  /** Only a lab without a lesson shows the page on its console. A seat's snapshot there has just its own pod. */
  function reportPage(page: PageHost): void {
    const snapshot = feed.snapshot();
    const sites = snapshot?.lesson === null ? snapshot.pods[0]?.sites : undefined;
    const copy = sites && page.report(sites.map(({ id }) => id));
    if (!copy) return;
    const fingerprint = JSON.stringify([connection.connectionId(), connection.auth().incarnation, copy]);
    if (fingerprint !== lastPageReport) connection.reportPage(inPod(copy));
    lastPageReport = fingerprint;
  }

  return {
    view() {
      const clock = connection.clock.info();
      last =
        seatViewOf({
          ...options,
          missedAct: options.missedActs.current(),
          assigned: options.assigned(),
          clock,
          serverMs: Date.now() + clock.offsetMs,
        }) ??
        (last && whileStarting(last));
      return last;
    },
    report() {
      const running = host();
      // Delay the first report until the page is responsive: a site that reports itself writable gets operations at
      // once.
      if (running === null || options.assigned().site?.isResponsive() !== true) return;
      const engine = running.snapshot();
      const scope = [connection.connectionId(), connection.auth().incarnation, options.assigned().place];
      report(JSON.stringify(scope), {
        engine,
        links: running.links(),
        isSlow: running.inbound.isSlow(),
        rates: running.takeRates(),
        cannotWrite: whyNoWrite(feed, running, engine),
        data: dataReportOf(engine, feed.snapshot()?.lesson?.act?.task),
      });
      reportPage(running.page);
      options.onChange("routine");
    },
    editable: () => (stateOf(host()) === "running" && !feed.isFrozen() ? host()?.page : undefined),
  };
}
