import { receiveHlc, sendHlc, zeroHlc } from "../../cluster/clock/hlc";
import { mergeVectors, tickVector } from "../../cluster/clock/vector";
import { createDigest } from "../../kernel/digest";
import { immutableBytes } from "../../kernel/json";
import type { NodeId } from "../../protocol/ids";
import type { CausalStamp } from "../../protocol/site/message";
import type { TraceBody, TraceEvent, TraceHeader } from "../../protocol/trace";
import type { Vector } from "../../protocol/vector";

/**
 * Trace level. `whole` keeps every event, causal stamps and a digest. `outline` keeps only what a report needs,
 * omitting stamps and messages unrelated to an operation.
 */
export type Detail = "whole" | "outline";

/** The events of all nodes, timed by the simulator's true clock. */
export type Trace = {
  readonly detail: Detail;
  /** Records a message event. An outline keeps it only if it concerns an operation. */
  readonly recordMessage: (node: NodeId, kind: MessageKind, traced: TracedMessage) => void;
  readonly record: (node: NodeId, body: TraceBody) => void;
  /** A node's current causal stamp, attached to every message it sends. */
  readonly stamp: (node: NodeId) => CausalStamp;
  /** Merges the stamp of a received message. */
  readonly witness: (node: NodeId, stamp: CausalStamp) => void;
  readonly events: () => readonly TraceEvent[];
  /** Digest of the trace file's contents so far. Equal digests mean identical runs. Empty for an outline. */
  readonly digest: () => string;
};

type MessageKind = "send" | "recv" | "drop" | "duplicate";
/** A message labelled for the trace with its type and operation id, if any. */
export type TracedMessage = {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly name: string;
  readonly opId: string | undefined;
  readonly message: unknown;
};

type Stamp = CausalStamp & { readonly vc: Vector };
const noStamp: Stamp = { vc: {}, hlc: zeroHlc };

/** The true time, and what a node's own wall clock shows. */
type Time = { readonly nowMs: () => number; readonly wallMs: (node: NodeId) => number };

export function createTrace(header: TraceHeader, time: Time, detail: Detail = "whole"): Trace {
  return detail === "whole" ? createFullTrace(header, time) : createOutline(time);
}

function createOutline(time: Time): Trace {
  const events: TraceEvent[] = [];
  const hlc: [number, number] = [zeroHlc.l, zeroHlc.c];
  const { vc } = noStamp;

  function record(site: NodeId, body: TraceBody): void {
    if (body.kind === "persist") return;
    const [atMs, wallMs] = [time.nowMs(), time.wallMs(site)];
    events.push({ site, e: events.length + 1, vc, atMs, errMs: 0, wallMs, hlc, ...body });
  }

  return {
    detail: "outline",
    record,
    recordMessage(node, kind, { from, to, name, opId }) {
      if (opId === undefined) return;
      const [e, atMs, wallMs] = [events.length + 1, time.nowMs(), time.wallMs(node)];
      const msg = `${name} ${opId}`;
      events.push({ site: node, e, vc, atMs, errMs: 0, wallMs, hlc, kind, from, to, msg, size: 0 });
    },
    stamp: () => noStamp,
    witness: () => undefined,
    events: () => events,
    digest: () => "",
  };
}

function createFullTrace(header: TraceHeader, time: Time): Trace {
  const stamps = new Map<NodeId, Stamp>();
  const events: TraceEvent[] = [];
  const currentStamp = (node: NodeId): Stamp => stamps.get(node) ?? noStamp;

  function record(node: NodeId, body: TraceBody): void {
    const [atMs, wallMs] = [time.nowMs(), time.wallMs(node)];
    const before = currentStamp(node);
    const vc = tickVector(before.vc, node);
    const hlc = sendHlc(before.hlc, wallMs);
    stamps.set(node, { vc, hlc });
    events.push({ site: node, e: vc[node] ?? 1, vc, atMs, errMs: 0, wallMs, hlc: [hlc.l, hlc.c], ...body });
  }

  return {
    detail: "whole",
    record,
    recordMessage(node, kind, { from, to, name, opId, message }) {
      const msg = opId === undefined ? name : `${name} ${opId}`;
      record(node, { kind, from, to, msg, size: immutableBytes(message) });
    },
    stamp: currentStamp,
    witness(node, seen) {
      const before = currentStamp(node);
      const hlc = receiveHlc(before.hlc, seen.hlc, time.wallMs(node));
      stamps.set(node, { vc: mergeVectors(before.vc, seen.vc ?? {}), hlc });
    },
    events: () => events,
    digest() {
      const digest = createDigest();
      for (const line of [header, ...events]) digest.update(`${JSON.stringify(line)}\n`);
      return digest.hex();
    },
  };
}
