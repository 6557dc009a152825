import { contextMs } from "../../analysis/diagrams/timelines/free-play";
import { essenceOf } from "../../analysis/watch/experiments/experiments";
import type { PodWatch } from "../../analysis/watch/pod-watch";
import type { ExperimentRecord } from "../../protocol/lab/experiment";

/** Returns a function for the last experiment that had ended by `atMs`, as the trace up to `nowMs` shows it. */
export function createLatestExperiment(watch: PodWatch) {
  let drawn: { readonly key: string; readonly record: ExperimentRecord } | null = null;
  let last: { readonly key: string; readonly record: ExperimentRecord | null } | null = null;

  function find(atMs: number, nowMs: number): ExperimentRecord | null {
    const ended = watch.experiments(nowMs).filter(({ toMs }) => toMs <= atMs);
    for (const { derive } of ended.toReversed()) {
      const found = derive();
      if (found === null || found.isSettling) continue;
      const { figures, draw } = found;
      // As in a lab, the pictures are drawn again only if the result changes, and once their context is complete.
      const key = `${essenceOf(figures)} ${nowMs >= figures.result.untilMs + contextMs}`;
      if (drawn?.key !== key) drawn = { key, record: { ...figures, mechanisms: [...draw()] } };
      return drawn.record;
    }
    return null;
  }

  return (atMs: number, nowMs: number): ExperimentRecord | null => {
    const key = `${atMs} ${nowMs}`;
    if (last?.key !== key) last = { key, record: find(atMs, nowMs) };
    return last.record;
  };
}
