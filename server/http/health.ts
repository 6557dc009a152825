import { monitorEventLoopDelay } from "node:perf_hooks";
import type { Config } from "../config";
import type { HostPolicy } from "../host-policy";
import type { Metrics } from "../metrics";
import type { RateLimits } from "../rate-limits";
import { describeStoreOutage } from "../start-error";
import type { LabStore } from "../store/lab-store";
import { sendError, sendJson } from "./respond";
import type { Route } from "./router";
import { checkServerKey } from "./server-key";

/** How often the delay of the event loop is sampled. Each reading includes this time, so it is subtracted. */
const loopEveryMs = 10;

/** The liveness, readiness and metrics endpoints. */
export function healthRoutes(options: {
  readonly version: string;
  readonly config: Pick<Config, "metricsKey">;
  readonly hosts: HostPolicy;
  readonly metrics: Metrics;
  readonly store: Pick<LabStore, "space">;
  readonly rateLimits: RateLimits;
  /** Why the server is not ready; null when it is. */
  readonly notReady: () => Promise<string | null>;
}): readonly Route[] {
  const { metrics, store } = options;
  measureProcess(metrics);
  metrics.gauge("faultline_store_bytes", async () => (await store.space()).bytes);
  metrics.gauge("faultline_store_free_bytes", async () => (await store.space()).freeBytes);
  return [
    {
      method: "GET",
      path: "/healthz",
      handle: ({ response }) =>
        sendJson(response, 200, { status: "ok", version: options.version, uptimeMs: uptimeMs() }),
    },
    {
      method: "GET",
      path: "/readyz",
      handle: async ({ request, response }) => {
        const reason = await options.notReady();
        if (reason === null) return sendJson(response, 200, { status: "ready" });
        // Any host name reaches this route, so a page that uses DNS rebinding can read the response.
        sendJson(response, 503, {
          status: "not ready",
          ...(options.hosts.isOurs(request.headers.host) && { reason }),
        });
      },
    },
    {
      method: "GET",
      path: "/metrics",
      async handle(exchange) {
        const { response } = exchange;
        const refusal = await checkServerKey(options.config.metricsKey, exchange, options.rateLimits);
        if (refusal !== null) return sendError(response, refusal);
        const text = await metrics.registry.metrics();
        response.writeHead(200, { "Content-Type": metrics.registry.contentType });
        response.end(text);
      },
    },
  ];
}

const uptimeMs = () => Math.round(performance.now());

function measureProcess(metrics: Metrics): void {
  const delay = monitorEventLoopDelay({ resolution: loopEveryMs });
  delay.enable();
  metrics.gauge("faultline_event_loop_delay_seconds", () => {
    const longestMs = delay.max / 1e6 - loopEveryMs;
    delay.reset();
    return Math.max(0, longestMs) / 1000;
  });
  metrics.gauge("faultline_uptime_seconds", () => uptimeMs() / 1000);
  metrics.gauge("process_resident_memory_bytes", () => process.memoryUsage.rss());
}

const probeCacheMs = 1_000;

/**
 * Creates a probe that resolves to null if the store is writable, or to an error message. The endpoint is public and
 * each probe is a durable write that competes with epoch writes, so the result is cached for a second.
 */
export function createStoreProbe(store: Pick<LabStore, "check">, now: () => number) {
  let probedAt = Number.NEGATIVE_INFINITY;
  let cached: Promise<string | null> = Promise.resolve(null);
  return (): Promise<string | null> => {
    if (now() - probedAt < probeCacheMs) return cached;
    probedAt = now();
    cached = store.check().then(
      () => null,
      (error: unknown) => describeStoreOutage(error) ?? "The labs cannot be stored.",
    );
    return cached;
  };
}
