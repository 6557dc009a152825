import { comparisonOf } from "@/app/_shared/results/comparison";
import type { PlayedAct } from "@/app/_shared/results/wording";
import { namesOfClass } from "@/app/_shared/site/names";
import { fateLooks } from "@/app/_shared/site/write-mark";
import { cx } from "@/app/_shared/ui/cx";
import { AuthoredText } from "@/app/_shared/ui/lesson-language";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import { staggerDelay } from "./projector-frame";

/** One row for each compared act, and one column, with its own scale, for each figure that they share. */
export function SideBySide({ lab, act }: { readonly lab: LabSnapshot; readonly act: PlayedAct }) {
  const rows = comparisonOf(lab.lesson?.acts ?? [], act, namesOfClass(lab));
  if (rows.length === 0) return null;
  const largestIn = (column: number) => Math.max(...rows.map(({ figures }) => figures[column]?.amount ?? 0));
  return (
    <ol
      aria-label="Comparison"
      className="in-turn grid grid-cols-[fit-content(36%)_1fr] items-baseline gap-x-12 gap-y-5 portrait:grid-cols-1"
      style={staggerDelay(2)}
    >
      {rows.map(({ act: { id, title }, figures }) => (
        <li key={id} className="contents">
          <span className={cx("leading-tight wrap-anywhere", id === act.id ? "font-strong" : "text-muted")}>
            <AuthoredText>{title}</AuthoredText>
          </span>{" "}
          <span className="flex gap-10">
            {figures.map(({ name, value, label, amount = 0, isLoss }, column) => (
              <span key={name} className="min-w-0 flex-1 text-wall-foot leading-none">
                <b className="font-strong text-[3.5rem] tracking-[-0.04em]">{value}</b> {label}{" "}
                <i
                  aria-hidden="true"
                  style={{ width: `${amount > 0 ? Math.max(1, (100 * amount) / largestIn(column)) : 0}%` }}
                  className={cx(
                    "mt-2 block h-5",
                    isLoss && amount > 0 ? `border-3 ${fateLooks.lost}` : "bg-text",
                  )}
                />
              </span>
            ))}
          </span>
        </li>
      ))}
    </ol>
  );
}
