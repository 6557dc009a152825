"use client";
import { Clock, type LucideIcon, Pause, Power, Unplug, X } from "lucide-react";
import { type ReactNode, useEffect, useState } from "react";
import { whyNoEffect } from "@/lib/cluster/faults/no-effect";
import { connectedComponents } from "@/lib/cluster/faults/sides";
import {
  isSevered,
  isSeveredEitherWay,
  type LinkCondition,
  linkCondition,
  siteCondition,
} from "@/lib/protocol/faults";
import { outsiders, type SiteId } from "@/lib/protocol/ids";
import type { Command } from "@/lib/protocol/lab/command";
import type { PodSiteSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import type { RunCommands } from "./commands";

/** A site fault that a single button injects and clears. */
type SiteFaultAction = {
  readonly name: string;
  readonly icon: LucideIcon;
  readonly isActive: (pod: PodSnapshot, site: PodSiteSnapshot) => boolean;
  readonly commands: (pod: PodSnapshot, site: PodSiteSnapshot, isActive: boolean) => readonly Command[];
  /** Status messages for injecting and clearing the fault. They follow the city's name. */
  readonly messages: readonly [injected: string, cleared: string];
};

const clockAheadMs = 4_000;

/** The common site faults, in menu order. */
const siteFaultActions: readonly SiteFaultAction[] = [
  {
    name: "Crash",
    icon: Power,
    isActive: (_, { status }) => status === "dead",
    commands: (_, { id: site }, isActive) => [
      isActive ? { do: "restart", site } : { do: "crash", site, disk: "kept" },
    ],
    messages: ["has crashed", "has restarted"],
  },
  {
    name: "Pause",
    icon: Pause,
    isActive: ({ faults }, { id }) => siteCondition(faults, id).paused,
    commands: (_, { id: site }, isActive) => [{ do: isActive ? "resume" : "pause", site }],
    messages: ["is paused", "has resumed"],
  },
  {
    name: "Isolate",
    icon: Unplug,
    isActive: ({ faults, sites }, { id }) =>
      isSevered(faults, id, "edge") &&
      sites.every((other) => other.id === id || isSevered(faults, id, other.id)),
    commands: (pod, { id }, isActive) =>
      isActive ? reconnectCommands(pod, id) : [{ do: "isolate", site: id }],
    messages: ["is isolated", "has reconnected"],
  },
  {
    name: "Clock +4 s",
    icon: Clock,
    isActive: ({ faults }, { id }) => siteCondition(faults, id).skewMs !== 0,
    commands: (_, { id: site }, isActive) => [{ do: "clock", site, skewMs: isActive ? 0 : clockAheadMs }],
    messages: ["has a clock that is 4 s fast", "has the right time again"],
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
    .filter((to) => isSeveredEitherWay(faults, from, to))
    .map((to) => ({ do: "mend", from, to }));
}

/** A link fault that a single button injects and clears. */
type LinkFaultAction = {
  readonly name: string;
  /** Whether the fault is active, given the condition of both directions. */
  readonly isActive: (forward: LinkCondition, reverse: LinkCondition) => boolean;
  readonly commands: (from: SiteId, to: SiteId, isActive: boolean) => readonly Command[];
  /** Status messages for injecting and clearing the fault. */
  readonly messages: readonly [
    injected: (from: string, to: string) => string,
    cleared: (from: string, to: string) => string,
  ];
};

const isCut = ({ cut, pulled }: LinkCondition) => cut || pulled;
const slowMs = 1_000;
const lossPct = 30;

const linkFaultActions: readonly LinkFaultAction[] = [
  {
    name: "Cut",
    isActive: (forward, reverse) => isCut(forward) && isCut(reverse),
    commands: (from, to, isActive) => [{ do: isActive ? "mend" : "cut", from, to }],
    messages: [
      (a, b) => `${a} and ${b} cannot reach each other`,
      (a, b) => `${a} and ${b} can reach each other again`,
    ],
  },
  {
    name: "One way",
    isActive: (forward, reverse) => isCut(forward) !== isCut(reverse),
    // `mend` restores both directions, so it does not matter which one was cut.
    commands: (from, to, isActive) => [
      isActive ? { do: "mend", from, to } : { do: "mend", from: to, to: from },
      ...(isActive ? [] : [{ do: "cut", from, to, oneWay: true } as const]),
    ],
    messages: [
      (a, b) => `Messages from ${a} to ${b} are dropped`,
      (a, b) => `${a} and ${b} can reach each other again`,
    ],
  },
  {
    name: "Slow",
    isActive: (forward) => forward.delayMs >= slowMs,
    commands: (from, to, isActive) => [{ do: "link", from, to, delayMs: isActive ? 0 : slowMs }],
    messages: [
      (a, b) => `Messages between ${a} and ${b} are delayed by a second`,
      (a, b) => `The delay between ${a} and ${b} is back to normal`,
    ],
  },
  {
    name: "Lossy",
    isActive: (forward) => forward.lossPct > 0,
    commands: (from, to, isActive) => [{ do: "link", from, to, lossPct: isActive ? 0 : lossPct }],
    messages: [
      (a, b) => `The link between ${a} and ${b} drops ${lossPct}% of messages`,
      (a, b) => `The link between ${a} and ${b} no longer drops messages`,
    ],
  },
];

export type SiteFaultProps = {
  readonly pod: PodSnapshot;
  readonly site: PodSiteSnapshot;
  readonly run: RunCommands;
};

export function SiteFaultToggles({ pod, site, run }: SiteFaultProps) {
  return siteFaultActions.map(({ name, icon: Icon, isActive, commands, messages }) => (
    <FaultToggle
      key={name}
      isActive={isActive(pod, site)}
      onToggle={(isOn) => run(`${site.city} ${messages[isOn ? 1 : 0]}`, ...commands(pod, site, isOn))}
    >
      <Icon aria-hidden="true" className="size-5 shrink-0" strokeWidth={2} />
      {name}
    </FaultToggle>
  ));
}

type MenuProps = { readonly onDetails: () => void; readonly onClose: () => void };

/** Fault toggles for one site, shown beside it on the map. */
export function CityMenu({
  pod,
  site,
  run,
  note,
  onDetails,
  onClose,
}: SiteFaultProps & MenuProps & { readonly note: ReactNode }) {
  const caveat = siteCondition(pod.faults, site.id).skewMs !== 0 && whyNoEffect("clock", pod.view.cluster);
  return (
    <MenuFrame name={site.city} onDetails={onDetails} onClose={onClose}>
      {note}
      <SiteFaultToggles pod={pod} site={site} run={run} />
      {caveat && <p className="col-span-full text-caption text-muted">{caveat}</p>}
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
}: MenuProps & {
  readonly pod: PodSnapshot;
  readonly from: PodSiteSnapshot;
  readonly to: PodSiteSnapshot;
  readonly run: RunCommands;
}) {
  const forward = linkCondition(pod.faults, from.id, to.id);
  const reverse = linkCondition(pod.faults, to.id, from.id);
  return (
    <MenuFrame name={`${from.city} – ${to.city}`} onDetails={onDetails} onClose={onClose}>
      {linkFaultActions.map(({ name, isActive, commands, messages }) => (
        <FaultToggle
          key={name}
          isActive={isActive(forward, reverse)}
          onToggle={(isOn) =>
            run(messages[isOn ? 1 : 0](from.city, to.city), ...commands(from.id, to.id, isOn))
          }
        >
          {name}
        </FaultToggle>
      ))}
    </MenuFrame>
  );
}

/** Pop-up card with a title and a two-column grid of buttons. */
export function MenuFrame({
  name,
  onDetails,
  onClose,
  children,
}: MenuProps & { readonly name: string; readonly children: ReactNode }) {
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
function FaultToggle({
  isActive,
  onToggle,
  children,
}: {
  /** Whether the fault is active in the latest snapshot. */
  readonly isActive: boolean;
  /** Injects the fault, or clears it if `isActive`. Resolves to whether the command was accepted. */
  readonly onToggle: (isActive: boolean) => Promise<boolean>;
  readonly children: ReactNode;
}) {
  const [isBusy, setBusy] = useState(false);
  const [optimistic, setOptimistic] = useState<boolean | null>(null);
  const isOn = optimistic ?? isActive;
  useEffect(() => {
    if (optimistic === null) return;
    const timer = setTimeout(() => setOptimistic(null), optimistic === isActive ? 0 : optimisticTimeoutMs);
    return () => clearTimeout(timer);
  }, [optimistic, isActive]);
  return (
    <button
      type="button"
      aria-pressed={isOn}
      aria-disabled={isBusy}
      className={`flex min-h-13.5 items-center gap-2 rounded-[0.875rem] px-2.5 text-left text-base leading-tight font-city whitespace-nowrap ${isOn ? "bg-text text-canvas" : "bg-sunken hover:bg-line"}`}
      onClick={() => {
        if (isBusy) return;
        setBusy(true);
        void onToggle(isOn)
          .then((isAccepted) => isAccepted && setOptimistic(!isOn))
          .finally(() => setBusy(false));
      }}
    >
      {children}
    </button>
  );
}
