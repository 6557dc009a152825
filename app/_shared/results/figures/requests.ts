import { capitalise, formatCount, listSides, lossWords } from "@/lib/protocol/format";
import { counted, countOrNo, duration, type Figure, type FigureValue, plural, were } from "./figure";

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
    read({ saved, lostWrites: lost, unknownWrites, missing, mayHaveSaved, undelivered }, { unit }) {
      if (saved + lost === 0) return null;
      const isOpen = Boolean(unknownWrites || missing || mayHaveSaved);
      const figure = { ...counted(lost), label: `${plural(lost, unit)} lost${isOpen ? " so far" : ""}` };
      if (lost > 0) {
        const { atLeast } = lossWords(lost, mayHaveSaved !== undefined);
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
    read({ sides = [] }) {
      if (sides.length === 0) return null;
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
    read({ staleReads, reads }, { whose }) {
      if (reads === undefined)
        return { ...counted(staleReads), sentence: `${countOrNo(staleReads, "stale read")}.` };
      const reading = share(staleReads, reads, `${whose}read`, "stale", "No stale reads.");
      return reading && { ...reading, label: `reads ${were(staleReads)} stale` };
    },
  },
  "reads-while-down": {
    label: "reads served while writes failed",
    read: ({ readsWhileDown: count = 0, downMs }, { whose }) =>
      downMs === 0
        ? null
        : {
            ...counted(count),
            sentence: `${countOrNo(count, `${whose}read`)} ${were(count)} served while writes failed.`,
          },
  },
  "write-latency": {
    label: "median write latency",
    read: ({ writeP50Ms }) => duration(writeP50Ms, (time) => `A typical write took ${time}.`),
  },
  "fast-writes": {
    label: "writes saved within a second",
    read: ({ atOnce }, { whose }) =>
      atOnce === undefined
        ? null
        : share(atOnce.saved, atOnce.asked, `${whose}write`, "saved within a second"),
  },
  "failed-writes": {
    label: "writes rejected",
    read: ({ refused = 0, saved }, { whose }) =>
      share(refused, refused + saved, `${whose}write`, "rejected", "No write was rejected."),
  },
} satisfies Record<string, Figure>;
