/** Describes real messages for drawing, in the same way for live tabs and for the simulator. */

import type { CoordinatorToSite, SiteToCoordinator } from "../../protocol/coordination/message";
import type { NodeId } from "../../protocol/ids";
import type { WriteOperation } from "../../protocol/operation";
import type { SiteMessage } from "../../protocol/site/message";
import type { EngineSnapshot } from "../engine/types";

/** One message, and what the network did with it. */
export type Transmission = {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: SiteMessage | SiteToCoordinator | CoordinatorToSite;
  readonly tookMs: number;
  readonly isLost: boolean;
  /** A function, because few messages need it. */
  readonly sender?: () => EngineSnapshot | undefined;
};

type Meaning = {
  readonly kind:
    | "heartbeat"
    | "write"
    | "ack"
    | "request"
    | "reply"
    | "election"
    | "release"
    | "promotion"
    | "sync";
  readonly label: string;
  /** The log entry, request or term that it is about, by which a repeat is recognised. */
  readonly subject?: number;
};

export type Flight = Meaning &
  Omit<Transmission, "message" | "sender"> & {
    readonly id: number;
    readonly sentMs: number;
    /** It says nothing new: a keep-alive, a retransmission or a repeated acknowledgement. */
    readonly isRoutine: boolean;
    /** Raft only: its sender's timer, or null from a leader. */
    readonly election?: NonNullable<EngineSnapshot["election"]> | null;
  };

/** The returned function gives null for a message that is not drawn. */
export function createFlightReader(): (sent: Transmission, sentMs: number) => Flight | null {
  const subjects = new Map<string, number | undefined>();
  let id = 0;
  return ({ message, sender, ...transit }, sentMs) => {
    const meaning = meaningOf(message, transit.to);
    if (meaning === null) return null;
    const { kind, label, subject } = meaning;
    const channel = `${transit.from} ${transit.to} ${kind === "election" ? label : kind}`;
    const isRoutine = kind === "heartbeat" || kind === "sync" || subject === (subjects.get(channel) ?? 0);
    // A lost write counts too, or a fenced primary that resends it would seem to be accepting writes.
    if (!transit.isLost || kind === "write") subjects.set(channel, subject);
    const isRaft = ["entries", "entries-reply", "vote-request", "vote"].includes(message.type);
    id += 1;
    return {
      ...transit,
      ...meaning,
      id,
      sentMs,
      isRoutine,
      ...(isRaft && { election: sender?.()?.election ?? null }),
    };
  };
}

const heartbeat: Meaning = { kind: "heartbeat", label: "heartbeat" };
const sync: Meaning = { kind: "sync", label: "sync" };
const ackOf = (lsn: number): Meaning => ({ kind: "ack", label: `got ${lsn}`, subject: lsn });

/** A write that sets a name is labelled with it, which says more than its number. */
function nameSetBy(op: WriteOperation | null | undefined): string | null {
  const value = op?.f === "put" ? op.value : op?.f === "cas" ? op.to : null;
  return typeof value === "string" ? `${op?.key}: ${value}` : null;
}

function meaningOf(message: Transmission["message"], to: NodeId): Meaning | null {
  switch (message.type) {
    case "heartbeat":
      return heartbeat;
    case "beat-reply":
      return null;
    case "release":
      return { kind: "release", label: "goodbye" };
    case "view":
      return message.view.primary === to ? { kind: "promotion", label: "you are primary" } : null;
    case "append":
    case "entries": {
      const last = message.entries.at(-1);
      if (last === undefined) return heartbeat;
      const name = "op" in last ? nameSetBy(last.op) : null;
      return { kind: "write", label: name ?? String(last.lsn), subject: last.lsn };
    }
    case "ops":
      return message.ops.length === 0
        ? sync
        : { kind: "write", label: nameSetBy(message.ops.at(-1)?.op) ?? `+${message.ops.length}` };
    case "quorum-write":
      return { kind: "write", label: `+${message.versions.length}` };
    case "ack":
      return ackOf(message.received.lsn);
    case "entries-reply":
      return message.agrees ? ackOf(message.position.lsn) : sync;
    case "forward":
      return { kind: "request", label: "request", subject: message.request + 1 };
    case "forward-reply":
      return { kind: "reply", label: message.outcome.status === "ok" ? "done" : "error" };
    case "vote-request":
      return { kind: "election", label: message.trial ? "pre-vote" : "elect me", subject: message.epoch };
    case "vote":
      return {
        kind: "election",
        label: !message.granted ? "no" : message.trial ? "go ahead" : "yes",
        subject: message.epoch,
      };
    default:
      return sync;
  }
}
