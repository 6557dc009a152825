import { classResultOf } from "../../analysis/results/class-result";
import type { ActResult } from "../../protocol/lab/lesson";
import { downMsOf } from "../../protocol/lab/result/result";
import type { Act } from "./schema";

/** How many outages of this length fit into a year at five nines. */
const outagesPerYear = (downMs: number) => Math.floor(315_000 / Math.max(1, downMs));

/** The first of the act's own headlines whose conditions hold for the figures that the class sees. */
export function headlineOf(
  { headlines = [], task, predict }: Partial<Pick<Act, "headlines" | "task" | "predict">>,
  result: ActResult,
): string | undefined {
  const counted = classResultOf({ result, does: task?.do, asks: predict?.truth.metric ?? null });
  const { writes, crash, partition, primaryChanges } = counted;
  const downMs = downMsOf(result);
  const writingSides = partition?.sides.filter(({ canSave }) => canSave) ?? [];
  const observed = {
    lostWrites: writes.lost > 0,
    failedWrites: writes.failed > 0,
    downtime: downMs > 0,
    crash: crash !== undefined,
    splitBrain: (primaryChanges?.count ?? 0) > 0 && writingSides.length > 1,
  };
  const names = Object.keys(observed) as (keyof typeof observed)[];
  const found = headlines.find(({ when = {} }) =>
    names.every((name) => when[name] === undefined || when[name] === observed[name]),
  );
  return found?.text.replace("{outagesPerYear}", String(outagesPerYear(downMs)));
}
