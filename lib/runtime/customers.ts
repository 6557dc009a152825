import { createRouter, type Router } from "../coordinator/router";
import type { Surroundings } from "../coordinator/routes/surroundings";
import { type ErrorCode, isPassing } from "../protocol/error-code";
import type { SiteId } from "../protocol/ids";
import { unserved } from "../protocol/operation";
import type { TraceBody } from "../protocol/trace";
import type { View } from "../protocol/view";
import { cityOf } from "../protocol/words";
import { driverOf, knowsRepeats } from "../scenario/drivers";
import type { Driver } from "../scenario/presets/preset";
import { type Clients, type ClientsOptions, createClients, type Trying } from "./clients";

/**
 * Clients outside the sites, grouped by home city. Each group has its own router, which knows only what is observable
 * from there.
 */
export type Customers = {
  /** A city's clients, created on first use. Null selects the clients without a home city. */
  readonly of: (home: SiteId | null) => EdgeHost;
  readonly cities: () => Iterable<readonly [home: SiteId, people: EdgeHost]>;
  /** Sends a view to each city that the coordinator can reach now. The others get it later. */
  readonly tell: (view: View) => void;
  readonly open: () => number;
  readonly giveUp: () => void;
  readonly close: () => void;
};

export function createCustomers(options: {
  /** Ports for a city's clients, or with null for those without a home city. */
  readonly portsOf: (home: SiteId | null) => EdgePorts;
  /** Whether the coordinator can currently reach a city. */
  readonly hears: (home: SiteId) => boolean;
}): Customers {
  const anywhere = createEdgeHost(options.portsOf(null));
  const cities = new Map<SiteId, { readonly people: EdgeHost; heard: View | null }>();
  let newest: View | null = null;

  const everybody = () => [anywhere, ...[...cities.values()].map(({ people }) => people)];

  function settled(home: SiteId): EdgeHost {
    const ports = options.portsOf(home);
    const record = (body: TraceBody) => ports.record(body.kind === "invoke" ? { ...body, home } : body);
    const people = createEdgeHost({ ...ports, record });
    cities.set(home, { people, heard: newest });
    // Treat the clients as pre-existing, so they start with the current view.
    if (newest !== null) people.setView(newest);
    return people;
  }

  return {
    of: (home) => (home === null ? anywhere : (cities.get(home)?.people ?? settled(home))),
    *cities() {
      for (const [home, { people }] of cities) yield [home, people];
    },
    tell(view) {
      newest = view;
      for (const [home, city] of cities) {
        if (city.heard?.number === view.number || !options.hears(home)) continue;
        city.heard = view;
        city.people.setView(view);
      }
    },
    open: () => everybody().reduce((sum, clients) => sum + clients.open(), 0),
    giveUp() {
      for (const clients of everybody()) clients.giveUp();
    },
    close() {
      for (const clients of everybody()) clients.close();
    },
  };
}

/** The I/O that edge clients need. `around` is what they can observe of the sites. */
type EdgePorts = Omit<ClientsOptions, "route" | "admit" | "followsRedirects" | "driver" | "tried"> & {
  readonly around: Surroundings;
};

/** A group of edge clients with its own router and links. */
type EdgeHost = Clients & {
  readonly setView: (view: View) => void;
  /** Delivers a new primary's announcement. */
  readonly announce: (site: SiteId) => void;
  readonly close: () => void;
};

/** The system's client driver, with the view and retry policy derived from it. */
type Driven = { readonly view: View; readonly driver: Driver; readonly trying: Trying };

/**
 * Creates a group of edge clients with no view yet. Those with `around.home` use the system's driver. The others have
 * no driver and know immediately which sites are up.
 */
function createEdgeHost(ports: EdgePorts): EdgeHost {
  const { timing, timeoutMs, retry, tokens, record, carry, around } = ports;
  const hasDriver = around.home !== undefined;
  let driven: Driven | null = null;
  const passedOver = createPassedOver({
    ...{ around, now: timing.now },
    driver: () => driven?.driver ?? null,
    members: () => driven?.view.members ?? [],
  });
  const router = createRouter(hasDriver ? { ...around, isWell: passedOver.isWell } : around);
  const checks = createCheckTimer(router, timing.after);
  const clients = createClients({
    timing,
    timeoutMs,
    retry,
    tokens,
    record,
    carry(site, request) {
      if (!hasDriver || around.isConnected(site)) carry(site, request);
      else clients.answer(request.opId, refused(site));
    },
    followsRedirects: true,
    route: (session) => router.route(session, timing.now()),
    admit({ session, op }, outcome) {
      router.ended(session, outcome.status === "ok" ? null : outcome.error);
      return router.admit(outcome, op.f === "get");
    },
    driver: () => driven?.trying ?? null,
    tried: passedOver.tried,
  });

  return {
    run: clients.run,
    answer: clients.answer,
    open: clients.open,
    giveUp: clients.giveUp,
    setView(view) {
      driven = hasDriver ? drivenBy(view) : null;
      checks.setView(driven?.view ?? view);
    },
    announce: router.announce,
    lost(site) {
      router.lost(site);
      clients.lost(site);
    },
    close() {
      checks.stop();
      clients.giveUp();
    },
  };
}

/** The driver may override the cluster's routing. */
function drivenBy(view: View): Driven {
  const { cluster } = view;
  const driver = driverOf(cluster);
  const trying = { ...driver, untilServed: true, repeats: knowsRepeats(cluster) };
  return { view: { ...view, cluster: { ...cluster, route: driver.route ?? cluster.route } }, driver, trying };
}

function refused(site: SiteId) {
  return unserved("fail", "SITE_DOWN", `${cityOf(site)} is down: nothing listens there.`);
}

/** Tracks the sites that a city's clients avoid after failed attempts. */
type PassedOver = {
  /** Records an attempt's result. A null error means success. */
  readonly tried: (site: SiteId, error: ErrorCode | null) => void;
  readonly isWell: (site: SiteId) => boolean;
};

type Failed = {
  /** Consecutive failures. */
  count: number;
  /** When it started passing health checks again, or null while it fails them. */
  wellMs: number | null;
  /** The highest write count in the pod when it recovered, which is its catch-up target. */
  needed: number;
};

/** All sites start healthy. `members` returns the pod's sites. */
export function createPassedOver(options: {
  readonly around: Pick<Surroundings, "ask">;
  readonly now: () => number;
  readonly driver: () => Driver | null;
  readonly members: () => readonly SiteId[];
}): PassedOver {
  const { around, now, members } = options;
  const sites = new Map<SiteId, Failed>();

  /** Health check, run whenever the router considers the site. */
  function isBack(site: SiteId, failed: Failed, { backAfterMs, needsCaughtUp }: Driver): boolean {
    const report = around.ask(site);
    if (report === null) {
      failed.wellMs = null;
      return false;
    }
    if (failed.wellMs === null) {
      failed.wellMs = now();
      failed.needed = Math.max(0, ...members().map((member) => around.ask(member)?.writes ?? 0));
    }
    const isCaughtUp = !needsCaughtUp || (report.writes ?? 0) >= failed.needed;
    return isCaughtUp && now() - failed.wellMs >= backAfterMs;
  }

  return {
    tried(site, error) {
      if (error === null) sites.delete(site);
      else if (isPassing(error)) {
        const failed = sites.get(site) ?? { count: 0, wellMs: null, needed: 0 };
        const again = { count: failed.count + 1, wellMs: null, needed: failed.needed };
        sites.set(site, again);
        // When every site has failed, all but the last one are tried again.
        const fall = options.driver()?.fall ?? 1;
        if (members().every((member) => (sites.get(member)?.count ?? 0) >= fall)) {
          sites.clear();
          sites.set(site, again);
        }
      }
    },
    isWell(site) {
      const failed = sites.get(site);
      const driver = options.driver();
      if (failed === undefined || driver === null || failed.count < driver.fall) return true;
      if (!isBack(site, failed, driver)) return false;
      sites.delete(site);
      return true;
    },
  };
}

/** Passes views to a router and runs its health checks at the interval it asks for. */
type CheckTimer = {
  readonly setView: (view: View) => void;
  readonly stop: () => void;
};

/** `after` schedules a callback in ms and returns a cancel function. */
function createCheckTimer(router: Router, after: (ms: number, run: () => void) => () => void): CheckTimer {
  let cancel: (() => void) | null = null;

  function checkLater(): void {
    cancel?.();
    const everyMs = router.checkEveryMs();
    if (everyMs === null) return;
    cancel = after(everyMs, () => {
      router.check();
      checkLater();
    });
  }

  return {
    setView(view) {
      const everyMs = router.checkEveryMs();
      router.setView(view);
      if (router.checkEveryMs() !== everyMs) checkLater();
    },
    stop: () => cancel?.(),
  };
}
