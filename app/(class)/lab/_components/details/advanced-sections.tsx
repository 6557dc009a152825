"use client";
import { VersionsKept } from "@/app/_shared/results/versions-kept";
import { type NameOf, primaryTermOf } from "@/app/_shared/site/names";
import { lazyComponent } from "@/app/_shared/ui/lazy-component";
import { linkStatusLabels, transportLabels } from "@/app/(class)/_shared/site/display-text";
import { FoldedSection } from "@/app/(class)/_shared/ui/section";
import type { EngineSnapshot } from "@/lib/cluster/engine/types";
import type { LinkInfo } from "@/lib/cluster/net/link";
import { everySiteWrites } from "@/lib/protocol/deciders";
import { capitalise, seconds } from "@/lib/protocol/format";
import { formatPosition } from "@/lib/protocol/position";
import { epochTerm } from "@/lib/protocol/primary-term";
import type { Seat, SiteSeat } from "@/lib/tab/view-model";
import { OperationForm } from "../keys/operation-form";
import { OperationLog, OperationResult } from "../keys/operation-log";
import { LazyTerms } from "../lazy-terms";
import { SharedPage } from "../shared-page/shared-page";

import { ClusterLine } from "./details-frame";

/** Not preloaded, since it needs the catalogue of presets. */
const Feed = lazyComponent(
  async () => (await import("@/app/(class)/_shared/timeline/feed")).Feed,
  <p>Waiting for the lab server…</p>,
);

/** The less commonly used sections of Details, collapsed on a phone. */
export function AdvancedSections({
  showsPositions,
  seat,
  view,
  nameOf,
}: {
  readonly showsPositions: boolean;
  readonly seat: Seat;
  readonly view: SiteSeat;
  readonly nameOf: NameOf;
}) {
  const { engine } = view;
  return (
    <div className="mt-8 grid items-start gap-x-12 wide:mt-10 wide:grid-cols-2 wide:gap-y-8">
      <div className="min-w-0 wide:space-y-8">
        <FoldedSection title="Run an operation">
          <OperationForm onRun={(op) => void seat.run(op)} knownKeys={Object.keys(engine.keys)} />
          <OperationResult view={view} nameOf={nameOf} />
          <p className="mt-3 text-label text-muted">
            To run operations from a script, use{" "}
            <a
              className="underline underline-offset-4"
              translate="no"
              href="/docs/scripting"
              target="_blank"
              rel="noopener"
            >
              window.faultline
            </a>
          </p>
        </FoldedSection>
        <OperationLog view={view} nameOf={nameOf} />
        <FoldedSection title="Event log">
          <Feed events={view.timeline} nameOf={nameOf} mode={engine.view?.cluster.mode} />
        </FoldedSection>
      </div>
      <div className="min-w-0 wide:space-y-8">
        <EngineStatus showsPositions={showsPositions} view={view} nameOf={nameOf} />
        {engine.monitor !== null && view.state !== "crashed" && (
          <Monitor monitor={engine.monitor} nameOf={nameOf} />
        )}
        <Links links={view.links} nameOf={nameOf} />
      </div>
      {view.state === "running" && (
        <div className="wide:col-span-2">
          <SharedPage seat={seat} view={view} />
        </div>
      )}
      {view.podSnapshot !== null && <ClusterLine pod={view.podSnapshot} />}
    </div>
  );
}

/** The engine's role, epoch, log position and other internal state. */
function EngineStatus({
  showsPositions,
  view,
  nameOf,
}: {
  readonly showsPositions: boolean;
  readonly view: SiteSeat;
  readonly nameOf: NameOf;
}) {
  const { engine, clock } = view;
  const mode = engine.view?.cluster.mode;
  const isLeaderless = mode !== undefined && everySiteWrites(mode);
  const writer = isLeaderless ? "accepts writes" : primaryTermOf(view.podSnapshot);
  const role = engine.role === "primary" ? writer : engine.role;
  const counts = [
    ["Log position", formatPosition(engine.position, epochTerm(mode))],
    ["Pending operations", String(engine.pendingOps)],
  ] as const;
  const facts: readonly (readonly [string, string])[] = [
    ["Role", view.state === "crashed" ? "down" : role],
    [capitalise(epochTerm(mode)), String(engine.epoch)],
    [
      mode === "consensus" ? "Leader" : "Primary",
      engine.primary === null ? (isLeaderless ? "not needed" : "none") : nameOf(engine.primary),
    ],
    ...(showsPositions ? counts : []),
    ["Clock skew", describeClock(clock)],
    ["Tombstones", String(engine.tombstones)],
  ];
  return (
    <FoldedSection title="Status">
      <dl className="grid grid-cols-2 gap-x-6 gap-y-2 text-label sm:grid-cols-4">
        {facts.map(([name, value]) => (
          <div key={name} className="min-w-0">
            <dt className="text-caption text-muted">
              <LazyTerms text={name} />
            </dt>
            <dd className="font-medium">{value}</dd>
          </div>
        ))}
      </dl>
      <p className="mt-3 text-label">
        <LazyTerms
          text={
            view.cannotWrite === null
              ? "This site is accepting writes."
              : `You cannot write right now. ${view.cannotWrite}`
          }
        />
      </p>
      <VersionsKept versions={engine.versions} nameOf={nameOf} />
    </FoldedSection>
  );
}

/** The injected skew, if any, and the clock estimate's error bound, by which the checkers widen intervals. */
function describeClock({ errMs, skewMs }: SiteSeat["clock"]): string {
  const error = `± ${Math.max(1, Math.round(errMs))} ms`;
  return skewMs === 0 ? error : `${skewMs > 0 ? "+" : "−"}${Math.abs(skewMs) / 1000} s, ${error}`;
}

/** The transport, status and round-trip time of each link to another site. */
function Links({ links, nameOf }: { readonly links: readonly LinkInfo[]; readonly nameOf: NameOf }) {
  return (
    <FoldedSection title="Network links">
      {links.length === 0 ? (
        <p className="text-muted">No other site has joined yet.</p>
      ) : (
        <ul className="text-note">
          {links.map((link) => (
            <li key={link.to} className="border-t border-line py-1.5 first:border-t-0">
              <p className="flex items-baseline gap-2">
                <span className="font-medium">{nameOf(link.to)}</span>
                <span className="min-w-0 flex-1 text-muted">{transportLabels[link.via]}</span>
                <span>{linkStatusLabels[link.status]}</span>
                <span className="w-14 text-right font-mono text-caption">
                  {link.rttMs === null ? "…" : `${Math.round(link.rttMs)} ms`}
                </span>
              </p>
              {link.relayReason !== null && <p className="text-caption text-muted">{link.relayReason}</p>}
            </li>
          ))}
        </ul>
      )}
    </FoldedSection>
  );
}

type MonitorState = NonNullable<EngineSnapshot["monitor"]>;

const peerStateLabels = {
  up: "up",
  down: "suspected down",
  "agreed-down": "agreed down",
} as const;

/** This site's failure detector state, in clusters whose sites monitor each other. */
function Monitor({ monitor, nameOf }: { readonly monitor: MonitorState; readonly nameOf: NameOf }) {
  const { vote, tilted, opinions, doing } = monitor;
  return (
    <FoldedSection title="Failure detector">
      <ul className="text-note">
        {opinions.map(({ site, state, silentMs }) => (
          <li key={site} className="flex items-baseline gap-2 border-t border-line py-1.5 first:border-t-0">
            <span className="min-w-0 flex-1 font-medium">{nameOf(site)}</span>
            <span className={state === "up" ? "text-muted" : "font-medium"}>{peerStateLabels[state]}</span>
            <span className="w-14 text-right font-mono text-caption">
              {silentMs === null ? "…" : seconds(silentMs)}
            </span>
          </li>
        ))}
      </ul>
      <p className="mt-2 text-caption text-muted">
        <LazyTerms text="Times are since each site’s last heartbeat." />
        {vote !== null && ` This site last voted for ${nameOf(vote.leader)}, in epoch ${vote.epoch}.`}
        {tilted && " This site’s clock stalled, so it is ignoring its own timeouts for a while."}
      </p>
      {doing !== null && <p className="mt-2 text-note">{doing}</p>}
    </FoldedSection>
  );
}
