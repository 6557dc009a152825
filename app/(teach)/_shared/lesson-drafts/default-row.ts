import { figureTable } from "@/app/_shared/results/figures/all";
import { capitalise } from "@/lib/protocol/format";
import type { FigureName } from "@/lib/protocol/lab/figures";
import { figuresOf } from "@/lib/teaching/lesson/defaults";
import type { Act } from "@/lib/teaching/lesson/schema";
import { actSystemLabel } from "@/lib/teaching/lesson/system-label";

/** The schema's limit for every text in the conclusion's table. */
export const maxCellChars = 60;

/** A row that names only the figure and the system. A choice has no one system, and a merge exercise measures nothing. */
export function defaultRow(act: Act, figure: FigureName | undefined = figuresOf(act)[0]): Act["row"] {
  if (figure === undefined || act.choice !== undefined || act.task.do === "merge") return undefined;
  const name = capitalise(figureTable[figure].label);
  const label = `${name} (${actSystemLabel(act.cluster, act.runs)})`;
  return { label: label.length > maxCellChars ? name : label, figure };
}
