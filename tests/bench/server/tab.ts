import { PacketType } from "socket.io-parser";
import type { LinkInfo } from "../../../lib/cluster/net/link";
import { createBundler, RelayDecoder, RelayEncoder } from "../../../lib/cluster/net/relay-parser";
import { relayedBeats } from "../../../lib/cluster/net/site-link";
import { deflateBatch } from "../../../lib/cluster/runtime/trace-batch";
import { createReporter, reportEveryMs } from "../../../lib/cluster/site/report";
import type { CoordinatorToSite, Heartbeat } from "../../../lib/protocol/coordination/message";
import type { SiteId } from "../../../lib/protocol/ids";
import { planes, type RelayedFrame } from "../../../lib/protocol/lab/wire";
import type { Outcome } from "../../../lib/protocol/operation";
import { origin as beginning } from "../../../lib/protocol/position";
import type { View } from "../../../lib/protocol/view";
import { whyRelayed } from "../../../server/pod/direct-paths";
import { createFakeReplication, type FakeReplication, messageSizes, writeEveryMs } from "./fake-replication";
import { openPlainSocket } from "./plain-socket";

/** A claimed seat: its credentials, its site and its pod's members. */
export type Ticket = {
  readonly auth: { readonly code: string; readonly incarnation: number };
  readonly site: string;
  readonly pod: readonly string[];
};

/** Traffic in both directions since the last reset. */
export type Tally = {
  /** Each frame counts as one, however many travel together. */
  messages: number;
  /** How many of the messages were snapshots or timelines. */
  updates: number;
  updateBytes: number;
  /** From sending a heartbeat to its answer. */
  repliesMs: number[];
};

export function emptyTally(): Tally {
  return { messages: 0, updates: 0, updateBytes: 0, repliesMs: [] };
}

const encoder = new RelayEncoder();
/** A keep-alive frame. */
const probe = new Uint8Array(29);

/**
 * A fake tab without engine or UI that reproduces a seat's message rates and sizes. It counts snapshots without
 * parsing them, so that a thousand tabs fit on the server's machine.
 */
export async function openTab(
  origin: string,
  { auth, site, pod }: Ticket,
  { tally, heartbeatMs }: { readonly tally: Tally; readonly heartbeatMs: number },
): Promise<{ readonly close: () => void }> {
  let view: View | null = null;
  let beats = 0;
  let replication: FakeReplication | null = null;
  const sizes = messageSizes(site as SiteId, pod as readonly SiteId[]);
  const [entry, receipt] = [new Uint8Array(sizes.append), new Uint8Array(sizes.ack)];

  function send(packet: string): void {
    tally.messages += 1;
    main.send(packet);
  }

  function beat(): void {
    beats += 1;
    const heartbeat = {
      type: "heartbeat",
      incarnation: auth.incarnation,
      beat: beats,
      sentMono: performance.now(),
      viewNumber: view?.number ?? 0,
      epoch: view?.epoch ?? 0,
      generation: view?.generation ?? 0,
      role: isPrimary() ? "primary" : "replica",
      position: beginning,
      disk: 1,
      seenDigest: "",
      syncSet: [],
      hidden: false,
      appliedLsn: 0,
      upstream: null,
      peers: [],
    } satisfies Heartbeat;
    send(`42${planes.coordination},${JSON.stringify(["message", heartbeat])}`);
  }

  const isPrimary = () => view?.primary === site;

  function onPacket(packet: Buffer): void {
    tally.messages += 1;
    const head = packet.toString("latin1", 0, 40);
    if (updates.test(head)) {
      tally.updates += 1;
      tally.updateBytes += packet.length;
    } else if (head.startsWith(`42${planes.coordination}`)) {
      const [, message] = JSON.parse(packet.toString().slice(planes.coordination.length + 3));
      onCoordinator(message);
    } else if (head.startsWith(stored)) onStored(Number.parseInt(head.slice(stored.length), 10));
    else {
      const request = /^42(\/\w+),(\d+)\["(faults|request)",/.exec(head);
      if (request !== null)
        send(`43${request[1]},${request[2]}${JSON.stringify([answerTo(packet.toString())])}`);
    }
  }

  function onCoordinator(message: CoordinatorToSite): void {
    if (message.type === "beat-reply") tally.repliesMs.push(performance.now() - message.sentMono);
    else if (message.type === "view") {
      view = message.view;
      beat();
    }
  }

  function ship(...batch: Parameters<typeof deflateBatch>): void {
    send(`42${planes.control},1${JSON.stringify(["trace", "pod-1", deflateBatch(...batch)])}`);
  }

  /** The first acknowledgement gives the event number at which the trace resumes. */
  function onStored(upTo: number): void {
    replication ??= createFakeReplication(site as SiteId, pod as readonly SiteId[], {
      firstE: upTo + 1,
      ship,
    });
    replication.stored(upTo);
  }

  /** Acknowledges fault updates by version and accepts every operation. */
  function answerTo(packet: string): number | Outcome {
    const [event, body] = JSON.parse(packet.slice(packet.indexOf("[")));
    const seen = { version: null, servedBy: site as SiteId, epoch: 1, position: beginning };
    return event === "faults" ? body.version : { status: "ok", value: body.op.value ?? null, ...seen };
  }

  const main = await openPlainSocket(origin, auth.code, onPacket);
  const { control, coordination, edge, relay } = planes;
  await Promise.all([control, coordination, edge].map((plane) => main.join(plane, auth)));
  // Start heartbeats before connecting to the relay, which may be slow.
  const stopBeating = staggeredInterval(beat, heartbeatMs);
  const bundler = createBundler((bundle) => {
    const [packet] = encoder.encode({ type: PacketType.EVENT, nsp: relay, data: ["frames", bundle] });
    bulk.send(packet as Uint8Array);
  }, queueMicrotask);
  const decoder = new RelayDecoder().on("decoded", ({ data }) => data[1].forEach(onFrame));
  const bulk = await openPlainSocket(origin, auth.code, (packet, isText) => {
    if (!isText) return decoder.add(packet);
    const id = /^42\/\w+,(\d+)\["receipt"/.exec(packet.toString())?.[1];
    if (id !== undefined) bulk.send(`43${relay},${id}[]`);
  });
  await bulk.join(relay, { ...auth, site });

  const relayedPeers = relayedPeersOf(site, pod);
  let frames = 0;
  /** Fractional keep-alives due. The random start staggers the tabs. */
  let owed = Math.random();

  function sendViaRelay(to: string, bytes: Uint8Array): void {
    tally.messages += 1;
    bundler.add({ site: to as SiteId, incarnation: auth.incarnation, bytes });
  }

  /** Sends each relayed peer a ping and a reply every `relayedBeats` seconds. */
  function sendKeepAlives(): void {
    owed += (2 * relayedPeers.length) / relayedBeats;
    for (; owed >= 1; owed -= 1) {
      frames += 1;
      sendViaRelay(relayedPeers[frames % relayedPeers.length] ?? "", probe);
    }
  }

  /** The primary sends its log to every replica, which acknowledges in `onFrame`. */
  function replicate(): void {
    if (view !== null) replication?.advance(view);
    if (isPrimary()) for (const to of relayedPeers) sendViaRelay(to, entry);
  }

  function onFrame({ bytes }: RelayedFrame): void {
    tally.messages += 1;
    if (bytes.length < entry.length || view === null || view.primary === null) return;
    sendViaRelay(view.primary, receipt);
  }

  const report = createReporter((status) => send(`42${control},${JSON.stringify(["report", status])}`));
  const healthyReport = reportFrom(site, pod);
  const stops = [
    staggeredInterval(sendKeepAlives, 1_000),
    staggeredInterval(replicate, writeEveryMs),
    stopBeating,
    staggeredInterval(() => report(origin, healthyReport), reportEveryMs),
    () => replication?.close(),
  ];
  setTimeout(() => ship([], []), Math.random() * reportEveryMs);
  return {
    close() {
      for (const stop of stops) stop();
      for (const socket of [main, bulk]) socket.close();
    },
  };
}

/** An interval with a random phase. These tabs open together, so all primaries would otherwise write at once. */
function staggeredInterval(run: () => void, everyMs: number): () => void {
  let timer = setTimeout(() => {
    run();
    timer = setInterval(run, everyMs);
  }, Math.random() * everyMs);
  return () => clearTimeout(timer);
}

const updates = new RegExp(`^42${planes.control},\\["(picture|timeline)"`);
const stored = `43${planes.control},1[`;

/** The pod members that this tab reaches only through the relay. */
function relayedPeersOf(site: string, pod: readonly string[]): readonly string[] {
  return pod.filter((other) => other !== site && relayReasonOf(site, other, pod) !== null);
}

function relayReasonOf(site: string, other: string, pod: readonly string[]): string | null {
  return whyRelayed(site as SiteId, other as SiteId, { members: pod as readonly SiteId[], bots: new Set() });
}

/** The status report of a healthy seat. */
function reportFrom(site: string, pod: readonly string[]) {
  const links = pod
    .filter((other) => other !== site)
    .map((to): LinkInfo => {
      const relayReason = relayReasonOf(site, to, pod);
      return {
        to: to as SiteId,
        status: "up",
        via: relayReason === null ? "direct" : "relay",
        rttMs: 20,
        relayReason,
      };
    });
  const engine = { lagOps: 0, diverged: null };
  return { engine, links, rates: new Map(), cannotWrite: null };
}
