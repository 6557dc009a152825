import { formatCount } from "@/lib/protocol/format";
import { describeElement } from "../site/names";
import { VotesUnderCrdt } from "./merged-votes";
import {
  cellClass,
  cityHeadClass,
  type DiagramProps,
  Figure,
  footClass,
  GroupLabel,
  headClass,
  rowHeadClass,
  tableClass,
  totalHeading,
} from "./parts";

/** What Yjs held at each side, and the merge of those copies. */
export function CrdtDiagram(props: DiagramProps<"crdt">) {
  if (props.data.votes) return <VotesUnderCrdt votes={props.data.votes} own={props.own} />;
  return props.data.counts.length > 0 ? <CounterMerge {...props} /> : <SetMerge {...props} />;
}

const sum = (counts: readonly number[]) => counts.reduce((total, count) => total + count, 0);

/** Only older results have counts without `votes`. */
function CounterMerge({ data, nameOf, own }: DiagramProps<"crdt">) {
  const { copies, counts, didRun, omitsEarlier, sampledFrom } = data;
  // The sum of a few counts is no total that anybody has seen.
  const hasTotals = sampledFrom === undefined;
  return (
    <Figure
      kind="crdt"
      caption={`${didRun ? "Merging keeps" : "A CRDT would keep"} only the highest count in each column, so nothing is counted twice.`}
    >
      <table className={`${tableClass} border-spacing-x-[0.2em]`}>
        <thead>
          <tr>
            <td />
            <th colSpan={counts.length} className={headClass}>
              Its count for{!hasTotals && ` ${counts.length} of the sites`}
            </th>
          </tr>
          <tr>
            <th className={`${headClass} pl-0 text-left`}>Copy at</th>
            {counts.map((column) => (
              <th key={column.sites.join()} className={cityHeadClass}>
                <GroupLabel group={column} nameOf={nameOf} />
              </th>
            ))}
            {hasTotals && <th className={`${headClass} text-right`}>{totalHeading(omitsEarlier)}</th>}
          </tr>
        </thead>
        <tbody>
          {copies.map((copy, row) => (
            <tr key={copy.sites.join()}>
              <th scope="row" className={rowHeadClass}>
                <GroupLabel group={copy} nameOf={nameOf} own={own} />
                {copy.sides > 1 && " (merged)"}
              </th>
              {counts.map(({ sites, byCopy, merged }) => (
                <td key={sites.join()} className={cellClass(byCopy.indexOf(merged) === row)}>
                  {byCopy[row]}
                </td>
              ))}
              {hasTotals && (
                <td className="text-right">{sum(counts.map(({ byCopy }) => byCopy[row] ?? 0))}</td>
              )}
            </tr>
          ))}
        </tbody>
        <tfoot>
          <tr className={`${footClass} @[36em]:[&>td]:text-[1.6em]`}>
            <th scope="row" className={rowHeadClass}>
              After the merge
            </th>
            {counts.map(({ sites, merged }, i) => (
              <td key={sites.join()} className="whitespace-nowrap">
                {i > 0 && hasTotals && <span className="font-normal text-muted">+ </span>}
                {merged}
              </td>
            ))}
            {hasTotals && (
              <td className="text-right whitespace-nowrap">
                <span className="font-normal text-muted">= </span>
                {sum(counts.map(({ merged }) => merged))}
              </td>
            )}
          </tr>
        </tfoot>
      </table>
    </Figure>
  );
}

const changes = { added: "added", removed: "removed", present: "unchanged", absent: "–" } as const;

function SetMerge({ data, nameOf, own }: DiagramProps<"crdt">) {
  const { copies, elements, moreElements, didRun, sampledFrom } = data;
  return (
    <Figure
      kind="crdt"
      caption={`In a CRDT set, a removal ${didRun ? "cancels" : "would cancel"} only the additions that its side had seen.`}
    >
      <table className={`${tableClass} border-spacing-x-[0.2em]`}>
        <thead>
          <tr>
            <th className={`${headClass} pl-0 text-left`}>
              Element{sampledFrom && `, in ${copies.length} of ${sampledFrom} copies`}
            </th>
            {copies.map((copy) => (
              <th key={copy.sites.join()} className={headClass}>
                <GroupLabel group={copy} nameOf={nameOf} own={own} />
                {copy.sides > 1 && " (merged)"}
              </th>
            ))}
            <th className={`${headClass} text-right`}>After the merge</th>
          </tr>
        </thead>
        <tbody>
          {elements.map(({ value, byCopy, isKept }) => (
            <tr key={JSON.stringify(value)}>
              <th scope="row" className={`${rowHeadClass} wrap-anywhere`}>
                {describeElement(value)}
              </th>
              {byCopy.map((change, i) => (
                <td
                  key={copies[i]?.sites.join()}
                  className={cellClass(change === (isKept ? "added" : "removed"))}
                >
                  {changes[change]}
                </td>
              ))}
              <td className="text-right font-strong">{isKept ? "in the set" : "gone"}</td>
            </tr>
          ))}
        </tbody>
      </table>
      {moreElements > 0 && (
        <p className="text-[0.9em] text-muted">and {formatCount(moreElements, "more element")}</p>
      )}
    </Figure>
  );
}
