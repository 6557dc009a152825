import * as z from "zod/mini";
import { err, ok, type Result } from "@/lib/kernel/result";
import { type ApiError, apiErrorCodes } from "@/lib/protocol/lab/api-error";
import type { Lesson } from "@/lib/teaching/lesson/schema";

const createdSchema = z.object({
  code: z.string(),
  key: z.string(),
  replayToken: z.string(),
  consoleUrl: z.string(),
  joinUrls: z.array(z.string()),
});
/** The response to creating a lab. Anyone who holds `key` has the teacher's rights. */
export type CreatedLab = z.infer<typeof createdSchema>;

const errorResponseSchema = z.object({
  error: z.object({ code: z.enum(apiErrorCodes), message: z.string(), ended: z.exactOptional(z.boolean()) }),
});
const unavailableError: ApiError = { code: "UNAVAILABLE", message: "The lab server cannot be reached." };

/** `again` is the code of a lab to start afresh. */
type LessonSource =
  | { readonly lesson: string | Lesson }
  | { readonly again: string; readonly labKey: string };

/** A lab runs either a lesson or a preset on its own. */
export type NewLabRequest =
  | (LessonSource & { readonly deadlines?: false; readonly ttlMinutes?: number })
  | { readonly title?: string; readonly preset: string; readonly sites: number }
  | { readonly title?: string; readonly preset?: string; readonly oneCluster: true }
  | { readonly title: string; readonly kind: "try"; readonly latencyMs: number };

/** A lab for `/practice`. It holds no class's work, so it is kept for only a day. */
export function rehearsalOf(source: LessonSource): NewLabRequest {
  return { ...source, deadlines: false, ttlMinutes: 24 * 60 };
}

export function checkCreateKey(key: string): Promise<Result<unknown, ApiError>> {
  return fetchJson("/api/create-key", { headers: { authorization: `Bearer ${key}` } }, z.unknown());
}

/** `serverKey` is empty if this browser has none. The server's own computer usually needs none. */
export function createLab(request: NewLabRequest, serverKey: string): Promise<Result<CreatedLab, ApiError>> {
  const createKey = serverKey.trim();
  if (!("again" in request)) return postLab("/api/labs", createKey, request);
  const { again, labKey, ...settings } = request;
  return postLab(`/api/labs/${again}/again`, labKey, { ...settings, createKey });
}

function postLab(path: string, key: string, body: object): Promise<Result<CreatedLab, ApiError>> {
  const headers = {
    "content-type": "application/json",
    ...(key !== "" && { authorization: `Bearer ${key}` }),
  };
  return fetchJson(path, { method: "POST", headers, body: JSON.stringify(body) }, createdSchema);
}

const publicSchema = z.object({
  code: z.string(),
  joinUrls: z.optional(z.array(z.string())),
  joinAdapters: z.optional(z.record(z.string(), z.string())),
  joinWarning: z.optional(z.string()),
  tunnelConnections: z.optional(z.number()),
  isTunnelDown: z.optional(z.boolean()),
});

/** Fetches a lab's public details, for example to validate a code before navigating to it. */
export function findLab(code: string): Promise<Result<z.infer<typeof publicSchema>, ApiError>> {
  return fetchJson(`/api/labs/${encodeURIComponent(code)}`, {}, publicSchema);
}

/** Unlike `findLab`, this does not wake a resting lab. */
export function checkLabExists(code: string): Promise<Result<unknown, ApiError>> {
  return fetchJson(`/api/labs/${encodeURIComponent(code)}/exists`, {}, z.unknown());
}

/** Permanently deletes a lab and all its data. */
export function eraseLab(code: string, key: string): Promise<Result<unknown, ApiError>> {
  const headers = { authorization: `Bearer ${key}` };
  return fetchJson(`/api/labs/${encodeURIComponent(code)}`, { method: "DELETE", headers }, z.unknown());
}

/** Fetches a pod's trace, even while its act is still running. */
export function readTrace(code: string, token: string, pod: string): Promise<Result<Blob, ApiError>> {
  return fetchPodFile(code, token, pod, "trace", (response) => response.blob());
}

export type LabFile = "trace" | "report";

/** Fetches a pod's trace or report as text. */
export function readLabFile(
  code: string,
  key: string,
  pod: string,
  file: LabFile,
): Promise<Result<string, ApiError>> {
  return fetchPodFile(code, key, pod, file, (response) => response.text());
}

async function fetchPodFile<T>(
  code: string,
  key: string,
  pod: string,
  file: LabFile,
  readBody: (response: Response) => Promise<T>,
): Promise<Result<T, ApiError>> {
  const path = `/api/labs/${encodeURIComponent(code)}/${file}?pod=${encodeURIComponent(pod)}`;
  try {
    const response = await fetch(path, { headers: { authorization: `Bearer ${key}` } });
    if (response.ok) return ok(await readBody(response));
    const errorResponse = errorResponseSchema.safeParse(await response.json().catch(() => null));
    return err(errorResponse.success ? errorResponse.data.error : unavailableError);
  } catch {
    return err(unavailableError);
  }
}

export async function fetchJson<T>(
  path: string,
  init: RequestInit,
  schema: z.ZodMiniType<T>,
): Promise<Result<T, ApiError>> {
  try {
    const response = await fetch(path, init);
    const body: unknown = await response.json().catch(() => null);
    const errorResponse = errorResponseSchema.safeParse(body);
    if (errorResponse.success) return err(errorResponse.data.error);
    const parsed = schema.safeParse(body);
    return response.ok && parsed.success ? ok(parsed.data) : err(unavailableError);
  } catch {
    return err(unavailableError);
  }
}
