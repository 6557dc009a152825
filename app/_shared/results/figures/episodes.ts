import { known, notMeasured } from "@/lib/protocol/lab/result/parts";
import { counted, countOrNo, duration, type Figure, measureFigure, plural } from "./figure";

const readsMissing = (write: string, countOf: (own: number, all: number) => number): Figure => ({
  label: `reads missed ${write}`,
  read({ requests: { ownStaleReads, staleReads, reads } }) {
    if (ownStaleReads === notMeasured || reads === 0) return null;
    const count = countOf(ownStaleReads, staleReads);
    const share = count === 0 ? "No reads" : `${count} of ${countOrNo(reads, "read")}`;
    return {
      ...counted(count),
      sentence: `${share} missed ${write}.`,
      label: `${plural(count, "read")} missed ${write}`,
    };
  },
});

export const episodeFigures = {
  "operator-time": {
    label: "waiting for the operator",
    read: ({ primaryChanges }) =>
      duration(primaryChanges?.operatorMs, (time) => `We waited ${time} for the operator.`),
  },
  "false-failovers": measureFigure("falseFailovers", "false failovers", (count) => ({
    ...counted(count),
    sentence: `${countOrNo(count, "false failover")}.`,
    label: plural(count, "false failover"),
  })),
  "two-primaries": {
    label: "with two primaries",
    read: ({ primaryChanges }) =>
      !primaryChanges?.twoPrimariesMs
        ? { sentence: "Never two primaries at once.", value: "0 s", amount: 0 }
        : duration(known(primaryChanges.twoPrimariesMs), (time) => `Two primaries for ${time}.`),
  },
  "own-stale-reads": readsMissing("the reader’s own write", (own) => own),
  "other-stale-reads": readsMissing("somebody else’s write", (own, all) => all - own),
  "read-wait": {
    label: "longest wait for a read",
    read: ({ requests: { readWaitMs } }) =>
      duration(known(readWaitMs), (time) =>
        readWaitMs === 0 ? "No read had to wait." : `Reads took up to ${time}.`,
      ),
  },
} satisfies Record<string, Figure>;
