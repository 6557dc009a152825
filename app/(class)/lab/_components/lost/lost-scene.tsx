import type { ReactNode } from "react";
import { MainButton } from "@/app/_shared/phone/buttons";
import { FeedbackIcon } from "@/app/_shared/phone/feedback";
import { Frame, Headline, Subtext } from "@/app/_shared/phone/frame";
import { unitOfTask } from "@/app/_shared/results/result-text";
import type { NameOf } from "@/app/_shared/site/names";
import { AuthoredText } from "@/app/_shared/ui/lesson-language";
import { formatCount } from "@/lib/protocol/format";
import type { LossCause, MissedAct } from "@/lib/protocol/lab/seat";
import type { SeatSide } from "@/lib/protocol/lab/seat-snapshot";
import type { RunningSeat } from "@/lib/tab/view-model";
import { CityHeader, ownMarkOf } from "../city-header";
import { nameOfWrite } from "../feedback-lines";
import { LazyTerms } from "../lazy-terms";
import { comparisonOf } from "../offline";
import { shownAct } from "../scene";
import { ownSiteOf } from "../situation";
import { explainLostWrite, nameCause } from "./loss-explanation";
import { describeMissedAct } from "./missed-act-text";

/** Tells a student how many of their acknowledged writes were lost, and why. */
export function LostScene({
  view,
  sides,
  nameOf,
  settled,
  footer,
  onContinue,
  onCompare,
}: {
  readonly view: RunningSeat;
  readonly sides: readonly SeatSide[];
  readonly nameOf: NameOf;
  readonly settled: boolean;
  readonly footer: ReactNode;
  readonly onContinue: () => void;
  /** Shows the same writes under every merge rule. */
  readonly onCompare?: () => void;
}) {
  const [newest] = view.lost;
  const { lostCount: count, lossCauses: causes } = view;
  if (newest === undefined) return null;
  const largest = causes[0] ?? { ...newest, count };
  const { title, diagram, text } = explainLostWrite(largest, {
    me: ownSiteOf(view),
    leader: view.podSnapshot?.view.primary ?? null,
    sides,
    nameOf,
  });
  /** The lesson made this write on the city's behalf. */
  const isScriptedWrite = view.act?.task.do === "none";
  /** A counter under last-write-wins: one side's total replaced the other's. */
  const isSharedTotal =
    newest.what.f === "increment" &&
    causes.every(({ why }) => why.kind === "other-side" || why.kind === "overwritten");
  const comparison = comparisonOf(view);
  const hasCrdt = view.part === "site" && view.engine.merges.crdt !== undefined;
  // No merge rule keeps a write whose only copy is gone.
  const isMergeable = largest.why.kind !== "disk-lost";
  const canCompare = onCompare !== undefined && hasCrdt && isMergeable && !shownAct(view)?.withholdsCrdt;
  return (
    <Frame
      grows
      header={<CityHeader city={view.city} pod={view.podSnapshot} mark={ownMarkOf(view)} />}
      top={
        <>
          <Headline size="small" className="mt-[min(1.875rem,3.4dvh)]">
            {count === 1
              ? `${isScriptedWrite ? "Your site’s write" : nameOfWrite(newest.what, view.act?.task ?? null)} was saved, then lost.`
              : `${isScriptedWrite ? `${count} of your site’s writes` : formatCount(count, unitOfTask(view.act?.task.do))} were saved, then lost.`}
          </Headline>
          <Receipt
            title={title}
            diagram={diagram}
            comparison={comparison}
            items={itemsOf(causes, count, nameOf)}
          >
            {isSharedTotal ? `${text} Storing each vote in its own row would have kept them all.` : text}
          </Receipt>
        </>
      }
      footer={footer}
    >
      <MainButton size="plain" disabled={!settled} onClick={canCompare ? onCompare : onContinue}>
        {canCompare ? "Compare the merge rules" : "Continue"}
      </MainButton>
    </Frame>
  );
}

/** Reports on a student's writes in an act that ended while they were away. */
export function MissedActScene({
  view,
  act,
  nameOf,
  settled,
  onContinue,
}: {
  readonly view: RunningSeat;
  readonly act: MissedAct;
  readonly nameOf: NameOf;
  readonly settled: boolean;
  readonly onContinue: () => void;
}) {
  const me = act.wasClient ? null : view.site;
  const { causes = [] } = act;
  const why = causes[0] && explainLostWrite(causes[0], { me, leader: null, sides: [], nameOf });
  const { headline, detail } = describeMissedAct(act);
  return (
    <Frame
      grows
      header={<CityHeader city={view.city} mark={ownMarkOf(view)} />}
      top={
        <>
          <Headline size="small">{headline}</Headline>
          <Subtext>
            “<AuthoredText>{act.title}</AuthoredText>” ended while you were away. {detail}
          </Subtext>
          {why && (
            <Receipt title={why.title} diagram={why.diagram} items={itemsOf(causes, act.lost, nameOf)}>
              {why.text}
            </Receipt>
          )}
        </>
      }
    >
      <MainButton size="plain" disabled={!settled} onClick={onContinue}>
        Continue
      </MainButton>
    </Frame>
  );
}

type ReceiptItem = { readonly name: string; readonly count: number };

/** The lines of a receipt, which add up to `total`. */
function itemsOf(causes: readonly LossCause[], total: number, nameOf: NameOf): readonly ReceiptItem[] {
  const items = causes.map((cause) => ({ name: nameCause(cause, nameOf), count: cause.count }));
  const rest = causes.reduce((left, { count }) => left - count, total);
  return rest > 0 ? [...items, { name: "Earlier, cause no longer recorded", count: rest }] : items;
}

/** Explains the largest cause with a diagram and text, and lists them all if there are several. */
function Receipt({
  title,
  diagram,
  comparison,
  items,
  children,
}: {
  readonly title: string;
  readonly diagram: ReactNode;
  readonly comparison?: ReactNode;
  readonly items: readonly ReceiptItem[];
  readonly children: string;
}) {
  return (
    <section
      aria-label="Why it was lost"
      className="relative mx-[-0.25rem] mt-[min(1.625rem,2.6dvh)] mb-2 grid items-center rounded-t-md bg-surface px-5.5 pt-[min(1.5rem,2.6dvh)] pb-4 drop-shadow-receipt wide:mb-6 lg:wide:grid-cols-[auto_1fr]"
    >
      <h2 className="col-span-full flex items-center gap-3 text-[min(1.375rem,5.6vw)] leading-tight font-[650] tracking-[-0.03em]">
        <FeedbackIcon icon="lost" className="size-7 shrink-0" />
        {title}
      </h2>
      <div className="framed:hidden *:max-h-[max(6rem,17dvh)] wide:*:max-h-48 lg:wide:*:mr-8 lg:wide:*:w-[24vw]">
        {diagram}
      </div>
      <p className="mt-3.5 border-t border-line pt-3.5 text-base leading-[1.4] short:mt-2 short:pt-2 wide:border-0 wide:pt-0 wide:text-lg">
        <LazyTerms text={children} /> <b className="block font-semibold">{comparison}</b>
      </p>
      {items.length > 1 && (
        <ul
          aria-label="Losses by cause"
          className="col-span-full mt-2 border-t border-line pt-2 text-base wide:text-lg"
        >
          {[...items.entries()].map(([line, { name, count }]) => (
            <li key={line} className="flex justify-between gap-4 first:font-semibold">
              {name} <span className="tabular-nums">{count}</span>
            </li>
          ))}
        </ul>
      )}
      <svg
        viewBox="0 0 350 22"
        preserveAspectRatio="none"
        aria-hidden="true"
        className="absolute top-full left-0 h-5.5 w-full"
      >
        <path
          d="M0 0H350V9L322 8 314 17 304 10 290 14 252 12 244 4 236 12 205 16 168 14 160 20 149 11 132 15 92 12 84 5 74 13 40 17 12 14 0 18Z"
          className="fill-surface"
        />
      </svg>
    </section>
  );
}
