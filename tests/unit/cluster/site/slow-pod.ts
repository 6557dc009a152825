import { allParts } from "@/lib/cluster/engine/all-parts";
import type { RelayEvents } from "@/lib/cluster/net/relay";
import { resolveCluster } from "@/lib/cluster/presets/cluster";
import { createCoordinatorHost } from "@/lib/cluster/runtime/coordinator-host";
import { createMemoryDisk } from "@/lib/cluster/runtime/disk";
import { requestWithTimeout } from "@/lib/cluster/runtime/requests";
import { createLinkedSite } from "@/lib/cluster/site/linked-site";
import { must } from "@/lib/kernel/assert";
import type { ClusterPatch } from "@/lib/protocol/cluster";
import { noFaults } from "@/lib/protocol/faults";
import { opIdOf, type SessionId, type SiteId } from "@/lib/protocol/ids";
import { clientTimeoutMs } from "@/lib/protocol/limits";
import type { Outcome } from "@/lib/protocol/operation";
import { newSession } from "@/lib/protocol/session-token";
import { createSchedule, type Schedule } from "@/lib/simulator/sim/schedule";

const latencyMs = 5;
const session = "class" as SessionId;
const noop = () => {};

function fail(why: unknown): never {
  throw new Error(JSON.stringify(why));
}

/** An event loop in virtual time. Tasks run in the order in which they fall due, and `spend` delays all later ones. */
function createThread(schedule: Schedule) {
  const tasks: (() => void)[] = [];
  const socket: (() => void)[] = [];
  let freeAt = 0;
  const now = () => Math.max(freeAt, schedule.nowMs());
  const fromNow = (ms: number, run: () => void) => schedule.after(now() - schedule.nowMs() + ms, run);

  function runNext(): void {
    tasks[0]?.();
    tasks.shift();
    if (tasks.length > 0) fromNow(0, runNext);
  }

  function after(ms: number, run: () => void): () => void {
    let task = run;
    fromNow(ms, () => {
      tasks.push(() => task());
      if (tasks.length === 1) fromNow(0, runNext);
    });
    return () => {
      task = noop;
    };
  }

  function readSocket(): void {
    socket.shift()?.();
    if (socket.length > 0) after(0, readSocket);
  }

  return {
    now,
    after,
    spend(ms: number) {
      freeAt = now() + ms;
    },
    /** Like Chromium, it takes one message from a WebSocket per turn, so timers overtake the socket's backlog. */
    receive(handle: () => void) {
      socket.push(handle);
      if (socket.length === 1) after(0, readSocket);
    },
  };
}

/** The CPU time of each engine input, of appending a write, and of reading a frame from the socket. */
export type Costs = { readonly inputMs: number; readonly appendMs: number; readonly frameMs?: number };

/** Live sites, with their real links and scheduling, each on a virtual thread. The first leads, and is the slow one. */
export function createSlowPod(size: number, patch: ClusterPatch) {
  const cluster = resolveCluster(patch);
  if (!cluster.ok) fail(cluster.error);
  const schedule = createSchedule();
  const ids = Array.from({ length: size }, (_, index) => `site-${index}` as SiteId);
  const relays = new Map<SiteId, RelayEvents>();
  let costs: Costs = { inputMs: 0, appendMs: 0 };
  let votes = 0;
  const nodes = ids.map(createNode);
  const nodeAt = (index: number) => must(nodes[index], "a site of the pod");
  const nodeOf = (site: SiteId) => nodeAt(ids.indexOf(site));

  function createNode(site: SiteId, index: number) {
    const thread = createThread(schedule);
    const spend = (cost: keyof Costs) => thread.spend(index === 0 ? (costs[cost] ?? 0) : 0);
    const transmit = (arrive: () => void) =>
      schedule.after(thread.now() - schedule.nowMs() + latencyMs, arrive);
    const linked = createLinkedSite({
      identity: { site, index, seed: 1, incarnation: 1, receipts: "none" },
      parts: allParts,
      recorder: {
        record: ({ kind }) => kind === "append" && spend("appendMs"),
        lastChangeE: () => 0,
        stamp: () => ({ vc: {}, hlc: { l: 0, c: 0 } }),
        sent: noop,
        received: noop,
        dropped: noop,
        stored: noop,
        flush: noop,
        close: noop,
      },
      disk: createMemoryDisk(thread.after),
      // The host reads this clock once for each input.
      now() {
        spend("inputMs");
        return { mono: thread.now(), wall: thread.now() };
      },
      after: thread.after,
      coordinate(message): void {
        transmit(() => coordinator.input((mono) => ({ type: "message", mono, from: site, message })));
      },
      onReportDue: noop,
      setClock: noop,
      onChange: noop,
      onDropped: fail,
      onStopped: fail,
      network: {
        timing: thread,
        makePeerConnection: null,
        sendSignal: noop,
        openRelay(events) {
          relays.set(site, events);
          return {
            isReachable: () => true,
            isIdle: () => true,
            close: noop,
            send(to, _lane, frame): boolean {
              const receive = () => relays.get(to.site)?.onFrame({ site, incarnation: 1 }, frame);
              transmit((): void => nodeOf(to.site).receive(receive));
              return true;
            },
          };
        },
      },
    });
    const receive = (handle: () => void) =>
      thread.receive(() => {
        spend("frameMs");
        handle();
      });
    return { thread, linked, receive };
  }

  const coordinator = createCoordinatorHost(
    { sites: ids, cluster: cluster.value, memory: null },
    {
      timing: { now: schedule.nowMs, after: schedule.after },
      remember: (_, done) => done(true),
      send(site, message) {
        const { thread, linked } = nodeOf(site);
        thread.after(latencyMs, () => linked.runtime.coordination(message));
      },
      record: noop,
      onView: noop,
      fence: noop,
      onFailed: fail,
    },
  );
  for (const site of ids) {
    const { linked } = nodeOf(site);
    linked.setFaults(noFaults);
    linked.setPeers(ids.map((peer) => ({ site: peer, incarnation: 1, relayed: "a test has no WebRTC" })));
    linked.start([]);
    coordinator.input((mono) => ({ type: "connected", mono, site, incarnation: 1 }));
  }
  const wait = (ms: number) => schedule.runUntil(schedule.nowMs() + ms);
  wait(2_000);

  const answers: (Outcome & { readonly tookMs: number })[] = [];
  return {
    answers,
    wait,
    site: (index: number) => nodeAt(index).linked,
    setCosts(next: Costs) {
      costs = next;
    },
    vote(index: number) {
      const { thread, linked } = nodeAt(index);
      const startMs = schedule.nowMs();
      votes += 1;
      const op = { f: "increment", key: "votes", by: 1 } as const;
      const request = {
        opId: opIdOf(session, votes),
        session,
        op,
        token: newSession,
        deadlineMs: clientTimeoutMs,
      };
      thread.after(0, () =>
        requestWithTimeout(linked.runtime, thread.after, request, (outcome) =>
          answers.push({ ...outcome, tookMs: thread.now() - startMs }),
        ),
      );
    },
  };
}
