import { formatCount } from "@/lib/protocol/format";
import { type TextRun, textOfRuns } from "@/lib/protocol/lab/text-merge";
import { counted, type Figure, plural } from "./figure";

/** The word in which the first edit begins. */
function editedWordIn(runs: readonly TextRun[]): string {
  const first = runs.findIndex(({ author }) => author !== null);
  const start = /\S*$/.exec(textOfRuns(runs.slice(0, first)));
  const end = /^[^\s.,;:!?]*/.exec(textOfRuns(runs.slice(first)));
  return `${start?.[0]}${end?.[0]}`;
}

export const textFigures = {
  "edits-kept": {
    label: "edits kept",
    read({ sentence }) {
      if (sentence === undefined) return null;
      const { crdt, lww } = sentence;
      return {
        ...counted(crdt.kept),
        label: `${plural(crdt.kept, "edit")} kept by Yjs`,
        sentence: `Yjs kept ${formatCount(crdt.kept, "edit")}, last-write-wins ${lww.kept}.`,
      };
    },
  },
  "merged-word": {
    label: "merged word",
    read({ sentence }) {
      if (!sentence?.crdt.kept) return null;
      const value = `“${editedWordIn(sentence.crdt.runs)}”`;
      return {
        value,
        sentence: `Yjs merged ${formatCount(sentence.crdt.kept, "fix", "fixes")} into ${value}.`,
      };
    },
  },
} satisfies Record<string, Figure>;
