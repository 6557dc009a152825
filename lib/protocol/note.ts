import type { TraceEvent } from "./trace";

type Recorded = Extract<TraceEvent, { kind: "note" }>;

/** What a `note` reports, which the file format encodes in optional fields. */
export type Note = NonNullable<ReturnType<typeof fromServer | typeof fromSite>>;

/** Null for any other event, for a plain remark, and for a field that its sender has no right to report. */
export function noteIn(event: TraceEvent): Note | null {
  if (event.kind !== "note") return null;
  return event.site === "coordinator" ? fromServer(event) : fromSite(event);
}

function fromServer(note: Recorded) {
  const { canWrite, serverDownMs, blackout, outdated, counted, byHand, stranded, writtenOff } = note;
  if (canWrite !== undefined) {
    const { isInDoubt, isScenario = false, wasUnseen = false } = note;
    const state = isInDoubt ? "unknown" : canWrite ? "up" : "down";
    return { is: "availability", state, isScenario, wasUnseen } as const;
  }
  if (serverDownMs !== undefined) {
    const { isRestart = false, isStoreDown = false } = note;
    return { is: "server-outage", forMs: serverDownMs, isRestart, isStoreDown } as const;
  }
  if (blackout) return { is: "blackout", ...blackout } as const;
  if (outdated) return { is: "upgrade", site: outdated } as const;
  if (writtenOff) return { is: "write-off", sites: writtenOff } as const;
  if (counted) return { is: "checkpoint", totals: counted } as const;
  if (byHand) return { is: "by-hand", ...byHand } as const;
  if (note.joint) return { is: "joint-fault", step: note.joint } as const;
  if (stranded) return { is: "stranded", ...stranded } as const;
  return note.endsRun ? ({ is: "end-of-run" } as const) : null;
}

function fromSite({ holds, begins, direct, archived }: Recorded) {
  if (holds) return { is: "full-copy", holds, seedsGeneration: begins } as const;
  if (direct) return { is: "direct-links", peers: direct } as const;
  return archived === undefined ? null : ({ is: "archive" } as const);
}
