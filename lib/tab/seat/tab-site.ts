import { partsOf } from "../../cluster/engine/parts";
import type { JournalRecord } from "../../cluster/engine/types";
import { relayOverSocket } from "../../cluster/net/relay";
import type { MakePeerConnection } from "../../cluster/net/rtc-path";
import type { Transmission } from "../../cluster/runtime/flights";
import type { Recorder } from "../../cluster/runtime/recorder";
import type { SiteStop } from "../../cluster/runtime/site-host";
import { createLinkTally, kindOf, type LinkRate } from "../../cluster/site/link-tally";
import { createLinkedSite, type LinkedSite } from "../../cluster/site/linked-site";
import type { CoordinatorToSite } from "../../protocol/coordination/message";
import { noFaults } from "../../protocol/faults";
import type { NodeId, SiteId } from "../../protocol/ids";
import { seedOf } from "../../protocol/lab/seat";
import { limits } from "../../protocol/limits";
import type { SiteClaim } from "../disk/claim";
import { diskOf, type Journal } from "../disk/journal";
import type { StoredPages } from "../disk/page-storage";
import { createNextTask } from "../next-task";
import type { OnChange } from "../paced-store";
import { network } from "../server/plane";
import type { SeatConnection } from "../server/seat-connection";
import { engineParts, hasParts, loadParts } from "./engine-parts";
import { reportMessage } from "./observer";
import { createPageHost, type PageHost } from "./page-host";

type TabSiteOptions = {
  readonly claim: SiteClaim;
  readonly incarnation: number;
  readonly journal: Journal;
  /** The records recovered from the journal. */
  readonly records: readonly JournalRecord[];
  readonly pages: StoredPages | null;
  readonly recorder: Recorder;
  readonly connection: SeatConnection;
  /** Null where the browser has no WebRTC. */
  readonly makePeerConnection: MakePeerConnection | null;
  readonly onChange: OnChange;
  readonly onReportDue: () => void;
  readonly onStopped: (why: SiteStop) => void;
  readonly onDropped: (name: string) => void;
};

/** One incarnation of the site in this tab: a data centre with the pod's shared page. */
export type TabSite = Omit<LinkedSite, "start"> & {
  readonly start: () => void;
  readonly coordination: (message: CoordinatorToSite) => void;
  readonly page: PageHost;
  /** Messages handed to each link since the last call. */
  readonly takeRates: () => ReadonlyMap<SiteId, LinkRate>;
};

/** Wires one incarnation to the browser's disk, clock and network. Nothing runs before `start`. */
export function createTabSite(options: TabSiteOptions): TabSite {
  const { claim, connection, incarnation, journal, makePeerConnection, records, recorder } = options;
  const { onChange, onReportDue, onDropped, onStopped } = options;
  const { clock, timing } = connection;
  const { site, city, index, firstLife } = claim;
  const tally = createLinkTally();

  let faults = noFaults;
  function observe(from: NodeId, to: NodeId, message: Transmission["message"]): void {
    reportMessage(() => ({ from, to, message, faults, up: linked.up(), sender: runtime.snapshot }));
  }
  const linked = createLinkedSite({
    identity: { site, index, seed: seedOf(claim.pod, claim.openedAtMs), incarnation, firstLife },
    parts: engineParts,
    recorder,
    disk: diskOf(journal),
    gather: createNextTask(),
    now: clock.now,
    after: timing.after,
    setClock: clock.setCondition,
    coordinate(message) {
      connection.coordinate(message);
      observe(site, "coordinator", message);
    },
    onChange: () => onChange("routine"),
    onReportDue,
    onStopped,
    onDropped,
    network: {
      sendSignal: (to, signal) => connection.signal({ to: to.site, toIncarnation: to.incarnation, signal }),
      openRelay: relayOverSocket(window.location.origin, connection.auth, network),
      makePeerConnection,
      timing,
    },
    page: {
      onMessage: (from, payload) => page.receive(from, payload),
      onLink: (peer, isUp, status) => page.link(peer, isUp, status === "cut"),
      onSent(to, message) {
        tally.count(to, kindOf(message));
        observe(site, to, message);
      },
      onResumed: () => page.resync(),
    },
  });
  const { runtime } = linked;
  const page = createPageHost({
    site,
    city,
    onChange,
    onDropped,
    clientId: incarnation * limits.sitesPerPod + index,
    wall: () => clock.now().wall,
    after: timing.after,
    save: (pages) => void journal.savePages(pages),
    peers: linked.up,
    send: (to, payload) => {
      tally.count(to, "page");
      linked.sendPage(to, payload);
    },
  });
  const gate = createPartsGate((message) => {
    observe("coordinator", site, message);
    runtime.coordination(message);
    if (message.type === "view") page.enter(message.view.generation, message.view.lastReset);
  });

  return {
    ...linked,
    page,
    coordination: gate.pass,
    takeRates: tally.take,
    setFaults(next) {
      faults = next;
      linked.setFaults(next);
    },
    start() {
      linked.start(records);
      if (options.pages !== null) page.restore(options.pages);
      const { view } = runtime.snapshot();
      if (view !== null) page.enter(view.generation, view.lastReset);
      if (document.hidden) runtime.visibility(true);
      connection.openSite();
    },
    /** On `leave` the site announces its departure, and the caller closes the server connection. */
    stop(how) {
      gate.close();
      if (how === "leave") {
        // Some browsers mark a page hidden before closing it, which would make the site look asleep rather than gone.
        runtime.visibility(false);
      }
      page.close();
      linked.stop(how);
      if (how === "crash") connection.closeSite();
      journal.close();
    },
  };
}

/** Delivers coordinator messages in order, holding back a view until the engine modules that it needs have loaded. */
type PartsGate = {
  readonly pass: (message: CoordinatorToSite) => void;
  /** Held-back messages will not be delivered. */
  readonly close: () => void;
};

function createPartsGate(deliver: (message: CoordinatorToSite) => void): PartsGate {
  /** Messages held back while a part of the engine is loaded. The first is the view that needs it. */
  let heldBack: CoordinatorToSite[] | null = null;
  let closed = false;

  function pass(message: CoordinatorToSite): void {
    if (heldBack !== null) heldBack.push(message);
    else if (message.type === "view" && !hasParts(partsOf(message.view.cluster))) {
      heldBack = [message];
      void loadParts(partsOf(message.view.cluster)).then(catchUp);
    } else deliver(message);
  }

  function catchUp(): void {
    const due = heldBack ?? [];
    heldBack = null;
    if (!closed) for (const message of due) pass(message);
  }

  return {
    pass,
    close() {
      closed = true;
    },
  };
}
