import type { ReactNode } from "react";
import type { CharacterId, Insertion } from "@/lib/protocol/lab/sentence";
import { authorsOf } from "@/lib/protocol/lab/text-merge";
import { type DiagramProps, Figure, headClass, Label, rowHeadClass, tableClass } from "./parts";
import { markClass } from "./text-merge";

const maxRows = 3;
const formatId = ({ client, clock }: CharacterId) => `${client}:${clock}`;
const placeOf = ({ left, right }: Insertion) => JSON.stringify([left?.id, right?.id]);

/** Insertions as Yjs stores them: each between the ids of the two characters that its author saw. */
export function InsertionsDiagram({ data: { insertions }, nameOf, own }: DiagramProps<"text">) {
  const places = insertions.map(placeOf);
  const isOnePlace = places.length > 1 && new Set(places).size === 1;
  const examples = insertions
    .filter((each, i) => isOnePlace || places.length <= maxRows || places.indexOf(placeOf(each)) === i)
    .slice(0, maxRows);
  const rows = insertions.filter((each) => examples.includes(each) || each.author === own);
  const caption = isOnePlace
    ? "The neighbours are the same but the ids differ, so Yjs keeps each insertion, in order of client id."
    : "Other edits shift positions but never change an id (client:clock), so each word finds its place.";
  return (
    <Figure kind="text" caption={caption}>
      <table className={tableClass}>
        <thead>
          <tr>
            <th className={`${headClass} text-left`}>
              {rows.length < insertions.length ? `${rows.length} of ${insertions.length} authors` : "Author"}
            </th>
            <th className={headClass}>Left neighbour</th>
            <th className={headClass}>Insertion</th>
            <th className={headClass}>Right neighbour</th>
          </tr>
        </thead>
        <tbody>
          {rows.map(({ id, text, author, left, right }) => (
            <tr key={formatId(id)}>
              <th scope="row" className={rowHeadClass}>
                <Label text={nameOf(author ?? "")} isOwn={author === own} />
              </th>
              <Neighbour piece={left} side="left" />
              <Cell
                id={id}
                className={`font-strong ${markClass(authorsOf(insertions).indexOf(author ?? ""))}`}
              >
                {text.trim()}
              </Cell>
              <Neighbour piece={right} side="right" />
            </tr>
          ))}
        </tbody>
      </table>
    </Figure>
  );
}

function Neighbour({ piece, side }: { readonly piece: Insertion["left"]; readonly side: "left" | "right" }) {
  if (piece === null) return <td className="text-muted">none</td>;
  const characters = [...piece.text];
  const at = side === "left" ? characters.length - 1 : 0;
  return (
    <Cell id={piece.id}>
      {characters.slice(0, at).join("")}
      <b className="mx-[0.08em] rounded-[0.2em] border-[0.07em] px-[0.15em] font-strong whitespace-pre">
        {characters[at] === " " ? <span className="text-[0.8em] font-normal">space</span> : characters[at]}
      </b>
      {characters.slice(at + 1).join("")}
    </Cell>
  );
}

function Cell({
  id,
  className = "",
  children,
}: {
  readonly id: CharacterId;
  readonly className?: string;
  readonly children: ReactNode;
}) {
  return (
    <td translate="no" className={`p-[0.2em] wrap-anywhere ${className}`}>
      <bdi>{children}</bdi>{" "}
      <span className="mt-[0.2em] block text-[0.8em] font-normal tabular-nums">{formatId(id)}</span>
    </td>
  );
}
