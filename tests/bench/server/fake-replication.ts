import { byteCodec } from "../../../lib/cluster/runtime/codec";
import { createRecorder, type Recorder } from "../../../lib/cluster/runtime/recorder";
import type { ShippingOptions } from "../../../lib/cluster/runtime/shipping";
import type { OpId, SiteId } from "../../../lib/protocol/ids";
import type { SiteMessage } from "../../../lib/protocol/site/message";
import type { View } from "../../../lib/protocol/view";
import { createServerClock } from "../../../server/clock";

/** Interval between each primary's writes. */
export const writeEveryMs = 500;

/** Generates the trace events of log replication without running an engine. */
export type FakeReplication = Pick<Recorder, "stored" | "close"> & {
  /** Records the writes that are due. */
  readonly advance: (view: View) => void;
};

const timing = createServerClock();

/** Uses the production recorder, so the trace has a realistic size. */
export function createFakeReplication(
  site: SiteId,
  pod: readonly SiteId[],
  { firstE, ship }: { readonly firstE: number } & Pick<ShippingOptions, "ship">,
): FakeReplication {
  const openedAt = performance.now();
  const time = () => ({ atMs: performance.now() - openedAt, errMs: 1, wallMs: Date.now() + Math.random() });
  const recorder = createRecorder({
    site,
    index: pod.indexOf(site),
    firstE,
    timing,
    time,
    ship,
    connectionId: () => null,
    onEvent() {},
    onSkipped() {},
  });
  const others = pod.filter((other) => other !== site);
  let lsn = dueLsn();

  function recordAsPrimary(epoch: number): void {
    const write = writeOf(site, epoch, lsn);
    const call = { id: write.op, session: `${site}.a`, f: write.f, key: write.key, arg: write.arg };
    recorder.record({ kind: "invoke", ...call });
    recorder.record({ kind: "append", ...write });
    recorder.record({ kind: "persist", position: write.position, records: 1 });
    recorder.record({ kind: "ok", ...call, value: null, version: write.op, servedBy: site, epoch });
    for (const to of others) recorder.sent(to, appendOf(site));
    for (const from of others) recorder.received(from, ackOf(site), stampOf(pod, lsn));
  }

  /** Without a primary, these messages stand in for anti-entropy. */
  function recordAsReplica({ primary, epoch }: View): void {
    const from = primary ?? others[0] ?? site;
    recorder.received(from, appendOf(from), stampOf(pod, lsn));
    if (primary !== null) {
      const write = writeOf(primary, epoch, lsn - 1);
      recorder.record({ kind: "apply", ...write });
      recorder.record({ kind: "persist", position: write.position, records: 1 });
    }
    recorder.sent(from, ackOf(from));
  }

  return {
    stored: recorder.stored,
    close: recorder.close,
    advance(view) {
      while (lsn < dueLsn()) {
        lsn += 1;
        if (view.primary === site) recordAsPrimary(view.epoch);
        else recordAsReplica(view);
      }
    },
  };
}

/** Encoded sizes of a write's append and ack messages. */
export function messageSizes(leader: SiteId, pod: readonly SiteId[]): { append: number; ack: number } {
  const sizeOf = (m: SiteMessage) => {
    const frame = byteCodec.encode({ m, t: stampOf(pod, 1000) });
    return frame.ok ? frame.value.length : 0;
  };
  return { append: sizeOf(appendOf(leader)) + entryBytes, ack: sizeOf(ackOf(leader)) };
}

const entryBytes = 150;

/** Derived from the wall clock, so that tabs in different processes agree. */
function dueLsn(): number {
  return Math.floor(Date.now() / writeEveryMs) % 10_000_000;
}

function writeOf(leader: SiteId, epoch: number, lsn: number) {
  const opOf = (n: number) => `${leader}.a:${n}` as OpId;
  return {
    op: opOf(lsn),
    key: "news",
    f: "put",
    arg: `news ${lsn}`,
    wallMs: lsn * writeEveryMs,
    epoch,
    position: { epoch, lsn },
    shadow: { [leader]: lsn },
    over: opOf(lsn - 1),
    shows: opOf(lsn),
  };
}

/** Each of these sites has had four events for each write. */
function stampOf(sites: readonly SiteId[], lsn: number) {
  return { row: sites.map(() => 4 * (lsn % 10_000)), hlc: { l: Date.now(), c: 0 } };
}

const term = { epoch: 1, generation: 0 };
const position = { epoch: 1, lsn: 1000 };

function appendOf(leader: SiteId): SiteMessage {
  return { type: "append", ...term, prev: position, prevBy: leader, entries: [], end: position };
}

function ackOf(leader: SiteId): SiteMessage {
  const held = { received: position, receivedBy: leader, flushed: position, flushedBy: leader };
  return { type: "ack", ...term, ...held, appliedLsn: position.lsn };
}
