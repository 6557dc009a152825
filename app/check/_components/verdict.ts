import type { FeedbackLine } from "@/app/_shared/phone/feedback";
import type { PathMeasurement, Room } from "@/lib/protocol/lab/room-check";

type Row = { readonly icon: FeedbackLine["icon"]; readonly name: string; readonly value: string };
type Verdict = {
  readonly headline: string;
  /** Recommended action for the teacher. */
  readonly advice: string;
  readonly detail: string | null;
  readonly rows: readonly Row[];
  readonly direct: PathMeasurement["direct"] | "alone";
  /**
   * Phones still needed. Many networks isolate phones from each other but not from a laptop, so the test takes two.
   */
  readonly phonesNeeded: number;
};

/** Above this relay latency, votes reach the projector with a visible delay. */
const slowMs = 400;
/** Above this skew, the devices' own clocks would decide which write counts as the latest. */
const maxSkewMs = 1_000;

/** Rates the room's network from the measurements of all its devices. */
export function verdictOf({ devices }: Pick<Room, "devices">): Verdict {
  const found = devices.flatMap((device) => (device.found === null ? [] : [device.found]));
  const phones = new Set(devices.filter((device) => device.found?.kind === "phone").map(({ id }) => id));
  const paths = devices.flatMap(({ id, found: findings }) =>
    (findings?.paths ?? []).map((path) => ({ ...path, from: id })),
  );
  const phonePaths = paths.filter(({ from, to }) => phones.has(from) && phones.has(to));
  const relevantPaths = phonePaths.length > 0 ? phonePaths : paths;
  const direct = devices.length > 1 && relevantPaths.length === 0 ? "trying" : directOf(relevantPaths);
  const labMs = median(paths.flatMap((path) => path.labMs ?? []));
  const polls = found.some(({ socket }) => socket === "polling");
  const rows: readonly Row[] = [
    {
      name: phonePaths.length > 0 ? "Phone to phone" : "Device to device",
      ...directRow(direct, median(relevantPaths.flatMap((path) => path.directMs ?? []))),
    },
    {
      name: "Through the server",
      ...(labMs === null ? waiting : { icon: "saved" as const, value: formatMs(labMs) }),
    },
    {
      name: "WebSocket",
      ...(found.length === 0
        ? waiting
        : polls
          ? { icon: "refused" as const, value: "blocked" }
          : { icon: "saved" as const, value: "open" }),
    },
    { name: "Clock skew", ...clockRow(found.flatMap(({ clockMs }) => clockMs ?? [])) },
  ];
  const phonesNeeded = Math.max(0, Math.min(2 - phones.size, 3 - devices.length));
  const isSlow = labMs !== null && labMs > slowMs;
  return { ...conclusion({ direct, polls, isSlow, phonesNeeded }), rows, direct, phonesNeeded };
}

/** Word joiners stop a headline from wrapping at the hyphen. */
const wifi = "Wi\u2060-\u2060Fi";

type Findings = {
  readonly direct: Verdict["direct"];
  readonly polls: boolean;
  readonly isSlow: boolean;
  readonly phonesNeeded: number;
};

function conclusion({
  direct,
  polls,
  isSlow,
  phonesNeeded,
}: Findings): Pick<Verdict, "headline" | "advice" | "detail"> {
  if (direct === "alone" || phonesNeeded > 0) {
    const isOne = phonesNeeded === 1;
    return {
      headline: isOne ? "One more phone." : "Add two phones.",
      advice: `Open this page on ${isOne ? "another phone" : "two phones"}.`,
      detail: "Connect to the Wi-Fi that your class will use.",
    };
  }
  if (isSlow) {
    return {
      headline: `This ${wifi} is slow.`,
      advice: "Use a phone’s hotspot.",
      detail: "On this network, votes will arrive with a noticeable delay.",
    };
  }
  if (polls) {
    return {
      headline: `This ${wifi} will do, slowly.`,
      advice: "Try a phone’s hotspot.",
      detail: "This network blocks WebSockets. Lessons still work, using HTTP polling.",
    };
  }
  if (direct === "trying")
    return { headline: "One moment.", advice: "Testing connections between the devices.", detail: null };
  if (direct === "blocked") {
    return {
      headline: `This ${wifi} will do.`,
      advice: "You are ready to teach.",
      detail: "The server will relay messages. A phone’s hotspot would be faster.",
    };
  }
  return {
    headline: `This ${wifi} is good.`,
    advice: "You are ready to teach.",
    detail: "The devices reach each other directly.",
  };
}

const waiting = { icon: "waiting", value: "…" } as const;

function directOf(paths: readonly PathMeasurement[]): Verdict["direct"] {
  if (paths.length === 0) return "alone";
  if (paths.some(({ direct }) => direct === "trying")) return "trying";
  return paths.every(({ direct }) => direct === "open") ? "open" : "blocked";
}

function directRow(direct: Verdict["direct"], ms: number | null): Omit<Row, "name"> {
  if (direct === "blocked") return { icon: "refused", value: "blocked" };
  return direct === "open" ? { icon: "saved", value: ms === null ? "open" : formatMs(ms) } : waiting;
}

function clockRow(offsetsMs: readonly number[]): Omit<Row, "name"> {
  if (offsetsMs.length === 0) return waiting;
  // A single device is compared with the server's clock.
  const all = offsetsMs.length === 1 ? [0, ...offsetsMs] : offsetsMs;
  const skewMs = Math.max(...all) - Math.min(...all);
  const value = `${Math.max(0.1, Math.round(skewMs / 100) / 10)} s`;
  return { icon: skewMs > maxSkewMs ? "refused" : "saved", value };
}

function median(values: readonly number[]): number | null {
  return [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)] ?? null;
}

function formatMs(ms: number): string {
  return `${Math.max(1, Math.round(ms))} ms`;
}
