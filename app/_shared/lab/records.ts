/** Requests whose schemas are too large for the front page to load. */

import type { Result } from "@/lib/kernel/result";
import type { ApiError } from "@/lib/protocol/lab/api-error";
import { type ClassReport, classReportSchema } from "@/lib/protocol/lab/class-report";
import type { ExperimentsReport } from "@/lib/protocol/lab/experiment";
import { experimentsReportSchema } from "@/lib/protocol/lab/experiment";
import { type Recordings, recordingsSchema } from "@/lib/protocol/lab/recordings";
import { type StudentText, studentTextSchema } from "@/lib/protocol/lab/student-text";
import { fetchJson } from "./api";

/** Fetches the class report. `token` is the one given to participants. */
export async function readReport(
  code: string,
  token: string,
): Promise<Result<ClassReport | ExperimentsReport, ApiError>> {
  const headers = { authorization: `Bearer ${token}` };
  const lab = `/api/labs/${encodeURIComponent(code)}`;
  const report = await fetchJson(`${lab}/lesson-report`, { headers }, classReportSchema);
  const hasNoLesson = !report.ok && report.error.code === "NOT_FOUND";
  return hasNoLesson ? fetchJson(`${lab}/experiments`, { headers }, experimentsReportSchema) : report;
}

/** What students have typed, filtered by text or city. */
export function readStudentText(
  code: string,
  key: string,
  query: string,
): Promise<Result<StudentText, ApiError>> {
  const path = `/api/labs/${encodeURIComponent(code)}/student-text?${new URLSearchParams({ q: query })}`;
  return fetchJson(path, { headers: { authorization: `Bearer ${key}` } }, studentTextSchema);
}

/** Lists a lab's recordings. `token` must grant replay access. */
export function readRecordings(code: string, token: string): Promise<Result<Recordings, ApiError>> {
  const headers = { authorization: `Bearer ${token}` };
  return fetchJson(`/api/labs/${encodeURIComponent(code)}/recordings`, { headers }, recordingsSchema);
}
