import type { ReactNode } from "react";
import type { Insertion } from "@/lib/protocol/lab/sentence";
import { authorsOf } from "@/lib/protocol/lab/text-merge";
import type { NameOf } from "../site/names";
import { type DiagramProps, Figure, footClass, headClass, Label, rowHeadClass, tableClass } from "./parts";
import { markClass } from "./text-merge";

const maxRows = 3;
const gapOf = ({ left, right }: Insertion) => JSON.stringify([left?.id, right?.id]);

/** The fewest insertions that claim one gap, in their merged order. Empty if each has a gap to itself. */
function rivalsIn(insertions: readonly Insertion[]): readonly Insertion[] {
  const contests = insertions
    .map((each) => insertions.filter((other) => gapOf(other) === gapOf(each)))
    .filter(({ length }) => length > 1);
  return contests.sort((a, b) => a.length - b.length)[0] ?? [];
}

function captionOf([first, ...others]: readonly Insertion[], nameOf: NameOf): string {
  if (first === undefined) return "No two authors chose the same gap, so there was no tie to break.";
  if (others.every(({ text }) => text === first.text))
    return "The insertions look the same, but each has its own id, so Yjs keeps them all.";
  const [all, lowest] = others.length > 1 ? ["All", "lowest"] : ["Both", "lower"];
  return `${all} claim the same gap: ${nameOf(first.author ?? "")}’s has the ${lowest} id, so every site puts it first.`;
}

/** Insertions between the neighbours that their authors saw, and the order that Yjs gave those in the same gap. */
function InsertionsDiagram({ data: { insertions }, nameOf, own }: DiagramProps<"text">) {
  const rivals = rivalsIn(insertions);
  const [first] = rivals;
  const rows = (first ? rivals : insertions).filter(({ author }, i) => i < maxRows || author === own);
  const authors = authorsOf(insertions);
  const mark = ({ id, text, author }: Insertion) => (
    <mark
      key={`${id.client} ${id.clock}`}
      className={`mx-[0.1em] inline-block px-[0.25em] font-strong ${markClass(authors.indexOf(author ?? ""))}`}
    >
      <bdi>{text.trim()}</bdi>
    </mark>
  );
  return (
    <Figure kind="text" caption={captionOf(rivals, nameOf)}>
      <table className={tableClass}>
        <thead>
          <tr>
            <td />
            <th className={`${headClass} text-right`}>Left neighbour</th>
            <th className={headClass}>Gap</th>
            <th className={`${headClass} text-left`}>Right neighbour</th>
          </tr>
        </thead>
        <tbody>
          {rows.map((each) => (
            <tr key={`${each.id.client} ${each.id.clock}`}>
              <th scope="row" className={rowHeadClass}>
                <Label text={nameOf(each.author ?? "")} isOwn={each.author === own} />
              </th>
              <Gap at={each}>{mark(each)}</Gap>
            </tr>
          ))}
        </tbody>
        {first && (
          <tfoot>
            <tr className={footClass}>
              <th scope="row" className={rowHeadClass}>
                {rows.length < rivals.length ? `All ${rivals.length} merged` : "Merged"}
              </th>
              <Gap at={first}>{rivals.map(mark)}</Gap>
            </tr>
          </tfoot>
        )}
      </table>
    </Figure>
  );
}

function Gap({ at: { left, right }, children }: { readonly at: Insertion; readonly children: ReactNode }) {
  const cells = { "text-right": left?.text, "bg-sunken": children, "text-left": right?.text };
  return Object.entries(cells).map(([look, content]) => (
    <td key={look} translate="no" className={`p-[0.25em] wrap-anywhere ${look}`}>
      <span className="@[36em]:text-[1.4em]">{content}</span>
    </td>
  ));
}

export const insertionDiagrams = { text: InsertionsDiagram };
