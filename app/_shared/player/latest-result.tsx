import { summaryOf } from "@/lib/analysis/watch/experiments/summary";
import { cityOf } from "@/lib/protocol/format";
import type { ExperimentRecord } from "@/lib/protocol/lab/experiment";
import { ExperimentPictures } from "../results/experiment";
import { clockTime } from "../ui/format";

const endings = { failover: "Failover", merge: "Merge", partition: "Healed", fault: "Repaired" };

/** The last experiment, in the words and pictures of a lab's projector. */
export function LatestResult({ experiment }: { readonly experiment: ExperimentRecord }) {
  const { kind, result, mechanisms } = experiment;
  const { headline, detail } = summaryOf(experiment, cityOf);
  // There is room for one slide, and the lost writes matter more than the delay.
  const slide = kind === "failover" && result.writes.lost > 0 && mechanisms.length > 1 ? "why" : "result";
  return (
    <section
      aria-label="Latest result"
      data-result={kind}
      className="mt-2 grid grid-cols-1 gap-1 rounded-2xl bg-surface px-4 py-2 text-[0.875rem] inset-ring inset-ring-line"
    >
      <div className="flex flex-wrap items-baseline justify-between gap-x-4">
        <h2 className="text-words leading-tight font-strong">{headline.join(" ")}</h2>
        <p className="text-muted">
          {endings[kind]} at {clockTime(result.untilMs)}
        </p>
      </div>
      <ExperimentPictures experiment={experiment} slide={slide} />
      {(kind !== "failover" || mechanisms.length === 0) && <p className="empty:hidden">{detail}</p>}
    </section>
  );
}
