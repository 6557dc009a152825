import * as z from "zod/mini";
import { createDeltaDecoder } from "../../kernel/changes";
import { err } from "../../kernel/result";
import { podIdSchema, siteIdSchema } from "../../protocol/ids";
import type { ApiError } from "../../protocol/lab/api-error";
import { experimentSchema, listedExperimentSchema } from "../../protocol/lab/experiment";
import { sinceFaultSchema } from "../../protocol/lab/since";
import { labSnapshotSchema, podSnapshotSchema } from "../../protocol/lab/snapshot";
import { teacherSnapshotSchema } from "../../protocol/lab/teacher";
import { createEventLog } from "../../protocol/lab/timeline";
import {
  type LabClientEvents,
  type LabServerEvents,
  type SocketAuth,
  socketAuthSchema,
} from "../../protocol/lab/wire";
import { outcomeSchema } from "../../protocol/operation";
import { type TraceEvent, traceEventSchema } from "../../protocol/trace";
import { apiErrorSchema, isRetryableApiError } from "../disk/claim";
import { createPacedStore } from "../paced-store";
import type { LabClient, LabView } from "../view-model";
import { openManager, openPlane, refusalOf, withValidated } from "./plane";
import { followUpgrade } from "./upgrade";

const snapshotSchema = z.extend(labSnapshotSchema, {
  teacher: z.nullable(teacherSnapshotSchema),
  experiments: z.optional(z.array(experimentSchema)),
  experimentList: z.optional(z.array(listedExperimentSchema)),
  reportToken: z.optional(z.string()),
  pods: z.array(z.extend(podSnapshotSchema, { since: z.optional(sinceFaultSchema) })),
});

/** The server normally replies within 2 s. */
const commandTimeoutMs = 5_000;
/** A change of system may wait for a lease to expire, which takes up to a minute. */
const configureTimeoutMs = 70_000;
const timelineSchema = z.object({ pod: podIdSchema, events: z.array(traceEventSchema) });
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
const unreachableError: ApiError = {
  code: "UNAVAILABLE",
  message: "The lab server is unreachable, so the command was not run.",
};

/** A live connection to a lab for the console (with the lab's key) or the projector (without). Create one per page. */
export function createLabClient(options: { readonly code: string; readonly key?: string }): LabClient {
  let view: LabView = { phase: "connecting" };
  let timeline: Readonly<Record<string, readonly TraceEvent[]>> = {};
  const store = createPacedStore<LabView>(() => view);
  const decodeDelta = createDeltaDecoder();
  const auth = buildAuth(options);
  const control = openPlane<LabServerEvents, LabClientEvents>(
    openManager(options.code),
    "control",
    () => auth,
  );

  function setView(next: LabView): void {
    view = next;
    store.touch();
  }

  function close(last: LabView): void {
    control.disconnect();
    setView(last);
  }

  function onTimeline({ pod, events }: z.infer<typeof timelineSchema>): void {
    timeline = { ...timeline, [pod]: withEvents(timeline[pod] ?? [], events) };
    if (view.phase === "open") setView({ ...view, timeline });
  }

  control.on("connect", () => {
    if (view.phase === "open") setView({ ...view, server: "connected" });
  });
  control.on("version", (version: unknown) =>
    followUpgrade(version, { afterMs: 0, isConnected: () => control.connected }),
  );
  control.on("disconnect", () => {
    if (view.phase === "open") setView({ ...view, server: "away" });
  });
  control.on("connect_error", (error) => {
    const refusal = refusalOf(error);
    if (refusal === null || isRetryableApiError(refusal)) return;
    close(refusal.ended ? { phase: "over", why: "lab-ended" } : { phase: "refused", error: refusal });
  });
  control.on("snapshot", (changes: unknown) =>
    withValidated(snapshotSchema, decodeDelta(changes), ignore, (snapshot) =>
      setView({ phase: "open", server: "connected", snapshot, timeline }),
    ),
  );
  control.on("timeline", (value: unknown) => withValidated(timelineSchema, value, ignore, onTimeline));
  control.on("revoked", () => close({ phase: "over", why: "lab-ended" }));
  control.connect();

  return {
    store,
    command: async (body) => {
      if (!control.connected) return err(unreachableError);
      const answer: unknown = await control
        .timeout(body.do === "configure" ? configureTimeoutMs : commandTimeoutMs)
        .emitWithAck("command", body)
        .catch(() => err(unreachableError));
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
  const known = new Set(old.map(eventKey));
  const fresh = events.filter((event) => !known.has(eventKey(event)));
  if (fresh.length === 0) return old;
  const log = createEventLog();
  for (const event of [...old, ...fresh].sort((a, b) => a.atMs - b.atMs)) log.add(event);
  return log.events();
}

function eventKey({ site, e, atMs }: TraceEvent): string {
  return `${site}:${e}:${atMs}`;
}

/** A message that does not match its schema comes from a server of another version, and is ignored. */
function ignore(): void {}

function buildAuth({ code, key }: { readonly code: string; readonly key?: string }): SocketAuth {
  const credentials = key === undefined ? { as: "screen", code } : { as: "console", code, key };
  const known = socketAuthSchema.safeParse(credentials);
  // Send a malformed code or key anyway, so that the server supplies the error message.
  return known.success ? known.data : (credentials as SocketAuth);
}
