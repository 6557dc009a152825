import { type Cluster, maxOpsPerSec, maxQueueMs } from "@/lib/protocol/cluster";
import { formatCount } from "@/lib/protocol/format";
import { durationPhrase, type Phrase, type Sentence } from "./phrase";

export const capacityDisclaimer = "Capacities are the lab’s own and say nothing about any real product.";

export function capacitySentence({ capacity }: Cluster): Sentence {
  const phrase: Phrase = {
    kind: "amount",
    title: "How much can a site handle?",
    value: capacity?.opsPerSec ?? Number.POSITIVE_INFINITY,
    suggestions: [5, 10, 20, 50, Number.POSITIVE_INFINITY],
    range: [1, maxOpsPerSec],
    unit: "requests a second",
    format: (rate) => (Number.isFinite(rate) ? `${formatCount(rate, "request")} a second` : "unlimited"),
    patch: (opsPerSec) => ({ capacity: Number.isFinite(opsPerSec) ? { opsPerSec } : null }),
  };
  return ["Each site’s capacity is ", phrase, capacity === undefined ? "." : `. ${capacityDisclaimer}`];
}

export function capacityAdvanced({ capacity, mode }: Cluster): Sentence {
  if (capacity === undefined) return [];
  const queue = [
    "A site rejects a request that would queue for more than ",
    durationPhrase(
      "How long may a request queue?",
      capacity.queueMs,
      [0, maxQueueMs],
      [500, 2000, 5000],
      (queueMs) => ({ capacity: { queueMs } }),
    ),
  ];
  if (mode === "single") return [...queue, "."];
  const applyCost: Phrase = {
    kind: "amount",
    title: "What does a replicated write cost?",
    value: Math.round(capacity.applyCost * 100),
    suggestions: [0, 25, 50, 100],
    range: [0, 100],
    unit: "%",
    format: (pct) => `${pct}%`,
    patch: (pct) => ({ capacity: { applyCost: pct / 100 } }),
  };
  return [...queue, ". Applying a replicated write takes ", applyCost, " of the work of executing it."];
}
