import { FeedbackIcon } from "@/app/_shared/phone/feedback";
import type { NameOf } from "@/app/_shared/site/names";
import { cx } from "@/app/_shared/ui/cx";
import { formatCount } from "@/lib/protocol/format";
import type { SeatSide } from "@/lib/protocol/lab/seat-snapshot";
import { cityOfSeat } from "@/lib/protocol/seat-name";
import { findSide, sideOf, toneOfSide } from "../situation";
import type { Line } from "./lines";

type Writers = { readonly nameOf: NameOf; readonly sides: readonly SeatSide[] };

const tints = { ice: "bg-(--ice-land)", sand: "bg-(--sand-land)" } as Readonly<Record<string, string>>;

function tintOf(by: string, sides: readonly SeatSide[]): string {
  const side = findSide(sides, cityOfSeat(by));
  return (side && tints[toneOfSide(sides, side)]) ?? "bg-sunken";
}

/** The shared page under a CRDT and under last-write-wins, side by side. */
export function PageSheets({ lines, ...writers }: { readonly lines: readonly Line[] } & Writers) {
  const lost = lines.filter(({ isLost }) => isLost).length;
  const winner = winningSide(lines, writers.sides);
  return (
    <div className="hidden gap-5 py-6 pr-7 wide:absolute wide:inset-y-0 wide:right-0 wide:left-100 wide:grid wide:grid-cols-2">
      <Sheet
        name="Merged by a CRDT"
        verdict={describeKept(lines.length)}
        lines={lines.map((line) => ({ ...line, isLost: false }))}
        foot={lost === 0 ? null : "Both versions of the page were merged."}
        {...writers}
      />
      <Sheet
        name="Last-write-wins"
        verdict={lost === 0 ? "No lines lost" : `${lost} of ${lines.length} lost`}
        lines={lines}
        foot={winner && `${winner}’s version had the later timestamp.`}
        {...writers}
      />
    </div>
  );
}

function describeKept(count: number): string {
  if (count === 0) return "No lines yet";
  return count === 1 ? "1 line kept" : `All ${count} lines kept`;
}

/** The side whose version won. Known only if there are two sides and all lost lines came from one of them. */
function winningSide(lines: readonly Line[], sides: Writers["sides"]): string | null {
  const losers = new Set(
    lines.filter(({ isLost }) => isLost).map(({ by }) => sideOf(sides, cityOfSeat(by ?? ""))),
  );
  const [loser, ...others] = losers;
  if (loser == null || others.length > 0 || sides.length !== 2) return null;
  return sides.find(({ name }) => name !== loser)?.name ?? null;
}

function Sheet({
  name,
  verdict,
  lines,
  foot,
  nameOf,
  sides,
}: {
  readonly name: string;
  readonly verdict: string;
  readonly lines: readonly Line[];
  readonly foot: string | null;
} & Writers) {
  return (
    <section
      aria-label={name}
      className="flex min-h-0 min-w-0 flex-col rounded-2xl bg-surface pt-6 pr-7 pb-5 pl-11 drop-shadow-receipt"
    >
      <h2 className="text-xl font-semibold tracking-[-0.02em] text-muted">{name}</h2>
      <p className="text-[min(2.375rem,2.8vw)] leading-tight font-[650] tracking-[-0.04em]">{verdict}</p>
      <ul
        // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling list must be reachable by keyboard.
        tabIndex={0}
        className="-ml-9 min-h-0 flex-1 overflow-y-auto pt-5 pl-9"
        aria-label={`${name}, lines`}
      >
        {lines.map(({ text, by, isLost }, i) => (
          <li
            // biome-ignore lint/suspicious/noArrayIndexKey: two lines may have the same text.
            key={i}
            className="relative flex min-h-[min(5.125rem,10*var(--vh))] items-center gap-2.5 border-t border-line text-[min(1.5625rem,1.9vw)] leading-tight tracking-[-0.015em]"
          >
            {isLost && <FeedbackIcon icon="lost" className="absolute -left-8.5 size-5.5" />}
            <span className={cx("min-w-0 py-1", isLost && "text-muted line-through decoration-2")}>
              {text}
            </span>
            {by !== null && (
              <small
                className={cx(
                  "ml-auto shrink-0 rounded-full py-1 text-label tracking-normal",
                  isLost ? "" : `px-2.5 ${tintOf(by, sides)}`,
                )}
              >
                {nameOf(by)}
                {isLost && ", lost"}
              </small>
            )}
          </li>
        ))}
      </ul>
      {foot !== null && <p className="pt-3 text-words text-muted">{foot}</p>}
    </section>
  );
}

/** Only the newest lines are rendered, to save work on a phone. */
const maxRenderedLines = 40;

/** The shared page as one list, with lost lines struck through. */
export function PageSheet({
  lines,
  nameOf,
  comparesRules,
  keepsHeight,
  isWhole,
}: {
  /** False if this phone reads only a page or two, whose count says nothing about a server. */
  readonly isWhole: boolean;
  readonly lines: readonly Line[];
  /** The lost lines are those of last-write-wins. A laptop then shows both versions instead of this list. */
  readonly comparesRules: boolean;
  /** Reserves a minimum height, because a long prompt would otherwise leave no space for the lines. */
  readonly keepsHeight: boolean;
} & Pick<Writers, "nameOf">) {
  if (lines.length === 0) return null;
  const lost = lines.filter(({ isLost }) => isLost).length;
  const presentCount = lines.filter(({ isMissing }) => isMissing !== true).length;
  return (
    <div className={cx("flex-1 [container-type:size]", keepsHeight ? "min-h-32 wide:min-h-3" : "min-h-3")}>
      <section
        aria-label="The shared page"
        // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling list must be reachable by keyboard.
        tabIndex={0}
        className={cx(
          "my-[min(1.25rem,2.4dvh)] h-[calc(100%-2*min(1.25rem,2.4dvh))] overflow-y-auto rounded-2xl bg-surface px-4.5 py-3",
          // Hide the list when it is too short to show a line.
          "[@container_(height<6rem)]:hidden",
          comparesRules && "wide:invisible",
        )}
      >
        <h2 className="font-[650] tracking-[-0.02em]">
          {isWhole ? formatCount(presentCount, "line") : "Lines you read or wrote"}
          {lost > 0 && (
            <span className="font-normal">
              , {lost} lost{comparesRules && " under last-write-wins"}
            </span>
          )}
          {presentCount < lines.length && (
            <span className="font-normal">, and {lines.length - presentCount} of yours missing</span>
          )}
        </h2>
        <ul>
          {lines
            .slice(-maxRenderedLines)
            .reverse()
            .map(({ text, by, isLost, isMissing }, i) => (
              <li
                // biome-ignore lint/suspicious/noArrayIndexKey: two lines may have the same text.
                key={i}
                className="mt-1.5 flex items-baseline gap-2 border-t border-line pt-1.5 text-lg leading-tight"
              >
                {isLost && <FeedbackIcon icon="lost" className="size-4 shrink-0 self-center" />}
                {isMissing && <FeedbackIcon icon="waiting" className="size-4 shrink-0 self-center" />}
                <span
                  className={cx("min-w-0", isLost && "text-muted line-through", isMissing && "text-muted")}
                >
                  {text}
                </span>
                {by !== null && (
                  <small
                    className={cx("ml-auto shrink-0 text-label", isMissing ? "font-medium" : "text-muted")}
                  >
                    {isMissing ? "missing" : nameOf(by)}
                  </small>
                )}
              </li>
            ))}
        </ul>
      </section>
    </div>
  );
}
