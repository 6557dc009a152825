import { capitalise, formatCount, listSides, lossWords } from "@/lib/protocol/format";
import { notMeasured } from "@/lib/protocol/lab/result/parts";
import { counted, countOrNo, type Figure, type FigureValue, plural, timeFigure, were } from "./figure";

function share(
  count: number,
  of: number,
  unit: string,
  outcome: string,
  ifNone?: string,
): FigureValue | null {
  if (of === 0) return null;
  const sentence = `${count} of ${formatCount(of, unit)} ${were(count)} ${outcome}.`;
  return {
    sentence: count === 0 ? (ifNone ?? sentence) : sentence,
    value: `${count} of ${of}`,
    amount: count / of,
  };
}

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
  "writable-sides": {
    label: "sides that kept writing",
    read({ partition }) {
      if (partition === undefined) return null;
      const { sides } = partition;
      const writing = sides.filter(({ canSave }) => canSave);
      return {
        sentence: describeSides(writing, sides.length),
        value: `${writing.length} of ${sides.length}`,
        label: "sides kept writing",
      };
    },
  },
  "stale-reads": {
    label: "stale reads",
    read({ requests: { staleReads, reads } }, { whose }) {
      const reading = share(staleReads, reads, `${whose}read`, "stale", "No stale reads.");
      return reading && { ...reading, label: `reads ${were(staleReads)} stale` };
    },
  },
  "reads-while-down": {
    label: "reads served while writes failed",
    read: ({ requests: { readsWhileDown: count }, outage }, { whose }) =>
      !outage?.downMs || count === notMeasured
        ? null
        : {
            ...counted(count),
            sentence: `${countOrNo(count, `${whose}read`)} ${were(count)} served while writes failed.`,
          },
  },
  "write-latency": timeFigure(
    "writeP50Ms",
    "median write latency",
    (time) => `A typical write took ${time}.`,
  ),
  "fast-writes": {
    label: "writes saved within a second",
    read: ({ requests: { atOnce } }, { whose }) =>
      share(atOnce.saved, atOnce.asked, `${whose}write`, "saved within a second"),
  },
  "failed-writes": {
    label: "writes rejected",
    read: ({ writes: { failed, saved } }, { whose }) =>
      share(failed, failed + saved, `${whose}write`, "rejected", "No write was rejected."),
  },
} satisfies Record<string, Figure>;
