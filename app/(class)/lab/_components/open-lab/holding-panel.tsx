import { heldFigures, LogEntries } from "@/app/_shared/board/holding";
import type { NameOf } from "@/app/_shared/site/names";
import { cx } from "@/app/_shared/ui/cx";
import { lazyComponent } from "@/app/_shared/ui/lazy-component";
import { holdingOf } from "@/lib/cluster/runtime/holding";
import { everySiteWrites } from "@/lib/protocol/deciders";
import { capitalise, formatCount, listOf } from "@/lib/protocol/format";
import type { Holding } from "@/lib/protocol/lab/holding";
import { votesKey } from "@/lib/protocol/lab/holding";
import type { ActTask } from "@/lib/protocol/lab/lesson";
import { epochTerm, roleTerm } from "@/lib/protocol/primary-term";
import { editsIn } from "@/lib/tab/seat/page-report";
import type { RunningSeat, Seat, SiteSeat } from "@/lib/tab/view-model";
import { readingsOf } from "../site-panel/readings";

const MergeRules = lazyComponent(async () => (await import("./merge-rules")).MergeRules);
/** It needs the hash ring, which matters only where a key has fewer replicas than there are sites. */
const IfStored = lazyComponent(async () => (await import("./if-stored")).IfStored);
/** It needs Yjs and y-webrtc, which a site loads only when it has somebody to merge with. */
export const SharedSentence = lazyComponent(async () => (await import("./shared-sentence")).SharedSentence);

/** A site reads its own engine, which also works offline. A client is told what its site holds. */
export function shownHoldingOf(view: RunningSeat): Holding | undefined {
  return view.part === "site" ? holdingOf(view.engine, votesKey) : view.serving;
}

type Props = {
  readonly seat: Seat;
  readonly view: RunningSeat;
  readonly task: ActTask;
  readonly nameOf: NameOf;
  /** The page already shows their total. */
  readonly hidesVotes?: boolean;
};

/** The seat's own row of the board. It scrolls rather than move the Vote button. */
export function HoldingPanel({ seat, view, task, nameOf, hidesVotes }: Props) {
  const holding = shownHoldingOf(view);
  const isMerging = view.part === "site" && holding?.writes !== undefined;
  const hasClassmates = (view.snapshot?.cities.length ?? 0) > 1;
  const dropped = describeDropped(view);
  return (
    <section
      data-site-state
      aria-label="What your site holds"
      // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must be reachable by keyboard.
      tabIndex={0}
      className={cx(
        "relative -mx-1 grid flex-1 basis-0 grid-cols-1 content-start gap-y-2 overflow-y-auto px-1 py-3 text-base leading-tight -outline-offset-2",
        !hidesVotes && "min-h-20",
      )}
    >
      <div className={cx(isMerging && "sr-only")}>
        <h2 className="text-2xl font-strong tracking-[-0.03em]">{describeOwnRole(view, nameOf)}</h2>
        {view.part === "site" && <p className="text-muted">{describePeers(view)}</p>}
      </div>
      {view.part === "site" &&
        holding?.log &&
        readingsOf(view, task, nameOf).map(({ label, status, cells }) => (
          <div key={label}>
            <p className="flex justify-between gap-3 whitespace-nowrap text-muted">
              {label} <span className="truncate text-text">{status}</span>{" "}
            </p>
            {cells && holding.log && (
              <div className="mt-1 text-words">
                <LogEntries log={holding.log} epoch={view.engine.epoch} longest={holding.log.end.lsn} />
              </div>
            )}
          </div>
        ))}
      {view.part === "site" && holding?.counts && holding.totals ? (
        <MergeRules engine={view.engine} holding={holding} totals={holding.totals} nameOf={nameOf} />
      ) : (
        holding &&
        !(hidesVotes && holding.key === votesKey) && (
          <HeldValues view={view} holding={holding} nameOf={nameOf} />
        )
      )}
      {dropped !== null && <p className="font-strong text-diverged">{dropped}</p>}
      {isMerging && hasClassmates && (
        <details>
          <summary className="py-3">Try it with a sentence</summary>
          <div className="grid gap-2">
            <SharedSentence seat={seat} view={view} />
          </div>
        </details>
      )}
    </section>
  );
}

function HeldValues({
  view,
  holding,
  nameOf,
}: Pick<Props, "view" | "nameOf"> & { readonly holding: Holding }) {
  const known = view.podSnapshot?.view;
  const values = (
    <dl className="flex gap-3">
      {heldFigures(holding, known?.cluster.merge, nameOf).map(({ label, text }) => (
        <div key={label} className="min-w-0 flex-1">
          <dt className="truncate text-muted">{label} </dt>
          <dd translate="no" className="truncate text-5xl font-strong tracking-[-0.04em] tabular-nums">
            {text}{" "}
          </dd>
        </div>
      ))}
    </dl>
  );
  if (known?.cluster.mode !== "quorum" || known.cluster.quorum.n >= known.members.length) return values;
  return (
    <IfStored view={known} site={view.serving?.site ?? view.site} name={holding.key} nameOf={nameOf}>
      {values}
    </IfStored>
  );
}

function describeOwnRole(view: RunningSeat, nameOf: NameOf): string {
  if (view.part !== "site")
    return view.serving ? `Client, showing ${nameOf(view.serving.site)}’s data` : "Client";
  const { role, epoch, view: known } = view.engine;
  if (known === null) return "Starting";
  if (!known.members.includes(view.site)) return "Spare, with no data";
  const { mode } = known.cluster;
  const name = capitalise(roleTerm(role, mode));
  return role === "primary" && !everySiteWrites(mode) ? `${name}, ${epochTerm(mode)} ${epoch}` : name;
}

function describePeers({ links, server }: SiteSeat): string {
  // A dead socket takes a while to close, and its links look up until then.
  const up = links.filter(
    ({ status, via }) => status === "up" && (via !== "relay" || server === "connected"),
  );
  if (up.length === 0) return "Reaches no other site";
  const relayed = up.filter(({ via }) => via === "relay").length;
  return `Reaches ${formatCount(up.length, "site")}${relayed === 0 ? " over WebRTC" : `, ${relayed} through the server`}`;
}

const maxQuotedChars = 24;

/** What last-write-wins dropped of this student's own work. */
function describeDropped(view: RunningSeat): string | null {
  const index = view.podSnapshot?.sites.findIndex(({ id }) => id === view.site);
  const runs = view.part === "site" ? view.page.lwwRuns : [];
  const edits = editsIn(runs).filter(({ isDropped, siteIndex }) => isDropped && siteIndex === index);
  const words = edits.map(({ text }) => text.trim()).join(", ");
  const parts = [
    ...(view.droppedVotes && view.offline === null ? [`${view.droppedVotes} of your votes`] : []),
    ...(words === ""
      ? []
      : [words.length <= maxQuotedChars ? `“${words}”` : `${edits.length} of your edits`]),
  ];
  return parts.length === 0 || view.podSnapshot?.view.cluster.mode !== "active-active"
    ? null
    : `Last-write-wins dropped ${listOf(parts)}.`;
}
