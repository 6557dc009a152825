"use client";
import { Clock, type LucideIcon, Pause, Power, Unplug, X } from "lucide-react";
import { type ReactNode, useEffect, useState } from "react";
import { connectedComponents } from "@/lib/faults/sides";
import { isSevered, type LinkCondition, linkCondition, siteCondition } from "@/lib/protocol/faults";
import { outsiders, type SiteId } from "@/lib/protocol/ids";
import type { Command } from "@/lib/protocol/lab/command";
import type { PodSiteSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import type { RunCommands } from "./commands";

/** A site fault that a single button injects and clears. */
type SiteFaultAction = {
  readonly name: string;
  readonly icon: LucideIcon;
  readonly isDone: (pod: PodSnapshot, site: PodSiteSnapshot) => boolean;
  readonly commands: (pod: PodSnapshot, site: PodSiteSnapshot, isDone: boolean) => readonly Command[];
  /** Status messages for injecting and clearing the fault. They follow the city's name. */
  readonly told: readonly [done: string, undone: string];
};

const clockAheadMs = 4_000;

/** The common site faults, in menu order. */
export const siteFaultActions: readonly SiteFaultAction[] = [
  {
    name: "Crash",
    icon: Power,
    isDone: (_, { status }) => status === "dead",
    commands: (_, { id: site }, isDone) => [
      isDone ? { do: "restart", site } : { do: "crash", site, disk: "kept" },
    ],
    told: ["has crashed", "is restarting"],
  },
  {
    name: "Pause",
    icon: Pause,
    isDone: ({ faults }, { id }) => siteCondition(faults, id).paused,
    commands: (_, { id: site }, isDone) => [{ do: isDone ? "resume" : "pause", site }],
    told: ["is paused", "has resumed"],
  },
  {
    name: "Isolate",
    icon: Unplug,
    isDone: ({ faults, sites }, { id }) =>
      isSevered(faults, id, "edge") &&
      sites.every((other) => other.id === id || isSevered(faults, id, other.id)),
    commands: (pod, { id }, isDone) => (isDone ? reconnectCommands(pod, id) : [{ do: "isolate", site: id }]),
    told: ["is isolated", "has reconnected"],
  },
  {
    name: "Clock +4 s",
    icon: Clock,
    isDone: ({ faults }, { id }) => siteCondition(faults, id).skewMs !== 0,
    commands: (_, { id: site }, isDone) => [{ do: "clock", site, skewMs: isDone ? 0 : clockAheadMs }],
    told: ["has a clock that is 4 s fast", "has the right time again"],
  },
];

/**
 * Reconnects an isolated site link by link, because `heal` would restore everybody else's links too. If the other
 * sites are partitioned, it joins the largest side and the partition remains.
 */
function reconnectCommands({ faults, sites }: PodSnapshot, from: SiteId): readonly Command[] {
  const [largest = []] = connectedComponents(
    faults,
    sites.map(({ id }) => id).filter((id) => id !== from),
  );
  return [...largest, ...outsiders]
    .filter((to) => isSevered(faults, from, to) || isSevered(faults, to, from))
    .map((to) => ({ do: "mend", from, to }));
}

/** A link fault that a single button injects and clears. */
type LinkFaultAction = {
  readonly name: string;
  /** Whether the fault is active, given the condition of both directions. */
  readonly isDone: (forward: LinkCondition, reverse: LinkCondition) => boolean;
  readonly commands: (from: SiteId, to: SiteId, isDone: boolean) => readonly Command[];
  /** Status messages for injecting and clearing the fault. */
  readonly told: readonly [
    done: (from: string, to: string) => string,
    undone: (from: string, to: string) => string,
  ];
};

const isCut = ({ cut, pulled }: LinkCondition) => cut || pulled;
const slowMs = 1_000;
const lossPct = 30;

const linkFaultActions: readonly LinkFaultAction[] = [
  {
    name: "Cut",
    isDone: (forward, reverse) => isCut(forward) && isCut(reverse),
    commands: (from, to, isDone) => [{ do: isDone ? "mend" : "cut", from, to }],
    told: [
      (a, b) => `${a} and ${b} cannot reach each other`,
      (a, b) => `${a} and ${b} can reach each other again`,
    ],
  },
  {
    name: "One way",
    isDone: (forward, reverse) => isCut(forward) !== isCut(reverse),
    // `mend` restores both directions, so it does not matter which one was cut.
    commands: (from, to, isDone) => [
      isDone ? { do: "mend", from, to } : { do: "mend", from: to, to: from },
      ...(isDone ? [] : [{ do: "cut", from, to, oneWay: true } as const]),
    ],
    told: [
      (a, b) => `Messages from ${a} to ${b} are dropped`,
      (a, b) => `${a} and ${b} can reach each other again`,
    ],
  },
  {
    name: "Slow",
    isDone: (forward) => forward.delayMs >= slowMs,
    commands: (from, to, isDone) => [{ do: "link", from, to, delayMs: isDone ? 0 : slowMs }],
    told: [
      (a, b) => `Messages between ${a} and ${b} are delayed by a second`,
      (a, b) => `The delay between ${a} and ${b} is back to normal`,
    ],
  },
  {
    name: "Lossy",
    isDone: (forward) => forward.lossPct > 0,
    commands: (from, to, isDone) => [{ do: "link", from, to, lossPct: isDone ? 0 : lossPct }],
    told: [
      (a, b) => `The link between ${a} and ${b} drops ${lossPct}% of messages`,
      (a, b) => `The link between ${a} and ${b} no longer drops messages`,
    ],
  },
];

/** Fault toggles for one site, shown beside it on the map. */
export function CityMenu({
  pod,
  site,
  run,
  onDetails,
  onClose,
}: {
  readonly pod: PodSnapshot;
  readonly site: PodSiteSnapshot;
  readonly run: RunCommands;
  readonly onDetails: () => void;
  readonly onClose: () => void;
}) {
  return (
    <MenuFrame name={site.city} onDetails={onDetails} onClose={onClose}>
      {siteFaultActions.map(({ name, icon: Icon, isDone, commands, told }) => (
        <FaultToggle
          key={name}
          isDone={isDone(pod, site)}
          act={(done) => run(`${site.city} ${told[done ? 1 : 0]}`, ...commands(pod, site, done))}
        >
          <Icon aria-hidden="true" className="size-5 shrink-0" strokeWidth={2} />
          {name}
        </FaultToggle>
      ))}
    </MenuFrame>
  );
}

/** Fault toggles for the link between two sites. */
export function LinkMenu({
  pod,
  from,
  to,
  run,
  onDetails,
  onClose,
}: {
  readonly pod: PodSnapshot;
  readonly from: PodSiteSnapshot;
  readonly to: PodSiteSnapshot;
  readonly run: RunCommands;
  readonly onDetails: () => void;
  readonly onClose: () => void;
}) {
  const forward = linkCondition(pod.faults, from.id, to.id);
  const reverse = linkCondition(pod.faults, to.id, from.id);
  return (
    <MenuFrame name={`${from.city} – ${to.city}`} onDetails={onDetails} onClose={onClose}>
      {linkFaultActions.map(({ name, isDone, commands, told }) => (
        <FaultToggle
          key={name}
          isDone={isDone(forward, reverse)}
          act={(done) => run(told[done ? 1 : 0](from.city, to.city), ...commands(from.id, to.id, done))}
        >
          {name}
        </FaultToggle>
      ))}
    </MenuFrame>
  );
}

/** Pop-up card with a title and a two-column grid of buttons. */
function MenuFrame({
  name,
  onDetails,
  onClose,
  children,
}: {
  readonly name: string;
  readonly onDetails: () => void;
  readonly onClose: () => void;
  readonly children: ReactNode;
}) {
  return (
    <section
      aria-label={`Faults for ${name}`}
      className="w-full rounded-[1.25rem] border border-line bg-surface p-4 shadow-[0_18px_44px_rgb(20_24_31/0.2)]"
    >
      <div className="flex items-baseline gap-3">
        <h2 className="mr-auto min-w-0 text-xl leading-tight font-strong tracking-[-0.02em] text-balance">
          {name}
        </h2>
        <button type="button" className="text-note font-medium" onClick={onDetails}>
          Details
        </button>
        <button
          type="button"
          aria-label="Close"
          className="-m-1.5 self-center p-1.5 text-muted"
          onClick={onClose}
        >
          <X aria-hidden="true" className="size-4" />
        </button>
      </div>
      <div className="mt-3 grid grid-cols-[1fr_1fr] gap-2">{children}</div>
    </section>
  );
}

/** The cluster may take this long to detect a crash. Until then the button shows its optimistic state. */
const optimisticTimeoutMs = 6_000;

/** Toggles a fault. Clicks are ignored while a request is pending, so that a double click cannot undo itself. */
export function FaultToggle({
  isDone,
  act,
  children,
}: {
  /** Whether the fault is active in the latest snapshot. */
  readonly isDone: boolean;
  /** Injects the fault, or clears it if `isDone`. Resolves to whether the command was accepted. */
  readonly act: (isDone: boolean) => Promise<boolean>;
  readonly children: ReactNode;
}) {
  const [isBusy, setBusy] = useState(false);
  const [optimistic, setOptimistic] = useState<boolean | null>(null);
  const isOn = optimistic ?? isDone;
  useEffect(() => {
    if (optimistic === null) return;
    const timer = setTimeout(() => setOptimistic(null), optimistic === isDone ? 0 : optimisticTimeoutMs);
    return () => clearTimeout(timer);
  }, [optimistic, isDone]);
  return (
    <button
      type="button"
      aria-pressed={isOn}
      aria-disabled={isBusy}
      className={`flex min-h-13.5 items-center gap-2 rounded-[0.875rem] px-2.5 text-left text-base leading-tight font-city whitespace-nowrap ${isOn ? "bg-text text-canvas" : "bg-sunken hover:bg-line"}`}
      onClick={() => {
        if (isBusy) return;
        setBusy(true);
        void act(isOn)
          .then((isAccepted) => isAccepted && setOptimistic(!isOn))
          .finally(() => setBusy(false));
      }}
    >
      {children}
    </button>
  );
}
