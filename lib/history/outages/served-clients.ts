import { isUnavailabilityError } from "../../protocol/error-code";
import type { TraceEvent } from "../../protocol/trace";
import type { CompletedOp } from "../operations";
import { type EventOf, isRead, siteOf } from "../outcomes";

/**
 * Clients for whom the cluster is still working. Downtime means that nobody can write, so the pause between two writes
 * of such a client is no outage, however many other clients fail meanwhile.
 */
type ServedClients = {
  readonly add: (event: TraceEvent) => void;
  /** Records a completed write. */
  readonly ended: (write: CompletedOp) => void;
  /** True if this write's client has been served by the same site since its last write, with no sign of trouble. */
  readonly includes: (write: CompletedOp) => boolean;
  /** True if such a client is between two of its regular writes. */
  readonly someAt: (nowMs: number) => boolean;
};

/** A client's last acknowledged write. `everyMs` is the interval since the one before. */
type Client = {
  readonly servedBy: string;
  readonly epoch: number;
  readonly atMs: number;
  readonly everyMs: number;
};

/** `open` lists the operations without an answer. */
export function createServedClients(open: () => Iterable<EventOf<"invoke">>): ServedClients {
  const clients = new Map<string, Client>();

  function forgetSite(site: string | null): void {
    for (const [session, { servedBy }] of clients) if (servedBy === site) clients.delete(session);
  }

  return {
    add(event) {
      if (event.kind === "fault" && (event.verb === "crash" || event.verb === "pause"))
        forgetSite(siteOf(event.fields));
      else if (event.kind === "role" && event.role !== "primary") forgetSite(event.site);
    },
    ended({ call: { session }, end }) {
      if (end.kind === "ok") {
        const { servedBy, epoch, atMs } = end;
        clients.set(session, { servedBy, epoch, atMs, everyMs: atMs - (clients.get(session)?.atMs ?? atMs) });
      } else if (isUnavailabilityError(end.error)) {
        clients.delete(session);
        forgetSite(end.servedBy);
      }
    },
    includes({ call, end }) {
      const client = clients.get(call.session);
      if (client?.servedBy !== end.servedBy || client.epoch !== end.epoch) return false;
      return ![...open()].some(
        ({ session, f, atMs }) => session === call.session && !isRead(f) && atMs < call.atMs,
      );
    },
    someAt: (nowMs) =>
      [...clients.values()].some(({ atMs, everyMs }) => nowMs - atMs <= lateFactor * everyMs),
  };
}

/** A client whose next write is this much later than usual is stuck, or has stopped writing. */
const lateFactor = 1.25;
