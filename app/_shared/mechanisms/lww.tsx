import { seconds } from "@/lib/protocol/format";
import type { MechanismOf } from "@/lib/protocol/lab/mechanism";
import { formatValueForDisplay } from "../site/names";
import { fateLooks } from "../site/write-mark";
import { formatTimestamp } from "../ui/format";
import {
  cellClass,
  type DiagramProps,
  Figure,
  footClass,
  GroupLabel,
  headClass,
  Lost,
  rowHeadClass,
  tableClass,
} from "./parts";

type Copy = MechanismOf<"lww">["copies"][number];

const maxValueChars = 60;

/** Each side's value and timestamp. The latest timestamp replaces the others. */
function LwwDiagram({
  data: { key, copies, didRun, sampledFrom, originMs },
  nameOf,
  own,
}: DiagramProps<"lww">) {
  const winner = copies.at(-1);
  if (winner === undefined) return null;
  const show = ({ value }: Copy) =>
    value === null ? "nothing" : formatValueForDisplay(value, nameOf, maxValueChars);
  const isNumber = typeof winner.value === "number";
  const realMs = ({ stampMs, skewMs = 0 }: Copy) => stampMs - skewMs;
  const wasOlder = copies.some((copy) => realMs(copy) > realMs(winner));
  const wasSmaller =
    key.startsWith("votes") && copies.some(({ value }) => Number(value) > Number(winner.value));
  const isTie =
    !winner.isAdjusted && copies.some((copy) => copy !== winner && copy.stampMs === winner.stampMs);
  const lookOf = (copy: Copy) =>
    copy === winner || copy.isIncluded || winner.isAdjusted
      ? cellClass(copy === winner)
      : `rounded-[0.35em] border-[0.1em] px-[0.3em] py-[0.25em] font-strong ${fateLooks.lost}`;
  const surprise = wasOlder ? "latest write" : wasSmaller && "largest total";
  return (
    <Figure
      kind="lww"
      caption={
        winner.isAdjusted
          ? "The second writer had seen the first timestamp, so its clock chose a later one."
          : isTie
            ? "The latest timestamps are equal, so every site breaks the tie by the same rule."
            : `Last-write-wins ${didRun ? "keeps" : "would keep only"} the value with the latest timestamp${surprise ? `, which here was not the ${surprise}` : ""}.`
      }
    >
      <table className={tableClass}>
        <thead>
          <tr>
            <th className={`${headClass} pl-0 text-left`}>
              {sampledFrom ? `${copies.length} of the copies` : "Written at"}
            </th>
            <th className={headClass}>{key.startsWith("votes") ? "Total" : "Value"}</th>
            <th className={headClass}>Timestamp (UTC)</th>
            <th className={headClass}>
              <span className="sr-only">Outcome</span>
            </th>
          </tr>
        </thead>
        <tbody>
          {copies.map((copy) => (
            <tr key={copy.sites.join()}>
              <th scope="row" className={rowHeadClass}>
                <GroupLabel group={copy} nameOf={nameOf} own={own} />
              </th>
              <td
                className={`${lookOf(copy)} rounded-r-none border-r-0 ${isNumber ? "whitespace-nowrap" : "wrap-anywhere"}`}
              >
                {show(copy)}
              </td>
              <td className={`${lookOf(copy)} rounded-l-none border-l-0`}>
                {copy.isAdjusted && "just after "}
                <span className="font-medium @max-[20em]:wrap-anywhere">
                  {formatTimestamp(originMs + copy.stampMs)}
                </span>
                {copy.skewMs !== undefined && (
                  <span className="block text-[0.9em]">{` clock ${seconds(Math.abs(copy.skewMs))} ${copy.skewMs > 0 ? "fast" : "slow"}`}</span>
                )}
              </td>
              <td className="pl-[0.6em] text-left">
                {copy === winner ? (
                  <b className="font-strong">{isTie ? "wins the tie: kept" : "latest timestamp: kept"}</b>
                ) : winner.isAdjusted ? (
                  "replaced"
                ) : copy.isIncluded ? (
                  "merged earlier"
                ) : (
                  <Lost>discarded</Lost>
                )}
              </td>
            </tr>
          ))}
        </tbody>
        <tfoot>
          <tr className={footClass}>
            <th scope="row" className={rowHeadClass}>
              {didRun ? "Every site keeps" : "After the merge"}
            </th>
            <td colSpan={3} className={`text-left wrap-anywhere ${isNumber ? "text-[1.6em]" : ""}`}>
              {show(winner)}
            </td>
          </tr>
        </tfoot>
      </table>
    </Figure>
  );
}

export const lwwDiagrams = { lww: LwwDiagram };
