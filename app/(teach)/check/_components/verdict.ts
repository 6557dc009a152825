import { isLoopback } from "@/app/_shared/join/join-url";
import type { FeedbackLine } from "@/app/_shared/phone/feedback";
import { formatDuration } from "@/lib/protocol/format";
import type { PathMeasurement, Room } from "@/lib/protocol/lab/room-check";
import { tunnelDomain } from "@/lib/protocol/tunnel";

type Row = { readonly icon: FeedbackLine["icon"]; readonly name: string; readonly value: string };
type Verdict = {
  readonly headline: string;
  /** Recommended action for the teacher. */
  readonly advice: string;
  readonly detail: string | null;
  /** The advice is explained in the manual. */
  readonly hasGuide?: true;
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

/** `origin` is where phones are invited to, and `isOverdue` means that they have had time to arrive. */
type Invitation = { readonly origin: string; readonly isOverdue: boolean };
type Device = Room["devices"][number];

const isPhone = ({ source, found }: Device) => source !== "server" && found?.kind === "phone";
/** Phones often share an address behind NAT, but desktop tabs at one address count as one computer. */
const machineOf = (device: Device) => (isPhone(device) ? device.id : device.source);

export const countMachines = ({ devices }: Pick<Room, "devices">) => new Set(devices.map(machineOf)).size;

/** Rates the room's network from the measurements between its machines. */
export function verdictOf(
  { devices, isTunnelDown }: Pick<Room, "devices" | "isTunnelDown">,
  invitation: Invitation,
): Verdict {
  const remote = devices.filter(({ source }) => source !== "server");
  const found = remote.flatMap((device) => device.found ?? []);
  const phones = new Set(devices.filter(isPhone).map(({ id }) => id));
  const machines = new Map(devices.map((device) => [device.id, machineOf(device)]));
  const deviceCount = countMachines({ devices });
  const paths = devices
    .flatMap(({ id, found: findings }) => (findings?.paths ?? []).map((path) => ({ ...path, from: id })))
    .filter(({ from, to }) => machines.has(to) && machines.get(from) !== machines.get(to));
  const phonePaths = paths.filter(({ from, to }) => phones.has(from) && phones.has(to));
  const relevantPaths = phonePaths.length > 0 ? phonePaths : paths;
  const direct = deviceCount > 1 && relevantPaths.length === 0 ? "trying" : directOf(relevantPaths);
  const labMs = median(paths.flatMap((path) => path.labMs ?? []));
  const polls = found.some(({ socket }) => socket === "polling");
  const rows: readonly Row[] = [
    {
      name: phonePaths.length > 0 ? "Phone to phone" : "Device to device",
      ...directRow(direct, median(relevantPaths.flatMap((path) => path.directMs ?? []))),
    },
    {
      name: "Through the server",
      ...(labMs === null ? waiting : { icon: "saved" as const, value: formatDuration(labMs) }),
    },
    {
      name: "WebSocket",
      ...(found.length === 0
        ? waiting
        : polls
          ? { icon: "refused" as const, value: "blocked" }
          : { icon: "saved" as const, value: "open" }),
    },
    { name: "Clock skew", ...clockRow(devices.flatMap((device) => device.found?.clockMs ?? [])) },
  ];
  const phonesNeeded = Math.max(0, Math.min(2 - phones.size, 3 - deviceCount));
  const isSlow = labMs !== null && labMs > slowMs;
  const noPhone = phonesNeeded === 2 ? withoutPhones(invitation, devices.length > 1) : null;
  const obstacle = isTunnelDown ? tunnelDown : noPhone;
  return { ...(obstacle ?? conclusion({ direct, polls, isSlow, phonesNeeded })), rows, direct, phonesNeeded };
}

type Conclusion = Pick<Verdict, "headline" | "advice" | "detail" | "hasGuide">;

const tunnelDown: Conclusion = {
  headline: "Phones cannot join.",
  advice: "The tunnel is down.",
  detail: "The terminal says what to do.",
  hasGuide: true,
};

const connectHint = "Connect to the Wi-Fi that your class will use.";

function withoutPhones({ origin, isOverdue }: Invitation, hasSeveralTabs: boolean): Conclusion {
  if (isLoopback(origin)) {
    return {
      headline: "Phones cannot join.",
      advice: "The server has no network address.",
      detail: "Connect this computer to a network, and start Faultline without the HOST setting.",
      hasGuide: true,
    };
  }
  if (!isOverdue) {
    return {
      headline: "Add two phones.",
      advice: "Open this page on two phones.",
      detail: hasSeveralTabs ? "More tabs on this computer do not test the Wi-Fi." : connectHint,
    };
  }
  return {
    headline: "No phone has arrived.",
    advice: "Does the page fail to load?",
    detail: loadingAdvice(origin),
    hasGuide: true,
  };
}

function loadingAdvice(origin: string): string {
  if (origin.endsWith(`.${tunnelDomain}`))
    return `Sign the phone in to the Wi-Fi. If only mobile data works, the Wi-Fi’s DNS may block ${tunnelDomain}, or remember an early “no such name” for 30 minutes. Restart Faultline for a new name.`;
  return origin.startsWith("https:")
    ? "Sign the phone in to the Wi-Fi. If you use a tunnel, check that it is still running at this address."
    : "Allow Node.js through the firewall, and “Nearby devices” on Android. If that fails, start Faultline with --tunnel, as the manual’s Deployment page explains.";
}

/** Word joiners stop a headline from wrapping at the hyphen. */
const wifi = "Wi\u2060-\u2060Fi";

type Findings = {
  readonly direct: Verdict["direct"];
  readonly polls: boolean;
  readonly isSlow: boolean;
  readonly phonesNeeded: number;
};

function conclusion({ direct, polls, isSlow, phonesNeeded }: Findings): Conclusion {
  if (phonesNeeded > 0)
    return { headline: "One more phone.", advice: "Open this page on another phone.", detail: connectHint };
  if (isSlow) {
    return {
      headline: `This ${wifi} is slow.`,
      advice: "Try another network.",
      detail: "On this network, votes will arrive with a noticeable delay.",
      hasGuide: true,
    };
  }
  if (polls) {
    return {
      headline: `This ${wifi} will do, slowly.`,
      advice: "Try another network.",
      detail: "This network blocks WebSockets. Lessons still work, using HTTP polling.",
      hasGuide: true,
    };
  }
  if (direct === "trying")
    return { headline: "One moment.", advice: "Testing connections between the devices.", detail: null };
  if (direct === "blocked") {
    return {
      headline: `This ${wifi} will do.`,
      advice: "You are ready to teach.",
      detail: "The server will relay messages between the devices.",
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
  return direct === "open" ? { icon: "saved", value: ms === null ? "open" : formatDuration(ms) } : waiting;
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
