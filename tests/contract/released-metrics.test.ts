import { expect, onTestFinished, test } from "vitest";
import { startServer } from "../server/harness";

const releasedCounters = [
  "faultline_errors_total",
  "faultline_failovers_total",
  "faultline_forwarded_total",
  "faultline_labs_created_total",
  "faultline_messages_dropped_total",
  "faultline_relay_frames_total",
  "faultline_requests_total",
  "faultline_seats_claimed_total",
  "faultline_trace_events_total",
];

test("every counter has a sample of 0 until its first increment", async () => {
  const server = await startServer();
  onTestFinished(() => server.close());
  const scrape = async () => (await fetch(`${server.origin}/metrics`)).text();
  const text = await scrape();
  const counters = text.match(/(?<=^# TYPE )faultline_\w+(?= counter$)/gm) ?? [];
  expect(counters).toEqual(expect.arrayContaining(releasedCounters));
  for (const name of counters) expect(text).toContain(`\n${name} 0\n`);

  server.metrics.count("faultline_errors_total", { place: "socket" });
  server.metrics.count("faultline_errors_total", { place: "socket" });
  expect((await scrape()).match(/^faultline_errors_total.*/gm)).toEqual([
    'faultline_errors_total{place="socket"} 2',
  ]);
});
