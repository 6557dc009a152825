import { Counter, Gauge, Registry } from "prom-client";

/** The Prometheus metrics of one server. */
export type Metrics = {
  /** Label values must come from a fixed set: each combination is a series. */
  readonly count: (name: CounterName, labels?: Readonly<Record<string, string>>, by?: number) => void;
  /** Registers a value that is read at each scrape. */
  readonly gauge: (name: GaugeName, read: () => number | Promise<number>) => void;
  readonly registry: Registry;
};

const counters = {
  faultline_messages_dropped_total: "Messages dropped, by plane and named error.",
  faultline_requests_total: "HTTP requests answered by the API, by status.",
  faultline_labs_created_total: "Labs created.",
  faultline_seats_claimed_total: "Seats claimed, new or resumed.",
  faultline_relay_frames_total: "Frames relayed between seats.",
  faultline_trace_events_total: "Trace events stored.",
  faultline_failovers_total: "Automatic failovers.",
  faultline_forwarded_total: "Requests and sockets proxied to the server that owns their lab, by kind.",
  faultline_errors_total: "Unexpected errors inside the server, by place.",
} as const;
type CounterName = keyof typeof counters;

const labelNames: Partial<Record<CounterName, readonly string[]>> = {
  faultline_messages_dropped_total: ["plane", "error"],
  faultline_requests_total: ["status"],
  faultline_forwarded_total: ["kind"],
  faultline_errors_total: ["place"],
};

const gauges = {
  faultline_labs: "Labs that exist.",
  faultline_seats_connected: "Seats with a tab connected.",
  faultline_uptime_seconds: "Seconds since the server started.",
  faultline_event_loop_delay_seconds: "Longest event loop stall since the last scrape.",
  faultline_store_bytes: "Size of the labs' database.",
  faultline_store_free_bytes: "Free space on the database's disk.",
  process_resident_memory_bytes: "Memory in use, in bytes.",
} as const;
type GaugeName = keyof typeof gauges;

export function createMetrics(): Metrics {
  const registry = new Registry();
  const registers = [registry];
  const byName = new Map<CounterName, Counter>();
  for (const name of Object.keys(counters) as CounterName[])
    byName.set(
      name,
      new Counter({ name, help: counters[name], labelNames: labelNames[name] ?? [], registers }),
    );
  // Alerts need a sample from the start, and a labelled counter has none until it knows its labels.
  for (const counter of byName.values()) counter.inc(0);
  new Counter({
    name: "process_cpu_seconds_total",
    help: "Processor time used, in seconds.",
    registers,
    collect() {
      const { user, system } = process.cpuUsage();
      this.reset();
      this.inc((user + system) / 1e6);
    },
  });
  return {
    registry,
    count(name, labels = {}, by = 1) {
      // The labelled series replace the initial 0.
      if (name in labelNames) byName.get(name)?.remove({});
      byName.get(name)?.inc(labels, by);
    },
    gauge(name, read) {
      new Gauge({
        name,
        help: gauges[name],
        registers,
        async collect() {
          // One failing gauge must not fail the scrape.
          this.set(
            await Promise.resolve()
              .then(read)
              .catch(() => Number.NaN),
          );
        },
      });
    },
  };
}
