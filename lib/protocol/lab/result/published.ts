import type { ActResult } from "../lesson";

/** An act's result in a JSON report: its parts, and the fields that the manual names. */
export function publishResult(result: ActResult) {
  const { truth, inconclusive } = result.verdict;
  const { refusal } = result.notes;
  return { ...result, truth, ...(inconclusive && { inconclusive }), ...(refusal && { refusal }) };
}
