import { type EventOf, isRead } from "../../cluster/trace/outcomes";
import { createRecent } from "../../kernel/recent";
import { authorOf } from "../../protocol/seat-name";
import type { TraceEvent } from "../../protocol/trace";

/** A student's write that was routed to a site. It has no `end` while it is pending. */
export type RoutedWrite = {
  readonly seat: string;
  readonly call: EventOf<"invoke">;
  end?: Extract<TraceEvent, { kind: "ok" }> | Extract<TraceEvent, { error: string }>;
};

export type RoutedWrites = ReturnType<typeof createRoutedWrites>;

const maxWrites = 6_000;

export function createRoutedWrites() {
  const writes = createRecent<string, RoutedWrite>(maxWrites);
  return {
    add(event: TraceEvent): void {
      if (event.site !== "edge" || !("session" in event) || isRead(event.f)) return;
      const seat = authorOf(event.session);
      if (seat === null) return;
      const write = writes.get(event.id);
      if (event.kind === "invoke") writes.set(event.id, { seat, call: event });
      else if (write !== undefined) write.end = event;
    },
    /** In the order in which they were sent. */
    until: (atMs: number) => [...writes.entries.values()].filter(({ call }) => call.atMs <= atMs),
  };
}
