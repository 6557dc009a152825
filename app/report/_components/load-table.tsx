import { describeRejections, loadSummaryOf } from "@/app/_shared/results/load-text";
import { AuthoredText } from "@/app/_shared/ui/lesson-language";
import type { ClassReport } from "@/lib/protocol/lab/class-report";

const cell = "pl-2 text-right text-lg whitespace-nowrap tracking-[-0.03em] sheet:text-action";

/** One row for each act whose sites had a capacity. */
export function LoadTable({ acts }: Pick<ClassReport, "acts">) {
  return (
    <table className="w-full text-left tracking-[-0.01em]">
      <thead>
        <tr className="align-bottom text-caption text-muted sheet:text-words">
          <th scope="col">
            <span className="sr-only">Act</span>
          </th>
          {["busiest site", "rejected", "longest lag"].map((name) => (
            <th key={name} scope="col" className="py-1 pl-2 text-right font-normal sheet:w-36">
              {name}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {acts.map(({ id, title, result }, i) => {
          if (result?.load === undefined) return null;
          const { peak, rejected, lag, hasRejections } = loadSummaryOf(result.load);
          return (
            <tr key={id} className="border-t border-line">
              <th
                scope="row"
                className="py-1.5 text-base font-semibold tracking-[-0.02em] wrap-anywhere sheet:text-xl"
              >
                <span className="hidden w-9.5 font-normal text-muted sheet:inline-block">{i + 1}</span>
                <AuthoredText>{title}</AuthoredText>{" "}
                <span className="font-normal text-muted max-sm:block sm:ml-2">
                  {describeRejections(result.load)}
                </span>
              </th>
              <td className={`${cell} font-strong`}>{peak}</td>
              <td className={`${cell} ${hasRejections ? "font-strong" : "text-muted"}`}>{rejected}</td>
              <td className={`${cell} ${lag === null ? "text-muted" : "font-strong"}`}>{lag ?? "–"}</td>
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}
