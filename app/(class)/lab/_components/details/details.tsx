"use client";
import { Power, RotateCcw } from "lucide-react";
import { useState } from "react";
import { type NameOf, primaryTermOf } from "@/app/_shared/site/names";
import { siteStateIn } from "@/app/_shared/site/site-state";
import { Button } from "@/app/_shared/ui/button";
import { Choice } from "@/app/_shared/ui/choice";
import { download } from "@/app/_shared/ui/download";
import { operationText } from "@/app/_shared/ui/format";
import { Notice } from "@/app/_shared/ui/notice";
import { useSettled } from "@/app/_shared/ui/use-settled";
import type { Cluster, MergeRule } from "@/lib/protocol/cluster";
import { isLearner } from "@/lib/protocol/deciders";
import { describeWrite, formatCount } from "@/lib/protocol/format";
import { formatPosition } from "@/lib/protocol/position";
import { epochTerm } from "@/lib/protocol/primary-term";
import type { Seat, SiteSeat } from "@/lib/tab/view-model";
import { ConflictsCard } from "../conflicts/conflicts-card";
import { LazyTerms } from "../lazy-terms";
import { SideQuestion } from "../side-question";
import { AdvancedSections } from "./advanced-sections";
import { CrdtContents } from "./crdt-contents";
import { DetailsHead, DetailsTitle, detailsPageClass, VendorError } from "./details-frame";
import { KeysTable } from "./keys-table";
import { LogTail } from "./log-tail";
import { RulesTable } from "./rules-table";
import { withoutBackground } from "./without-background";

/** A student's technical view of their site: log or CRDT, keys, conflicts and crash controls. */
export function Details({
  seat,
  view: whole,
  comparedKey,
  nameOf,
  onClose,
}: {
  readonly seat: Seat;
  readonly view: SiteSeat;
  /** The key to compare across merge rules, if Details was opened for one. */
  readonly comparedKey: string | null;
  readonly nameOf: NameOf;
  readonly onClose: () => void;
}) {
  const filtered = withoutBackground(whole);
  const view = filtered ?? whole;
  /** Log positions count every write, including those that are hidden. */
  const showsPositions = filtered === null;
  const { engine } = view;
  const cluster = engine.view?.cluster;
  const isDown = view.state === "crashed";
  const hasLog = cluster?.mode !== "active-active" && cluster?.mode !== "quorum";
  const ownSite = view.podSnapshot?.sites.find(({ id }) => id === view.site);
  const shown = { id: view.site, role: engine.role, status: ownSite?.status ?? "alive" } as const;
  const mark = isDown ? "dead" : engine.view === null ? "syncing" : siteStateIn(shown, engine.view);
  return (
    <main className={detailsPageClass}>
      <DetailsHead view={view} mark={mark} onClose={onClose} />
      <div className="grid gap-x-12 gap-y-3 wide:grid-cols-[minmax(0,1fr)_35rem]">
        <div className="min-w-0">
          <DetailsTitle>{describeRole(view, nameOf)}</DetailsTitle>
          <VendorError view={view} />
          <Notices seat={view} onRejoin={seat.rejoin} />
          <div className="mt-4 space-y-4 wide:space-y-6">
            {hasLog && <LogTail showsPositions={showsPositions} engine={engine} nameOf={nameOf} />}
            {cluster?.mode === "active-active" && cluster.merge === "crdt" && (
              <CrdtContents
                entries={engine.crdtEntries.filter(({ type }) => type !== "text")}
                nameOf={nameOf}
              />
            )}
            <KeysTable keys={engine.keys} nameOf={nameOf} />
          </div>
        </div>
        <div className="min-w-0 space-y-4 wide:space-y-6 wide:pt-6">
          {cluster?.mode === "active-active" && cluster.merge !== "certify" && (
            <RulesTable engine={engine} comparedKey={comparedKey} nameOf={nameOf} />
          )}
          {cluster !== undefined && mayConflict(cluster) && (
            <ConflictsCard engine={engine} cluster={cluster} run={seat.run} />
          )}
          <SideQuestion seat={seat} view={view} place="details" />
          <CrashRow seat={seat} isDown={isDown} />
          <DiscardedWrites showsPositions={showsPositions} seat={seat} view={view} />
        </div>
      </div>
      <AdvancedSections showsPositions={showsPositions} seat={seat} view={view} nameOf={nameOf} />
    </main>
  );
}

/** Whether the cluster accepts concurrent writes and records how it merged them. */
function mayConflict(cluster: Cluster): cluster is Cluster & { readonly merge: MergeRule } {
  const { mode, merge } = cluster;
  return mode === "active-active" ? merge !== "certify" : mode === "quorum" && merge === "siblings";
}

/** This city's role in its cluster, as a heading. */
function describeRole({ engine, state, podSnapshot }: SiteSeat, nameOf: NameOf): string {
  if (state === "crashed") return "Down";
  if (state === "paused") return "Paused";
  if (engine.diverged !== null) return "Diverged from the cluster";
  if (engine.view === null) return "Waiting for the coordinator";
  const { mode } = engine.view.cluster;
  switch (engine.role) {
    case "rebuilding":
      return "Replica, rebuilding";
    case "candidate":
      return mode === "consensus" ? "Candidate in an election" : "Becoming primary";
    case "fenced":
      return "Stopped by fencing";
    case "primary":
      if (mode === "active-active") return "Active-active member";
      if (mode === "quorum") return "Quorum member";
      if (mode === "single") return "Single server";
      return mode === "consensus" ? "Leader" : "Primary";
    case "replica": {
      if (engine.primary === null) return `Replica with no ${primaryTermOf(podSnapshot)}`;
      const primary = nameOf(engine.primary);
      if (mode === "single") return `Client of ${primary}`;
      const isNonVoting = isLearner(engine.site, engine.view);
      const role = `${isNonVoting ? "Non-voting replica" : mode === "consensus" ? "Follower" : "Replica"} of ${primary}`;
      if (engine.lagOps === null) return role;
      return `${role}, ${formatCount(engine.lagOps, "write")} behind`;
    }
  }
}

/** Problems with this site or tab, most severe first. */
function Notices({ seat, onRejoin }: { readonly seat: SiteSeat; readonly onRejoin: Seat["rejoin"] }) {
  const asleep = seat.podSnapshot?.sites.find((site) => site.id === seat.site)?.status === "asleep";
  return (
    <div role="status" className="mt-3 space-y-2 empty:hidden">
      {seat.engine.diverged !== null && (
        <Notice look="wrong" title={`${seat.city} has stopped replicating`}>
          <LazyTerms text={seat.engine.diverged} /> <Rejoin onRejoin={onRejoin} />
        </Notice>
      )}
      {seat.engine.degraded !== null && seat.engine.role === "primary" && (
        <Notice look="warn" title="Writes are acknowledged without any replica">
          <LazyTerms text={seat.engine.degraded} />
        </Notice>
      )}
      {asleep && seat.state === "running" && (
        <Notice title="This page was asleep">
          Your device or browser suspended it, so the cluster marked {seat.city} as asleep. It is catching up.
        </Notice>
      )}
      {seat.notices.map((text) => (
        <Notice key={text} look="warn" title={text} />
      ))}
      {seat.freshSeat && (
        <Notice title={`This tab has a new site: ${seat.city}`}>
          The site in your link is open in another tab, or has expired.
        </Notice>
      )}
    </div>
  );
}

/** Lets a diverged site discard its extra writes and rejoin. The console offers the same action. */
function Rejoin({ onRejoin }: { readonly onRejoin: Seat["rejoin"] }) {
  const [busy, setBusy] = useState(false);
  const [error, setError] = useState<string | null>(null);
  async function rejoin(): Promise<void> {
    setBusy(true);
    setError(await onRejoin());
    setBusy(false);
  }
  return (
    <>
      To rejoin, it must discard the writes that no other site has.
      <span className="mt-2 block">
        <Button size="small" disabled={busy} onClick={() => void rejoin()}>
          Discard writes and rejoin
        </Button>
      </span>
      {error !== null && <span className="mt-1 block">Could not rejoin: {error}</span>}
    </>
  );
}

const disks = [
  { value: "kept", text: "Keep disk" },
  { value: "lost", text: "Lose disk" },
] as const;

/** On a phone, pins the button to the bottom of the screen and fades out the content behind it. */
const stickyFooterClass =
  "tall:sticky bottom-0 bg-linear-to-t from-canvas from-80% to-transparent pt-6 pb-3 wide:static! wide:min-w-0 wide:grow wide:py-0";

/** Crashes and restarts the site without closing the tab, which is awkward on a phone. */
function CrashRow({ seat, isDown }: { readonly seat: Seat; readonly isDown: boolean }) {
  const [disk, setDisk] = useState<"kept" | "lost">("kept");
  // Restart replaces Crash in the same position, so a double tap must not trigger both.
  const settled = useSettled(isDown ? "down" : "up");
  const button =
    "flex min-h-14.5 w-full items-center justify-center gap-2.5 rounded-3xl bg-text px-5 text-lead font-[650] tracking-[-0.02em] text-canvas disabled:opacity-45";
  if (isDown) {
    return (
      <div className={stickyFooterClass}>
        <button type="button" className={button} disabled={!settled} onClick={() => void seat.restart()}>
          <RotateCcw aria-hidden="true" className="size-5.5" />
          Restart my site
        </button>
      </div>
    );
  }
  return (
    <div className="contents wide:flex wide:items-center wide:gap-x-3.5">
      <div className="mt-4 wide:mt-0">
        <Choice
          hideLabel
          size="thumb"
          label="What happens to the disk in a crash"
          options={disks}
          value={disk}
          onChange={setDisk}
        />
      </div>
      <div className={stickyFooterClass}>
        <button type="button" className={button} disabled={!settled} onClick={() => void seat.crash(disk)}>
          <Power aria-hidden="true" className="size-5.5" />
          Crash my site
        </button>
      </div>
    </div>
  );
}

/** Lists this site's writes that did not survive a failover. */
function DiscardedWrites({
  showsPositions,
  seat,
  view,
}: {
  readonly showsPositions: boolean;
  readonly seat: Seat;
  readonly view: SiteSeat;
}) {
  const writes = discardedWritesOf(view);
  if (writes.length === 0) return null;
  const isOne = writes.length === 1;
  const acknowledged = writes.filter((write) => write.acknowledged).length;
  return (
    <details className="min-w-0 border-y border-line py-2">
      <summary className="cursor-pointer text-words font-semibold tracking-[-0.01em]">
        {isOne ? "1 write is" : `${writes.length} writes are`} missing from the cluster’s history
      </summary>
      <p className="my-2 text-label text-muted">
        The cluster carried on without {isOne ? "it" : "them"}.{" "}
        {view.engine.diverged === null
          ? "This site has rolled back to match it."
          : `This site still holds ${isOne ? "it" : "them"}, but no client can read that data.`}{" "}
        {acknowledged === 0
          ? "There is no record of an acknowledgement."
          : `${acknowledged} had been acknowledged, so a client lost data that it believed was saved.`}
      </p>
      <ul className="mb-3 max-h-64 overflow-y-auto">
        {writes.map((write) => (
          <li key={write.opId} className="border-t border-line py-1.5">
            <p translate="no" className="font-mono text-caption break-words">
              {operationText(write.op)}
            </p>
            <p className="text-caption text-muted">
              {describeWrite(write.opId)},{" "}
              {showsPositions &&
                `${formatPosition(write.position, epochTerm(view.engine.view?.cluster.mode))}, `}
              {write.acknowledged ? "acknowledged" : "no acknowledgement recorded"}. {write.why}
            </p>
          </li>
        ))}
      </ul>
      <div className="flex flex-wrap gap-2">
        <Button
          onClick={() => download(`faultline-${view.site}-discarded.json`, JSON.stringify(writes, null, 2))}
        >
          Download
        </Button>
        <Button tone="main" onClick={seat.dismissDiscarded}>
          Dismiss
        </Button>
      </div>
    </details>
  );
}

/** A crash erases the engine's record of acknowledgements, so restore it from this tab's operation log. */
function discardedWritesOf({ engine, ops }: SiteSeat): SiteSeat["engine"]["discarded"] {
  const acknowledgedIds = new Set(ops.filter(({ outcome }) => outcome?.status === "ok").map(({ id }) => id));
  return engine.discarded.map((write) =>
    acknowledgedIds.has(write.opId) ? { ...write, acknowledged: true } : write,
  );
}
