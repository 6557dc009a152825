import { err, type Result } from "../../lib/kernel/result";
import type { LabCode } from "../../lib/protocol/ids";
import type { ApiError } from "../../lib/protocol/lab/api-error";
import { apiError } from "../api-error";

export type BuiltReport = Result<Uint8Array, ApiError>;

export type ReportRequest = {
  readonly lab: LabCode;
  /** False for a lab of "Try it alone", whether or not it has a budget. */
  readonly isClass: boolean;
  /** Aborts when nobody wants the report any more. */
  readonly signal: AbortSignal;
  /** Builds the report within `memoryMb`. Once `signal` aborts, it frees the memory and rejects. */
  readonly build: (memoryMb: number, signal: AbortSignal) => Promise<BuiltReport>;
};

type Job = ReportRequest & {
  readonly controller: AbortController;
  readonly start: (memoryMb: number) => void;
};

/** A worker's full share, ample for the longest trace. */
const fullShareMb = 1_500;
/** Enough for Node and a short trace. */
const leastShareMb = 128;
const maxWorkers = 4;
/** Well within the minute after which proxies give up. */
const maxWaitSeconds = 30;

const busy: ApiError = {
  ...apiError(
    "UNAVAILABLE",
    `The server has no room for this report now. Try again in ${maxWaitSeconds} seconds.`,
  ),
  retryAfter: maxWaitSeconds,
};

/**
 * Decides when each report is built, and in how much memory. A report's need is not known beforehand, so the first
 * takes whatever is spare, and another starts beside it only if a full share is left. Labs take turns, with one report
 * at a time. Classes go before visitors, and stop a visitor's report that is in their way.
 */
export function createReportQueue(spareMb: () => number): (request: ReportRequest) => Promise<BuiltReport> {
  const waiting = new Set<Job>();
  /** Each running job's share of the memory. */
  const running = new Map<Job, number>();

  function admitNext(): void {
    const active = [...running.keys()];
    const ready = [...waiting].filter(({ lab }) => !active.some((job) => job.lab === lab));
    const next = ready.find(({ isClass }) => isClass) ?? ready[0];
    if (next === undefined) return;
    const freeMb = [...running.values()].reduce((free, share) => free - share, spareMb());
    if (running.size < maxWorkers && freeMb >= (running.size === 0 ? leastShareMb : fullShareMb)) {
      const shareMb = Math.min(freeMb, fullShareMb);
      waiting.delete(next);
      running.set(next, shareMb);
      next.start(shareMb);
      admitNext();
    } else if (running.size === 0) next.controller.abort();
    else if (next.isClass) active.findLast(({ isClass }) => !isClass)?.controller.abort();
  }

  function leave(job: Job): void {
    waiting.delete(job);
    if (running.delete(job))
      for (const later of [...waiting].filter(({ lab }) => lab === job.lab)) {
        waiting.delete(later);
        waiting.add(later);
      }
    admitNext();
  }

  return async (request) => {
    const controller = new AbortController();
    const { signal } = controller;
    let start: Job["start"] = () => {};
    const admitted = new Promise<number>((resolve, reject) => {
      start = resolve;
      signal.addEventListener("abort", reject);
    });
    const job = { ...request, controller, start };
    request.signal.addEventListener("abort", () => controller.abort());
    const timeout = setTimeout(() => controller.abort(), maxWaitSeconds * 1000);
    try {
      waiting.add(job);
      admitNext();
      const shareMb = await admitted.finally(() => clearTimeout(timeout));
      return await request.build(shareMb, signal);
    } catch (error) {
      if (signal.aborted) return err(busy);
      throw error;
    } finally {
      leave(job);
    }
  };
}
