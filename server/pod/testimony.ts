import { createRecent } from "../../lib/history/recent";
import type { SiteId } from "../../lib/protocol/ids";
import type { TraceEvent } from "../../lib/protocol/trace";
import type { View } from "../../lib/protocol/view";
import { cityOf, listOf } from "../../lib/protocol/words";

/**
 * Checks the trace events that tabs report. Students control their tabs and could report anything, so each event is
 * compared with what the server saw and what other sites report. One that contradicts them is not counted; a note in
 * the trace says why.
 */
type Testimony = {
  /** An event that the server recorded itself: others are checked against it. */
  readonly know: (event: TraceEvent) => void;
  /** The events of a seat that are believed, with one note in place of all others. */
  readonly hear: (site: SiteId, events: readonly TraceEvent[]) => readonly TraceEvent[];
};

type Story = Extract<TraceEvent, { readonly id: string }>;

/** Operations and epochs remembered for comparing; what is older is believed. */
const remembered = 20_000;
/** What a page shows of a seat's own words. */
const wordsMost = 500;

export type TestimonyOptions = {
  /** The sites of the pod. */
  readonly sites: readonly SiteId[];
  /** The present reign by the coordinator's word; null where it does not decide who leads. */
  readonly reign: () => Pick<View, "epoch" | "primary"> | null;
  /** When this server process began, in the pod's time: of what happened earlier it may not know. */
  readonly knowsSinceMs: number;
};

export function createTestimony(options: TestimonyOptions): Testimony {
  const leaders = createRecent<number, string>(remembered);
  /** The site that reported an operation first; null once a second one has confirmed it. */
  const tellers = createRecent<string, string | null>(remembered);
  /** The site that was believed to have accepted a write. */
  const authors = createRecent<string, string>(remembered);
  /** The last operation that each session of the edge has begun. */
  const begun = new Map<string, number>();

  function tell(op: string, by: string): void {
    const first = tellers.get(op);
    if (first === undefined) tellers.set(op, by);
    else if (first !== null && first !== by) tellers.set(op, null);
  }

  /** Why this cannot be so; null where nothing speaks against it. */
  function objection(event: TraceEvent): string | null {
    const { site } = event;
    switch (event.kind) {
      case "view":
        return "only the coordinator chooses the primary";
      case "fault":
        return isOwnFault(event) ? null : "a site can report only its own crash and restart";
      case "role":
        return event.role === "primary" ? reignObjection(site, event.epoch) : null;
      case "append":
        return reignObjection(site, event.position.epoch);
      case "discard":
        // Where every site took writes, one that was cut off gives up its own in the epoch of the system after.
        if (authors.get(event.op) === site) return null;
        return tellers.get(event.op) === null || reignObjection(site, event.position.epoch) === null
          ? null
          : "it discarded a write that no other site has seen";
      case "invoke":
      case "ok":
      case "fail":
      case "unknown":
        return strangerObjection(event);
      case "send":
      case "recv":
      case "drop":
      case "duplicate":
        return event.from === site || event.to === site ? null : "it reported a message between other sites";
      case "apply":
      case "persist":
      case "detect":
      case "note":
        return null;
    }
  }

  function reignObjection(site: string, epoch: number): string | null {
    const reign = options.reign();
    if (reign === null) return null;
    if (epoch > reign.epoch) return `the coordinator has not given epoch ${epoch} to anybody`;
    const leader = epoch === reign.epoch ? reign.primary : (leaders.get(epoch) ?? site);
    return leader === null || leader === site
      ? null
      : `the coordinator gave epoch ${epoch} to ${cityOf(leader as SiteId)}`;
  }

  /** A site may report operations of its own clients, and those that others are known to have sent to it. */
  function strangerObjection({ site, session, id, atMs }: Story): string | null {
    const last = begun.get(session);
    if (last !== undefined) return numberOf(id) > last ? "no client requested that operation" : null;
    const [client = ""] = session.split(".");
    const isOfOther = client !== site && options.sites.some((other) => other === client);
    return isOfOther && atMs > options.knowsSinceMs ? "it reported another student's operation" : null;
  }

  return {
    know(event) {
      if (event.kind === "view") {
        // Where many write, or the sites decide, two may rightly lead in one epoch.
        if (event.primary !== null && options.reign() !== null) leaders.set(event.epoch, event.primary);
        else leaders.forget(event.epoch);
      } else if (event.kind === "invoke") {
        tell(event.id, event.site);
        begun.set(event.session, Math.max(numberOf(event.id), begun.get(event.session) ?? 0));
      }
    },
    hear(site, events) {
      const refused: TraceEvent[] = [];
      const why = new Set<string>();
      const believed = events.filter((event) => {
        const against = objection(event);
        if (against === null) {
          if (event.kind === "append" || event.kind === "apply") tell(event.op, site);
          if (event.kind === "append") authors.set(event.op, site);
          return true;
        }
        refused.push(event);
        why.add(against);
        return false;
      });
      // The last one's number, so that the highest number told is also the highest one held.
      const last = refused.at(-1);
      if (last === undefined) return believed.map(inFewWords);
      const text = `${cityOf(site)} contradicts the others, so ${refused.length} of its events were ignored: ${listOf([...why])}.`;
      const note = { ...stampOf(last), kind: "note", text: text.slice(0, wordsMost) } as const;
      return [...believed.map(inFewWords), note].sort((a, b) => a.e - b.e);
    },
  };
}

function numberOf(op: string): number {
  return Number(op.slice(op.lastIndexOf(":") + 1));
}

function isOwnFault({ site, verb, fields }: Extract<TraceEvent, { kind: "fault" }>): boolean {
  const named = fields !== null && typeof fields === "object" && "site" in fields ? fields.site : null;
  return named === site && (verb === "crash" || verb === "restart");
}

function stampOf({ site, e, vc, atMs, errMs, wallMs, hlc }: TraceEvent) {
  return { site, e, vc, atMs, errMs, wallMs, hlc };
}

/** Pages keep and show these sentences: they may not grow with somebody's wish to be seen. */
function inFewWords(event: TraceEvent): TraceEvent {
  if (event.kind === "role" && event.reason.length > wordsMost)
    return { ...event, reason: event.reason.slice(0, wordsMost) };
  if (event.kind === "detect" && event.evidence.length > wordsMost)
    return { ...event, evidence: event.evidence.slice(0, wordsMost) };
  return event;
}
