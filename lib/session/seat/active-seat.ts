import { operationOf } from "../../lesson/task-actions";
import { every } from "../../net/timing";
import type { SeatAssignment } from "../../protocol/lab/seat";
import type { ApiError, ClaimReply } from "../../protocol/lab/wire";
import { unserved } from "../../protocol/operation";
import { createReporter, reportEveryMs } from "../../site/report";
import type { ConnectionEvents, OverReason } from "../server/connection";
import { createSeatConnection, type SeatConnection } from "../server/seat-connection";
import { followUpgrade } from "../server/upgrade";
import type { RunningSeat, Seat } from "../view-model";
import { type AssignedSeat, type AssignedSeatOptions, createAssignedSeat } from "./assigned-seat";
import { createSeatFeed, type SeatFeed } from "./feed";
import { announceSeat } from "./live-tabs";
import { createMissedActs, type MissedActs, type UnsettledStore } from "./missed-acts";
import type { PageHost } from "./page-host";
import { seatViewOf, stateOf, whyNoWrite } from "./view";

/** A claimed seat, active until it is revoked or the page closes. */
export type ActiveSeat = Omit<Seat, "store" | "look" | "close"> & {
  /** Null until the site has started for the first time. */
  readonly view: () => RunningSeat | null;
  readonly visibility: (hidden: boolean) => void;
  /** Synchronously releases the lease and closes every connection. */
  readonly leave: () => void;
};

type ActiveSeatEvents = {
  readonly openDisk: AssignedSeatOptions["openDisk"];
  readonly unsettled: UnsettledStore;
  readonly onChange: () => void;
  readonly onOver: (why: OverReason) => void;
  readonly onRefused: (error: ApiError) => void;
};

/** After a server upgrade, a pod's sites reload one at a time, this far apart. */
const reloadStaggerMs = 2_000;
const answerRetryMs = 8_000;

/** Connects a claimed seat and follows the server's assignments. */
export function createActiveSeat(
  claim: ClaimReply,
  freshSeat: boolean,
  events: ActiveSeatEvents,
): ActiveSeat {
  const { onChange, onOver, onRefused } = events;
  const news = createSeatFeed(onChange);
  let left = false;
  let latestAnswer = 0;

  const handlers: ConnectionEvents = {
    ...news.hears,
    onOver,
    onRefused,
    onPlaced({ incarnation, place, isCaughtUp }) {
      if (isSameAssignment(place, here.place) && incarnation === connection.auth().incarnation) return;
      here.leave();
      if (isCaughtUp === true && here.place.part !== "waiting") missedActs.forget(here.place.pod);
      missedActs.moved(place, here.site?.flushTrace());
      connection.closeSite();
      news.clearTimeline();
      connection.setIncarnation(incarnation);
      here = enterAssignment(place);
      onChange();
    },
    onVersion(version) {
      const afterMs = here.place.part === "site" ? here.place.index * reloadStaggerMs : 0;
      followUpgrade(version, { afterMs, isConnected: connection.connected });
    },
    onPeers: (peers) => here.hears.onPeers(peers),
    onFaults: (faults, confirm) => here.hears.onFaults(faults, confirm),
    onSignal: (signal) => here.hears.onSignal(signal),
    onInspect: () => here.hears.onInspect(),
    onCoordination: (message) => here.hears.onCoordination(message),
    onEdge: (request, answer) => here.hears.onEdge(request, answer),
    onOperate: (order, done) => here.hears.onOperate(order, done),
  };
  const connection = createSeatConnection(claim, handlers);
  const missedActs = createMissedActs(connection, events.unsettled, onChange);
  missedActs.moved(claim.place);
  let here = enterAssignment(claim.place);
  const presenter = createSeatPresenter({
    claim,
    freshSeat,
    news,
    connection,
    missedActs,
    here: () => here,
    onChange,
  });
  const stopReports = every(connection.timing, reportEveryMs, presenter.report);
  const stopAnnouncing = announceSeat(claim.seatId);
  connection.open();

  function enterAssignment(place: SeatAssignment): AssignedSeat {
    const { openDisk } = events;
    const onCalm = () => presenter.report();
    return createAssignedSeat({ seat: claim, place, connection, news, openDisk, onOver, onCalm, onChange });
  }

  return {
    view: presenter.view,
    run: (op, context) => here.operations.run(op, context),
    async perform(action) {
      const task = presenter.view()?.act?.task;
      if (task === undefined)
        return { ...unserved("fail", "BAD_OPERATION", "There is no task right now."), tookMs: 0 };
      return here.operations.run(operationOf(action, task.key, claim.site));
    },
    async answer(index) {
      const openQuestion = () => {
        const act = news.picture()?.lesson?.act;
        return act?.question && act.step === "predict" ? act.id : null;
      };
      const act = openQuestion();
      if (act === null) return false;
      latestAnswer = index;
      // A phone that has just woken up may still be reconnecting.
      const giveUpAt = connection.timing.now() + answerRetryMs;
      return connection.untilAnswered(async () =>
        openQuestion() === act && connection.timing.now() < giveUpAt
          ? connection.answer(act, latestAnswer)
          : false,
      );
    },
    assist() {
      const step = news.picture()?.lesson?.act?.byHand;
      if (step !== undefined) connection.assist(step.do);
    },
    dismissMissedAct: missedActs.dismiss,
    async tried(tried) {
      const act = presenter.view()?.act;
      return act == null ? false : ((await connection.tried(act.id, tried)) ?? false);
    },
    crash: async (disk) => here.site?.orders.crash(disk),
    restart: async () => here.site?.orders.restart(),
    rejoin: async () => {
      const decided = await connection.rejoin();
      return decided === null ? "The lab server is not responding." : decided.refused;
    },
    dismissDiscarded: () => here.site?.process()?.running()?.runtime.dismissDiscarded(),
    openPage: () => presenter.editable()?.open(),
    pageDocument: () => presenter.editable()?.document() ?? null,
    writeLwwPage: (text) => presenter.editable()?.writeLww(text),
    visibility: (hidden) => {
      here.site?.process()?.running()?.runtime.visibility(hidden);
      if (!hidden) void connection.syncClock();
    },
    leave: () => {
      if (left) return;
      left = true;
      here.leave();
      stopReports();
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
  readonly news: SeatFeed;
  readonly connection: SeatConnection;
  readonly missedActs: MissedActs;
  readonly here: () => AssignedSeat;
  readonly onChange: () => void;
}): SeatPresenter {
  const { news, connection } = options;
  const host = () => options.here().site?.process()?.running() ?? null;
  /** Between acts, the previous view is shown until the new site has started. */
  let last: RunningSeat | null = null;
  const report = createReporter(connection.report);

  return {
    view() {
      last =
        seatViewOf({
          ...options,
          missedAct: options.missedActs.current(),
          here: options.here(),
          clock: connection.clock.info(),
        }) ?? last;
      return last;
    },
    report() {
      const running = host();
      // Delay the first report until the page is responsive: a site that reports itself writable gets operations at
      // once.
      if (running === null || options.here().site?.isCalm() !== true) return;
      const engine = running.snapshot();
      report(JSON.stringify([connection.line(), options.here().place]), {
        engine,
        links: running.links(),
        rates: running.takeRates(),
        cannotWrite: whyNoWrite(news, running, engine),
      });
      options.onChange();
    },
    editable: () => (stateOf(host()) === "running" && !news.isFrozen() ? host()?.page : undefined),
  };
}
