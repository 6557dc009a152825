import { fractions } from "@/lib/analysis/results/measures";
import { capitalise, formatCount, listSides, lossWords } from "@/lib/protocol/format";
import { counted, countOrNo, type Figure, measureFigure, plural, timeFigure, were } from "./figure";

const shareFigure = (
  metric: keyof typeof fractions,
  unit: string,
  outcome: string,
  label: string,
  ifNone?: string,
) =>
  measureFigure(metric, label, (amount, result, { whose }) => {
    const [count, of] = fractions[metric](result);
    const sentence = `${count} of ${formatCount(of, whose + unit)} ${were(count)} ${outcome}.`;
    return {
      sentence: count === 0 ? (ifNone ?? sentence) : sentence,
      value: `${count} of ${of}`,
      amount,
      ...(metric === "staleShare" && { label: `reads ${were(count)} stale` }),
    };
  });

function describeSides(writing: readonly { readonly name: string }[], of: number): string {
  if (writing.length === of) return of === 2 ? "Both sides could write." : "All sides could write.";
  if (writing.length === 0) return of === 2 ? "Neither side could write." : "No side could write.";
  // Another side may have saved writes at first, until its lease expired.
  return `Only ${listSides(writing)} could keep writing.`;
}

export const requestFigures = {
  "lost-writes": {
    label: "writes lost",
    read({ writes: { saved, lost, mayHaveSaved, undelivered }, requests, missing }, { unit }) {
      if (saved + lost === 0) return null;
      const isOpen = requests.unknownWrites + missing.length + mayHaveSaved.length > 0;
      const figure = { ...counted(lost), label: `${plural(lost, unit)} lost${isOpen ? " so far" : ""}` };
      if (lost > 0) {
        const { atLeast } = lossWords(lost, mayHaveSaved.length > 0);
        const writes = formatCount(lost, `saved ${unit} is`, `saved ${unit}s are`);
        return { ...figure, sentence: capitalise(`${atLeast}${writes} gone.`), isLoss: true };
      }
      const which = undelivered.length > 0 ? "delivered" : "saved";
      return {
        ...figure,
        sentence: isOpen ? `No ${unit}s lost so far.` : `Every ${which} ${unit} survived.`,
      };
    },
  },
  "writable-sides": measureFigure("sidesThatSaved", "sides that kept writing", (count, { partition }) => {
    if (partition === undefined) return null;
    const { sides } = partition;
    return {
      sentence: describeSides(
        sides.filter(({ canSave }) => canSave),
        sides.length,
      ),
      value: `${count} of ${sides.length}`,
      label: "sides kept writing",
    };
  }),
  "stale-reads": shareFigure("staleShare", "read", "stale", "stale reads", "No stale reads."),
  "reads-while-down": measureFigure(
    "readsWhileDown",
    "reads served while writes failed",
    (count, _, { whose }) => ({
      ...counted(count),
      sentence: `${countOrNo(count, `${whose}read`)} ${were(count)} served while writes failed.`,
    }),
  ),
  "write-latency": timeFigure(
    "writeP50Ms",
    "median write latency",
    (time) => `A typical write took ${time}.`,
  ),
  "fast-writes": shareFigure(
    "answeredWithin1sShare",
    "write",
    "saved within a second",
    "writes saved within a second",
  ),
  "failed-writes": shareFigure(
    "refusedShare",
    "write",
    "rejected",
    "writes rejected",
    "No write was rejected.",
  ),
} satisfies Record<string, Figure>;
