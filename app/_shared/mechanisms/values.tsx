/** Conflicting values, drawn as on the board. An act has the board's own data, and other runs have one conflict's. */

import { compareMerged } from "@/lib/analysis/diagrams/values/set";
import { formatCount, seconds } from "@/lib/protocol/format";
import type { MechanismOf } from "@/lib/protocol/lab/mechanism";
import type { ValueVersion } from "@/lib/protocol/lab/values";
import { ValueBoard } from "../board/value-board";
import { type Chip, type ValueRow, ValueRows } from "../board/value-rows";
import { explainValues } from "../results/value-text";
import { describeElement, formatValueForDisplay, type NameOf } from "../site/names";
import { formatTimestamp } from "../ui/format";
import { type DiagramProps, Figure, nameOfGroup, sideTintOf } from "./parts";

const maxValueChars = 60;

function ValuesDiagram({ data, nameOf, own }: DiagramProps<"values">) {
  return (
    <Figure kind="values" caption={explainValues(data, nameOf)}>
      <ValueBoard values={data} nameOf={nameOf} own={own} />
    </Figure>
  );
}

const describeSample = (shown: number, all: number | undefined) => all && `${shown} of the ${all} copies`;
const noteClass = "mt-[0.3em] text-[0.9em] text-muted empty:hidden";

/** What Yjs held in a set at each side, and the merge of those copies. */
function CrdtDiagram({ data, nameOf, own }: DiagramProps<"crdt">) {
  const { atMs, key, copies, elements, moreElements, didRun, sampledFrom } = data;
  const versions = copies.map(
    (copy, i): ValueVersion => ({
      name: nameOfGroup(copy, nameOf),
      side: i,
      sites: copy.sites,
      items: elements.flatMap(({ value, byCopy }) => {
        const state = byCopy[i] ?? "absent";
        return state === "absent"
          ? []
          : { value: describeElement(value), state: state === "present" ? "shared" : state };
      }),
    }),
  );
  const kept = elements.flatMap(({ value, isKept }) => (isKept ? describeElement(value) : []));
  const merged = compareMerged(versions, kept).filter(({ state }) => state !== "lost");
  const notes = [
    describeSample(copies.length, sampledFrom),
    moreElements && `${formatCount(moreElements, "more element")} not shown`,
  ];
  return (
    <Figure
      kind="crdt"
      caption={`In a CRDT set, a removal ${didRun ? "cancels" : "would cancel"} only the additions that its side had seen.`}
    >
      <ValueBoard
        values={{ kind: "values", atMs, key, shape: "set", merge: "crdt", versions, merged }}
        nameOf={nameOf}
        own={own}
      />
      <p className={noteClass}>{notes.filter(Boolean).join(", ")}</p>
    </Figure>
  );
}

type Lww = MechanismOf<"lww">;
type Copy = Lww["copies"][number];

const isTie = (winner: Copy, { copies }: Lww) =>
  !winner.isAdjusted && copies.some((copy) => copy !== winner && copy.stampMs === winner.stampMs);

function explainLww(winner: Copy, data: Lww): string {
  const { key, copies, didRun } = data;
  if (winner.isAdjusted)
    return "The second writer had seen the first timestamp, so its clock chose a later one.";
  if (isTie(winner, data))
    return "The latest timestamps are equal, so every site breaks the tie by the same rule.";
  const realMs = ({ stampMs, skewMs = 0 }: Copy) => stampMs - skewMs;
  const wasOlder = copies.some((copy) => realMs(copy) > realMs(winner));
  const wasSmaller =
    key.startsWith("votes") && copies.some(({ value }) => Number(value) > Number(winner.value));
  const surprise = wasOlder ? "latest write" : wasSmaller && "largest total";
  return `Last-write-wins ${didRun ? "keeps" : "would keep only"} the value with the latest timestamp${surprise ? `, which here was not the ${surprise}` : ""}.`;
}

/** Each side's value and timestamp. The latest timestamp replaces the others. */
function LwwDiagram({ data, nameOf, own }: DiagramProps<"lww">) {
  const { copies, didRun, sampledFrom, originMs } = data;
  const winner = copies.at(-1);
  if (winner === undefined) return null;
  const show = ({ value }: Copy) => formatValueForDisplay(value, nameOf, maxValueChars);
  function fateOf(copy: Copy): string {
    if (copy === winner) return isTie(copy, data) ? "wins the tie" : "kept";
    if (winner?.isAdjusted) return "replaced";
    return copy.isIncluded ? "merged earlier" : "discarded";
  }
  const rows = copies.map((copy, side): ValueRow => {
    const { sites, stampMs, skewMs, isAdjusted } = copy;
    const fate = fateOf(copy);
    return {
      title: nameOfGroup(copy, nameOf),
      sites,
      notes: [
        `timestamp ${isAdjusted ? "just after " : ""}${formatTimestamp(originMs + stampMs)}`,
        ...(skewMs ? [`its clock is ${seconds(Math.abs(skewMs))} ${skewMs > 0 ? "fast" : "slow"}`] : []),
      ],
      tint: sideTintOf(side),
      cells: [[{ text: `${show(copy)}, ${fate}`, look: fate === "discarded" ? "lost" : "kept", side }]],
    };
  });
  const kept: Chip = { text: show(winner), look: "kept", side: copies.length - 1 };
  return (
    <Figure kind="lww" caption={explainLww(winner, data)}>
      <ValueRows
        rows={[
          ...rows,
          { title: didRun ? "Every site keeps" : "After the merge", notes: [], cells: [[kept]] },
        ]}
        own={own}
      />
      <p className={noteClass}>{describeSample(copies.length, sampledFrom)}</p>
    </Figure>
  );
}

type Versions = MechanismOf<"versions">;

const criteria: Readonly<Record<NonNullable<Versions["decidedBy"]>, string>> = {
  timestamp: "last-write-wins keeps only the value with the latest timestamp",
  updates: "only one copy is kept, chosen first by its update count",
  revisions: "only one revision counts as the current one",
  siblings: "the siblings were resolved by choosing one value",
  rule: "the merge rule kept only one of the two",
};

function explainVersions({ versions, resolution, vectors, decidedBy }: Versions, nameOf: NameOf): string {
  const lost = versions.find(({ outcome }) => outcome === "lost");
  if (decidedBy && typeof lost?.value === "number" && versions.every(({ value }) => value === lost.value))
    return `Both writes produced ${lost.value}, and one update was lost: ${criteria[decidedBy]}.`;
  if (lost && decidedBy)
    return `The winning value did not include ${nameOf(lost.site)}’s write, and ${criteria[decidedBy]}.`;
  const rejected = versions.find(({ outcome }) => outcome === "rejected");
  if (rejected)
    return `${nameOf(rejected.site)}’s write conflicted with the one ordered before it, so its client got an error.`;
  if (resolution) return "Neither value was lost, but somebody had to decide.";
  return vectors
    ? "Each vector is ahead on one counter, so neither value replaces the other."
    : "Neither writer had seen the other’s value, so both are kept.";
}

/** Two conflicting values and what the database did with them. */
function VersionsDiagram({ data, nameOf, own }: DiagramProps<"versions">) {
  const { versions, resolution, vectors } = data;
  const show = ({ value }: Pick<Versions["versions"][number], "value">) =>
    formatValueForDisplay(value, nameOf, maxValueChars);
  const notesOn = (counts: readonly number[] | undefined) =>
    vectors && counts
      ? [`[${vectors.sites.map((site, i) => `${nameOf(site)} ${counts[i]}`).join(", ")}]`]
      : [];
  const rows = versions.map(
    (version, side): ValueRow => ({
      title: `Set in ${nameOf(version.site)}`,
      sites: [version.site],
      notes: notesOn(version.vector),
      tint: sideTintOf(side),
      cells: [[{ text: show(version), look: "kept", side }]],
    }),
  );
  if (vectors?.ancestor) {
    const { ancestor } = vectors;
    rows.unshift({
      title: "Before",
      notes: notesOn(ancestor.vector),
      cells: [[{ text: show(ancestor), look: "before" }]],
    });
  }
  const outcomes = versions.map((version, side): Chip => {
    const { outcome, isShown } = version;
    const text = show(version);
    if (outcome === "lost") return { text: `${text}, lost`, look: outcome };
    if (outcome === "rejected") return { text: `${text}, rejected`, look: "pending" };
    const isHidden = !isShown && versions.some((each) => each.isShown);
    return isHidden ? { text: `${text}, hidden`, look: "pending" } : { text, look: "kept", side };
  });
  rows.push({ title: "After replication", notes: [], cells: [outcomes] });
  if (resolution)
    rows.push({
      title: `${nameOf(resolution.site)} decided`,
      notes: [],
      cells: [[{ text: show(resolution), look: "newer" }]],
    });
  return (
    <Figure kind="versions" caption={explainVersions(data, nameOf)}>
      <ValueRows rows={rows} own={own} />
    </Figure>
  );
}

export const valueDiagrams = {
  values: ValuesDiagram,
  crdt: CrdtDiagram,
  lww: LwwDiagram,
  versions: VersionsDiagram,
};
