import type { OpId } from "../../../lib/protocol/ids";
import type { ReplicatedOp } from "../../../lib/protocol/site/replicated-op";
import type { TraceBody } from "../../../lib/protocol/trace";
import { type Mutant, mutateConfig, mutateEngines, mutateInputs, mutateMessages } from "./plant";

const lww = "active-active lww";

function discardEventOf({ opId, op, seq }: ReplicatedOp): TraceBody {
  const why = "This site has started anew.";
  return { kind: "discard", op: opId, key: op.key, position: { epoch: 0, lsn: seq }, why };
}

/** Applies an increment a second time. */
function doubleIncrement({ op, lww }: ReplicatedOp): Partial<ReplicatedOp> {
  if (op.f !== "increment" || lww?.type !== "counter") return {};
  const value = { type: "counter", value: lww.value + op.by } as const;
  return { lww: value, lwwHlc: value };
}

/** Engines that overwrite each received write's stamp. */
function restampOnReceive(stamp: (wall: number) => Partial<ReplicatedOp>) {
  return mutateInputs((input) => {
    if (input.type !== "message" || input.message.type !== "ops") return input;
    const ops = input.message.ops.map((op) => ({ ...op, ...stamp(input.now.wall) }));
    return { ...input, message: { ...input.message, ops } };
  });
}

export const activeActiveMutants: readonly Mutant[] = [
  {
    bug: "anti-entropy digests are dropped",
    rule: "M14",
    row: lww,
    breaks: "settles",
    drags: ["convergence"],
    machines: mutateMessages("digest", () => null),
  },
  {
    bug: "the receiver overwrites a write's timestamp",
    rule: "M3",
    row: lww,
    breaks: "convergence",
    drags: ["settles", "strong-convergence"],
    machines: restampOnReceive((wall) => ({ wallMs: wall })),
  },
  {
    bug: "the receiver overwrites a write's id",
    rule: "M17",
    row: lww,
    breaks: "no-thin-air",
    drags: ["convergence", "settles", "strong-convergence", "accounted", "none-erased"],
    machines: restampOnReceive(() => ({ opId: "nobody:1" as OpId })),
  },
  {
    bug: "a restart discards journalled writes and reports it",
    rule: "M15",
    row: lww,
    breaks: "none-erased",
    drags: ["settles", "convergence", "accounted", "strong-convergence"],
    machines: mutateEngines((engine) => (input) => {
      if (input.type !== "start") return engine.step(input);
      const kept = input.journal.filter(({ type }) => type !== "op");
      const thrown = input.journal.filter((record) => record.type === "op");
      const notes = thrown.map(({ op }) => ({ type: "record", event: discardEventOf(op) }) as const);
      return [...notes, ...engine.step({ ...input, journal: kept })];
    }),
  },
  {
    bug: "a write's Yjs update is lost in transit",
    rule: "M7",
    row: "active-active crdt",
    breaks: "convergence",
    drags: ["settles", "none-erased", "strong-convergence"],
    machines: mutateMessages("ops", (message) => ({
      ...message,
      ops: message.ops.map((op) => (op.op.f === "insert" ? { ...op, update: "" } : op)),
    })),
  },
  {
    bug: "the first increment of a batch counts twice for whoever receives it",
    rule: "M8",
    row: "active-active lww-hlc",
    breaks: "strong-convergence",
    drags: ["settles", "convergence", "accounted"],
    machines: mutateMessages("ops", ({ ops: [first, ...rest], ...message }) => ({
      ...message,
      ops: first === undefined ? [] : [{ ...first, ...doubleIncrement(first) }, ...rest],
    })),
  },
  {
    bug: "sites keep only the latest sibling",
    rule: "M20",
    row: "active-active siblings",
    breaks: "none-silently-lost",
    machines: mutateConfig((cluster) => ({ ...cluster, merge: "lww" })),
  },
  {
    bug: "tombstones expire after 500 ms, even if unreplicated",
    rule: "M80",
    row: "active-active deletions",
    breaks: "none-resurrected",
    drags: ["strong-convergence", "settles", "convergence"],
    faults: ["clog"],
    machines: mutateConfig((cluster) => ({ ...cluster, repair: { ...cluster.repair, tombstoneMs: 500 } })),
  },
  {
    bug: "a write is visible before its causal dependencies",
    rule: "E184",
    row: "active-active causal",
    breaks: "causal",
    drags: ["causal-convergence"],
    machines: mutateConfig((cluster) => ({ ...cluster, causal: false, session: [] })),
  },
  {
    bug: "the receiver overwrites a write's hybrid timestamp",
    rule: "M4",
    row: "active-active causal",
    breaks: "causal-convergence",
    drags: ["settles", "convergence", "strong-convergence"],
    machines: restampOnReceive((wall) => ({ hlc: { l: wall, c: 0 } })),
  },
];
