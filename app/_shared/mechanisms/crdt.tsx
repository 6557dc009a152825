import { formatCount } from "@/lib/protocol/format";
import { describeElement } from "../site/names";
import {
  cellClass,
  type DiagramProps,
  Figure,
  GroupLabel,
  headClass,
  rowHeadClass,
  tableClass,
} from "./parts";

const changes = { added: "added", removed: "removed", present: "unchanged", absent: "–" } as const;

/** What Yjs held in a set at each side, and the merge of those copies. */
function CrdtDiagram({ data, nameOf, own }: DiagramProps<"crdt">) {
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

export const crdtDiagrams = { crdt: CrdtDiagram };
