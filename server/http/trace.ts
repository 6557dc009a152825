import { pipeline } from "node:stream/promises";
import { err, ok, type Result } from "../../lib/kernel/result";
import { type PodId, podIdSchema } from "../../lib/protocol/ids";
import type { ApiError } from "../../lib/protocol/lab/api-error";
import { seedOf } from "../../lib/protocol/lab/seat";
import type { TraceHeader } from "../../lib/protocol/trace";
import { apiError } from "../api-error";
import { reportTokenOf } from "../lab/class/report";
import type { Lab } from "../lab/lab";
import { createTraceRedactor } from "../lab/redact-trace";
import { type LabState, podOf } from "../lab/state";
import type { Reader } from "../lab/text-visibility";
import { hashSecret, matchesHash } from "../secrets";
import { type LabStore, traceLines } from "../store/lab-store";
import { sendError } from "./respond";
import type { Exchange } from "./router";
import { bearerTokenOf } from "./server-key";

/** Recordings are readable with the lab key, the replay token or the class report token. */
export function canReadRecordings(lab: LabState, secret: string): boolean {
  const hashes = [lab.keyHash, lab.replayTokenHash, hashSecret(reportTokenOf(lab))];
  return hashes.some((hash) => matchesHash(secret, hash));
}

export function identifyReader(lab: Lab, exchange: Exchange): Reader {
  return matchesHash(bearerTokenOf(exchange) ?? "", lab.state().keyHash) ? "teacher" : "room";
}

/** The recorded pod named by `?pod=`. Defaults to the only live pod, or else the only recorded one. */
function recordedPod(lab: Lab, url: string | undefined): Result<PodId, ApiError> {
  const requested = new URL(url ?? "/", "http://lab").searchParams.get("pod");
  const recorded = lab.state().pods.map(({ id }) => id);
  const livePods = lab.pods().map(({ id }) => id);
  const [only] = livePods.length === 1 ? livePods : recorded;
  if (requested === null && only !== undefined && (livePods.length === 1 || recorded.length === 1))
    return ok(only);
  const id = podIdSchema.safeParse(requested);
  if (id.success && recorded.includes(id.data)) return ok(id.data);
  return err(apiError("BAD_REQUEST", `pod: expected one of ${recorded.join(", ")}.`));
}

/** The first line of a pod's trace. */
function traceHeader(lab: Lab, pod: PodId): TraceHeader {
  const { sites, cluster, openedAtMs } = podOf(lab.state(), pod);
  const startedAt = new Date(openedAtMs).toISOString();
  return {
    v: "faultline-trace/1",
    lab: lab.code,
    pod,
    seed: seedOf(pod, openedAtMs),
    config: cluster,
    sites: [...sites],
    startedAt,
  };
}

/** Streams a pod's trace as JSON lines, with back-pressure. */
export async function sendTrace(exchange: Exchange, store: LabStore, lab: Lab): Promise<void> {
  const { request, response } = exchange;
  const recorded = recordedPod(lab, request.url);
  if (!recorded.ok) return sendError(response, recorded.error);
  const pod = recorded.value;
  await lab.pod(pod)?.trace.flush();
  // The teacher's own download is the original, including removed text.
  const redact =
    identifyReader(lab, exchange) === "room"
      ? await createTraceRedactor(store, lab.state(), pod)
      : (lines: string) => lines;
  response.writeHead(200, {
    "Content-Type": "application/x-ndjson; charset=utf-8",
    "Content-Disposition": `attachment; filename="faultline-${lab.code}-${pod}.jsonl"`,
    "Cache-Control": "no-store",
  });
  const lines = async function* () {
    yield redact(`${JSON.stringify(traceHeader(lab, pod))}\n`);
    for await (const batch of traceLines(store, lab.code, pod, podOf(lab.state(), pod).sites))
      yield redact(batch);
  };
  await pipeline(lines, response).catch((error: unknown) => {
    // The client has closed the connection.
    if (!response.destroyed) throw error;
  });
}
