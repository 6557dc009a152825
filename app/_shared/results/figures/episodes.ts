import { counted, countOrNo, duration, type Figure, plural } from "./figure";

export const episodeFigures = {
  "operator-time": {
    label: "waiting for the operator",
    read: ({ operatorMs }) => duration(operatorMs, (time) => `The operator took ${time}.`),
  },
  "false-failovers": {
    label: "false failovers",
    read: ({ falseFailovers: count }) =>
      count === undefined
        ? null
        : {
            ...counted(count),
            sentence: `${countOrNo(count, "false failover")}.`,
            label: plural(count, "false failover"),
          },
  },
  "two-primaries": {
    label: "with two primaries",
    read: ({ twoPrimariesMs }) =>
      twoPrimariesMs === 0
        ? { sentence: "Never two primaries at once.", value: "0 s", amount: 0 }
        : duration(twoPrimariesMs, (time) => `Two primaries for ${time}.`),
  },
  "own-stale-reads": {
    label: "reads missed the reader’s own write",
    read({ ownStaleReads: count, reads }) {
      if (count === undefined || !reads) return null;
      const missed = "missed the reader’s own write";
      return {
        ...counted(count),
        sentence: `${countOrNo(count, "read")} ${missed}.`,
        label: `${plural(count, "read")} ${missed}`,
      };
    },
  },
  "read-wait": {
    label: "longest wait for a read",
    read: ({ readWaitMs }) =>
      duration(readWaitMs, (time) =>
        readWaitMs === 0 ? "No read had to wait." : `Reads took up to ${time}.`,
      ),
  },
} satisfies Record<string, Figure>;
