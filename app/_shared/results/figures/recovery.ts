import { minDowntimeMs } from "@/lib/analysis/results/findings";
import { counted, countOrNo, duration, type Figure, measureFigure, plural, timeFigure } from "./figure";

/** A client that tries for this long without an acknowledgement would say that the service was down. */
const noticeableMs = 1000;

export const recoveryFigures = {
  downtime: measureFigure("downMs", "downtime", (downMs, { outage, waits }) => {
    if (outage?.isStillDown) {
      const reading = duration(downMs, (time) => `Still down after ${time}.`);
      return reading && { ...reading, label: "and still down" };
    }
    if (downMs >= minDowntimeMs) return duration(downMs, (time) => `Down for ${time}.`);
    const sentence =
      waits.worstMs < noticeableMs ? "The service stayed up." : "The cluster kept taking writes.";
    return { sentence, value: "0 s", amount: 0 };
  }),
  "failover-time": timeFigure("failoverMs", "failover time", (time) => `Failover took ${time}.`),
  "failback-time": timeFigure("failbackMs", "failback time", (time) => `Failback took ${time}.`),
  "clients-wait": measureFigure("customersWaitMs", "client wait", (ms, { outage }) =>
    duration(ms, (time) =>
      outage?.isStillDown ? `Still waiting after ${time}.` : `Clients waited ${time}.`,
    ),
  ),
  "last-client": timeFigure(
    "lastClientMs",
    "until the last client was back",
    (time) => `The last client waited ${time}.`,
  ),
  failovers: {
    label: "changes of primary",
    // Unlike the metric of the same name, it includes failbacks.
    read({ primaryChanges: changes }) {
      const count = changes ? Math.max(0, changes.count - changes.unplanned.length) : 0;
      return {
        ...counted(count),
        sentence: `${countOrNo(count, "change")} of primary.`,
        label: `${plural(count, "change")} of primary`,
      };
    },
  },
} satisfies Record<string, Figure>;
