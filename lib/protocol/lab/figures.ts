/** The figures that an act can name. Each is one record in `app/_shared/results/figures`. */
export const figureNames = [
  "downtime",
  "failover-time",
  "failback-time",
  "clients-wait",
  "failovers",
  "lost-writes",
  "writable-sides",
  "stale-reads",
  "reads-while-down",
  "write-latency",
  "latency-by-city",
  "fast-writes",
  "failed-writes",
  "votes-cast",
  "votes-kept",
  "votes-kept-otherwise",
  "values",
  "clock-skew",
  "merged-own",
  "merged-lww",
  "merged-crdt",
  "peak-load",
  "rejected-requests",
  "lag",
] as const;
export type FigureName = (typeof figureNames)[number];

export const maxFigures = 3;
