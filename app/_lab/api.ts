import * as z from "zod/mini";
import { err, ok, type Result } from "@/lib/kernel/result";
import type { Lesson } from "@/lib/lesson/schema";
import { type ClassReport, classReportSchema } from "@/lib/protocol/lab/class-report";
import { type Recordings, recordingsSchema } from "@/lib/protocol/lab/recordings";
import { type StudentText, studentTextSchema } from "@/lib/protocol/lab/student-text";
import { type ApiError, apiErrorCodes } from "@/lib/protocol/lab/wire";

const createdSchema = z.object({
  code: z.string(),
  key: z.string(),
  replayToken: z.string(),
  consoleUrl: z.string(),
  joinUrls: z.array(z.string()),
});
/** A lab as the server made it. `key` operates it; whoever holds it is the teacher. */
export type CreatedLab = z.infer<typeof createdSchema>;

const refusalSchema = z.object({ error: z.object({ code: z.enum(apiErrorCodes), message: z.string() }) });
const away: ApiError = { code: "UNAVAILABLE", message: "The lab server cannot be reached." };

/** What a lab is to be: one of the lessons, or a system without one. */
export type LabWish =
  | { readonly lesson: string | Lesson }
  | { readonly title?: string; readonly preset: string; readonly sites: number };

/** Makes a new lab. `serverKey` is asked for where the server's operator has reserved that. */
export function createLab(wish: LabWish, serverKey: string): Promise<Result<CreatedLab, ApiError>> {
  const key = serverKey.trim() === "" ? {} : { authorization: `Bearer ${serverKey.trim()}` };
  const headers = { "content-type": "application/json", ...key };
  return call("/api/labs", { method: "POST", headers, body: JSON.stringify(wish) }, createdSchema);
}

const publicSchema = z.object({ code: z.string(), joinUrls: z.optional(z.array(z.string())) });

/** Looks a code up, so that a wrong one is told before a page is opened for it. */
export function findLab(code: string): Promise<Result<z.infer<typeof publicSchema>, ApiError>> {
  return call(`/api/labs/${encodeURIComponent(code)}`, {}, publicSchema);
}

/** What a class expected, and what happened; `token` is for whoever was there. */
export function readReport(code: string, token: string): Promise<Result<ClassReport, ApiError>> {
  const headers = { authorization: `Bearer ${token}` };
  return call(`/api/labs/${encodeURIComponent(code)}/lesson-report`, { headers }, classReportSchema);
}

/** What students have typed, filtered by text or city. */
export function readStudentText(
  code: string,
  key: string,
  query: string,
): Promise<Result<StudentText, ApiError>> {
  const path = `/api/labs/${encodeURIComponent(code)}/student-text?${new URLSearchParams({ q: query })}`;
  return call(path, { headers: { authorization: `Bearer ${key}` } }, studentTextSchema);
}

/** Erases a lab with everything it holds. There is no way back. */
export function eraseLab(code: string, key: string): Promise<Result<unknown, ApiError>> {
  const headers = { authorization: `Bearer ${key}` };
  return call(`/api/labs/${encodeURIComponent(code)}`, { method: "DELETE", headers }, z.unknown());
}

/** Everything recorded of a class; `token` is for whoever may see it again. */
export function readRecordings(code: string, token: string): Promise<Result<Recordings, ApiError>> {
  const headers = { authorization: `Bearer ${token}` };
  return call(`/api/labs/${encodeURIComponent(code)}/recordings`, { headers }, recordingsSchema);
}

/** Reads a pod's trace, whether its act is over or not. */
export function readTrace(code: string, token: string, pod: string): Promise<Result<Blob, ApiError>> {
  return readFile(code, token, pod, "trace", (answer) => answer.blob());
}

/** What was recorded of a pod: every event, or what it all came to. */
export type LabFile = "trace" | "report";

/** Reads one of a pod's files as text. */
export function readLabFile(
  code: string,
  key: string,
  pod: string,
  file: LabFile,
): Promise<Result<string, ApiError>> {
  return readFile(code, key, pod, file, (answer) => answer.text());
}

async function readFile<T>(
  code: string,
  key: string,
  pod: string,
  file: LabFile,
  take: (answer: Response) => Promise<T>,
): Promise<Result<T, ApiError>> {
  const path = `/api/labs/${encodeURIComponent(code)}/${file}?pod=${encodeURIComponent(pod)}`;
  try {
    const answer = await fetch(path, { headers: { authorization: `Bearer ${key}` } });
    if (answer.ok) return ok(await take(answer));
    const refusal = refusalSchema.safeParse(await answer.json().catch(() => null));
    return err(refusal.success ? refusal.data.error : away);
  } catch {
    return err(away);
  }
}

async function call<T>(
  path: string,
  init: RequestInit,
  schema: z.ZodMiniType<T>,
): Promise<Result<T, ApiError>> {
  try {
    const answer = await fetch(path, init);
    const body: unknown = await answer.json().catch(() => null);
    const refusal = refusalSchema.safeParse(body);
    if (refusal.success) return err(refusal.data.error);
    const parsed = schema.safeParse(body);
    return answer.ok && parsed.success ? ok(parsed.data) : err(away);
  } catch {
    return err(away);
  }
}
