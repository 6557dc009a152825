import { useEffect, useState } from "react";
import { heldFigures } from "@/app/_shared/board/holding";
import { toneClasses } from "@/app/_shared/phone/tone";
import type { NameOf } from "@/app/_shared/site/names";
import { entryNumber, WriteMark } from "@/app/_shared/site/write-mark";
import { cx } from "@/app/_shared/ui/cx";
import type { EngineSnapshot } from "@/lib/cluster/engine/types";
import { holdingOf } from "@/lib/cluster/runtime/holding";
import { capitalise, formatCount } from "@/lib/protocol/format";
import type { Holding } from "@/lib/protocol/lab/holding";
import { votesKey } from "@/lib/protocol/lab/holding";
import type { LostWrite } from "@/lib/protocol/lab/seat";
import { roleTerm } from "@/lib/protocol/primary-term";
import type { Role } from "@/lib/protocol/view";
import type { Seat, SiteSeat } from "@/lib/tab/view-model";
import { feedbackLines } from "../feedback-lines";
import { explainLostWrite } from "../lost/loss-explanation";
import { displayedSituation, seatPartitionOf, toneOfSide } from "../situation";
import { SharedSentence } from "./holding-panel";
import { MergeRules, Total } from "./merge-rules";

type Props = {
  readonly seat: Seat;
  readonly view: SiteSeat;
  readonly nameOf: NameOf;
  /** Those that the visitor has not dismissed. */
  readonly losses: readonly LostWrite[];
  readonly onDismiss: () => void;
  readonly onDetails: () => void;
};

/** A tab on `/try`. The page around it names its city, draws its links and tells the cluster's story. */
export function FramedTab({ seat, view, nameOf, losses, onDismiss, onDetails }: Props) {
  const { engine } = view;
  const holding = holdingOf(engine, votesKey);
  const { totals } = holding;
  const cut = seatPartitionOf(displayedSituation(view, engine.role === "primary", false));
  const [wantsSentence, showSentence] = useSentenceInAllTabs();
  const isSentence = wantsSentence && totals !== undefined;
  const loss = cut === null && !totals ? losses[0] : undefined;
  const [line] = feedbackLines(view, { nameOf, cut: null, cutSince: null });
  const action = loss
    ? { name: "Continue", run: onDismiss }
    : isSentence
      ? { name: "Back to the counter", run: () => showSentence(false) }
      : { name: "Vote", run: () => void seat.run({ f: "increment", key: votesKey, by: 1 }) };
  return (
    <main
      aria-live="off"
      className={cx(
        "framed-tab flex h-dvh flex-col gap-1 px-3 py-2 text-base leading-tight tiny:p-1.5",
        cut === null
          ? `${toneClasses.plain} bg-surface`
          : `${toneClasses[toneOfSide(cut.sides, cut.mine)]} bg-canvas`,
      )}
    >
      <h1 className="sr-only">{view.city}</h1>
      <section
        // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must be reachable by keyboard.
        tabIndex={0}
        data-site-state
        aria-label={`What ${view.city} holds`}
        className="relative min-h-0 flex-1 overflow-y-auto"
      >
        {loss ? (
          <div role="alert" className="grid gap-1 tiny:text-note tiny:leading-tight">
            <WriteMark fate="lost" count={losses.length}>
              {losses.length} lost
            </WriteMark>
            <b className="block text-words tiny:text-note leading-tight font-strong text-diverged">
              {formatCount(losses.length, "vote was", "votes were")} saved, then lost.
            </b>
            <p className="tiny:sr-only">
              {losses.length > 1 && loss.why.kind === "not-copied"
                ? `${nameOf(loss.savedBy)} acknowledged them, but the new primary never received them.`
                : explainLostWrite(
                    { ...loss, count: losses.length },
                    { me: null, leader: engine.primary, sides: [], nameOf },
                  ).text}
            </p>
          </div>
        ) : (
          <div hidden={isSentence}>
            {totals ? (
              <MergeRules engine={engine} holding={holding} totals={totals} nameOf={nameOf} hidesDiscarded />
            ) : (
              <OwnLog engine={engine} holding={holding} nameOf={nameOf} />
            )}
            <p
              role="status"
              className={cx(
                "mt-2 tiny:mt-0.5 tiny:text-note tiny:leading-none",
                totals && line?.icon !== "refused" && "sr-only",
              )}
            >
              {line?.icon === "lost"
                ? "Your last vote was lost."
                : line &&
                  [line.text, ...(line.icon === "saved" ? [] : [line.detail])].filter(Boolean).join(". ")}
            </p>
          </div>
        )}
        {/* It stays mounted, because only an open page takes part in the merge. */}
        {totals && (
          <div hidden={!isSentence} className="grid gap-1">
            <SharedSentence seat={seat} view={view} />
          </div>
        )}
      </section>
      <div className="flex h-11 shrink-0 gap-2">
        <button
          type="button"
          className="flex-1 rounded-2xl bg-(--do) text-words font-strong text-(--do-ink) select-none ring-text ring-offset-2 ring-offset-canvas in-data-wants-vote:ring-3 active:scale-[0.98]"
          onClick={action.run}
        >
          {action.name}
        </button>
        {totals && !isSentence && (
          <button type="button" className="underline" onClick={() => showSentence(true)}>
            Sentence
          </button>
        )}
        <button type="button" className="underline tiny:hidden" onClick={() => onDetails()}>
          Details
        </button>
      </div>
    </main>
  );
}

const roleNotes: Record<Role, string> = {
  primary: "saves the votes",
  replica: "keeps a copy",
  candidate: "may take over",
  fenced: "may no longer save votes",
  rebuilding: "is fetching a copy",
};
const shownEntries = 7;

/** An entry has the same colour in every tab, whichever epoch that tab believes in. */
function OwnLog({
  engine,
  holding,
  nameOf,
}: {
  readonly engine: EngineSnapshot;
  readonly holding: Holding;
  readonly nameOf: NameOf;
}) {
  const { role, view, discarded, lease } = engine;
  const end = holding.log?.end.lsn ?? 0;
  const committed = holding.log?.committed ?? end;
  const dropped = discarded.flatMap(({ acknowledged, position: { lsn } }) =>
    acknowledged && lsn > end ? lsn : [],
  );
  const last = Math.max(shownEntries, Math.min(Math.max(end, ...dropped), end + shownEntries - 1));
  const note = lease?.leftSec === 0 ? "its lease to write expired" : roleNotes[role];
  const fateOf = (lsn: number) =>
    lsn <= committed ? "kept" : lsn <= end ? "pending" : dropped.includes(lsn) ? "lost" : "absent";
  return (
    <>
      <Total
        name={view ? capitalise(roleTerm(role, view.cluster.mode)) : "Starting"}
        note={view ? note : "has not joined the cluster"}
        value={heldFigures(holding, undefined, nameOf)[0]?.text}
      />
      <p
        role="img"
        aria-label={`Its log has ${end} entries, ${end - committed} unconfirmed, and has dropped ${dropped.length}`}
        className="grid grid-cols-7 gap-[0.2em] tiny:text-note"
      >
        {Array.from({ length: shownEntries }, (_, i) => last - shownEntries + i + 1).map((lsn) => (
          <WriteMark key={lsn} fate={fateOf(lsn)}>
            {fateOf(lsn) !== "absent" && entryNumber(lsn)}
          </WriteMark>
        ))}
      </p>
      {engine.ballot && role === "primary" && (
        <p className="mt-1 text-note text-muted">A new leader logs one empty entry.</p>
      )}
    </>
  );
}

declare global {
  interface WindowEventMap {
    "show-sentence": CustomEvent<boolean>;
  }
}

/** The tabs are there to be compared, so one press turns them all. */
function useSentenceInAllTabs() {
  const [isShown, setShown] = useState(false);
  useEffect(() => {
    const follow = ({ detail }: CustomEvent<boolean>) => setShown(detail);
    addEventListener("show-sentence", follow);
    return () => removeEventListener("show-sentence", follow);
  }, []);
  function show(detail: boolean): void {
    for (const frame of parent.document.querySelectorAll("iframe"))
      frame.contentDocument?.defaultView?.dispatchEvent(new CustomEvent("show-sentence", { detail }));
  }
  return [isShown, show] as const;
}
