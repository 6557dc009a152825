import * as z from "zod/mini";
import { createFollower } from "../../kernel/changes";
import { err } from "../../kernel/result";
import { podIdSchema, siteIdSchema } from "../../protocol/ids";
import { labPictureSchema } from "../../protocol/lab/picture";
import {
  type ApiError,
  type LabClientEvents,
  type LabServerEvents,
  type SocketAuth,
  socketAuthSchema,
} from "../../protocol/lab/wire";
import { outcomeSchema } from "../../protocol/operation";
import { type TraceEvent, traceEventSchema } from "../../protocol/trace";
import { apiErrorSchema, isPassing } from "../disk/claim";
import { createPacedStore } from "../paced-store";
import type { LabClient, LabView } from "../view-model";
import { checked, openManager, openPlane, refusalOf } from "./plane";
import { followUpgrade } from "./upgrade";

const timelineKept = 500;
/** The server normally replies within 2 s. */
const commandMs = 5_000;
const timelineSchema = z.object({
  pod: podIdSchema,
  events: z.array(traceEventSchema).check(z.maxLength(500)),
});
const commandDoneSchema = z.discriminatedUnion("ok", [
  z.object({
    ok: z.literal(true),
    value: z.object({
      tookMs: z.number(),
      unreached: z.array(siteIdSchema),
      outcome: z.optional(outcomeSchema),
      follows: z.nullable(z.string()),
    }),
  }),
  z.object({ ok: z.literal(false), error: apiErrorSchema }),
]);
const away: ApiError = {
  code: "UNAVAILABLE",
  message: "The lab server is unreachable, so the command was not run.",
};

/** A live connection to a lab for the console (with the lab's key) or the projector (without). Create one per page. */
export function createLabClient(options: { readonly code: string; readonly key?: string }): LabClient {
  let view: LabView = { phase: "connecting" };
  let timeline: Readonly<Record<string, readonly TraceEvent[]>> = {};
  const store = createPacedStore<LabView>(() => view);
  const follow = createFollower();
  const auth = authOf(options);
  const control = openPlane<LabServerEvents, LabClientEvents>(
    openManager(options.code),
    "control",
    () => auth,
  );

  function become(next: LabView): void {
    view = next;
    store.touch();
  }

  function close(last: LabView): void {
    control.disconnect();
    become(last);
  }

  function told({ pod, events }: z.infer<typeof timelineSchema>): void {
    timeline = { ...timeline, [pod]: withEvents(timeline[pod] ?? [], events) };
    if (view.phase === "open") become({ ...view, timeline });
  }

  control.on("connect", () => {
    if (view.phase === "open") become({ ...view, server: "connected" });
  });
  control.on("version", (version: unknown) =>
    followUpgrade(version, { afterMs: 0, isConnected: () => control.connected }),
  );
  control.on("disconnect", () => {
    if (view.phase === "open") become({ ...view, server: "away" });
  });
  control.on("connect_error", (error) => {
    const refusal = refusalOf(error);
    if (refusal === null || isPassing(refusal)) return;
    const ended = view.phase === "open" && refusal.code === "LAB_NOT_FOUND";
    close(ended ? { phase: "over", why: "lab-ended" } : { phase: "refused", error: refusal });
  });
  control.on("picture", (changes: unknown) =>
    checked(labPictureSchema, follow(changes), ignore, (picture) =>
      become({ phase: "open", server: "connected", picture, timeline }),
    ),
  );
  control.on("timeline", (value: unknown) => checked(timelineSchema, value, ignore, told));
  control.on("over", () => close({ phase: "over", why: "lab-ended" }));
  control.connect();

  return {
    store,
    command: async (body) => {
      if (!control.connected) return err(away);
      const answer: unknown = await control
        .timeout(commandMs)
        .emitWithAck("command", body)
        .catch(() => err(away));
      const done = commandDoneSchema.safeParse(answer);
      if (!done.success)
        return err({ code: "UNAVAILABLE", message: "The lab server sent an unexpected response." });
      if (!done.data.ok) return err(done.data.error);
      const { outcome, ...rest } = done.data.value;
      return { ok: true, ...rest, ...(outcome === undefined ? {} : { outcome }) };
    },
    close: () => {
      control.disconnect();
      store.close();
    },
  };
}

/**
 * Merges new events in time order. Tabs upload in batches, and the server resends recent events on every connection.
 */
function withEvents(old: readonly TraceEvent[], events: readonly TraceEvent[]): readonly TraceEvent[] {
  const known = new Set(old.map(eventName));
  const fresh = events.filter((event) => !known.has(eventName(event)));
  if (fresh.length === 0) return old;
  return [...old, ...fresh].sort((a, b) => a.atMs - b.atMs).slice(-timelineKept);
}

function eventName({ site, e, atMs }: TraceEvent): string {
  return `${site}:${e}:${atMs}`;
}

/** A message that does not match its schema comes from a server of another version, and is ignored. */
function ignore(): void {}

function authOf({ code, key }: { readonly code: string; readonly key?: string }): SocketAuth {
  const proof = key === undefined ? { as: "screen", code } : { as: "console", code, key };
  const known = socketAuthSchema.safeParse(proof);
  // Send a malformed code or key anyway, so that the server supplies the error message.
  return known.success ? known.data : (proof as SocketAuth);
}
