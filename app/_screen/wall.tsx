import type { CSSProperties, ReactNode } from "react";
import type { LabPicture } from "@/lib/protocol/lab/picture";
import { OwnWords } from "../_kit/own-words";
import { Mark } from "../_kit/wordmark";
import { textWidth } from "../_map/names";
import { JoinWith } from "./joining";
import { ShrinkToFit } from "./shrink-to-fit";

/**
 * The page of a projector: everything on it is sized by its width, and nothing on it can be operated. On a phone
 * held upright words may be longer than the window (`isLong`); a map never is.
 */
export function Wall({
  children,
  isLong = false,
}: {
  readonly children: ReactNode;
  readonly isLong?: boolean;
}) {
  const height = isLong ? "portrait:h-auto portrait:min-h-dvh" : "";
  return (
    <div
      className={`stage relative flex h-dvh flex-col overflow-hidden bg-canvas text-wall-words font-medium text-text ${height}`}
    >
      {children}
    </div>
  );
}

/** The one thing that is to be read now, on one line as large as it fits. */
export function Headline({ children }: { readonly children: string }) {
  return (
    <h1
      style={{ "--fitted": fitted([children], 8.5) } as CSSProperties}
      className="px-24 pt-12 font-strong text-(length:--fitted) leading-[1.02] tracking-[-0.045em] portrait:px-10 portrait:text-[5.5rem]"
    >
      {children}
    </h1>
  );
}

/** One quiet line at the foot: which act this is, and at its right how to join, or what goes on. */
export function Foot({ left, right }: { readonly left: ReactNode; readonly right?: ReactNode }) {
  return (
    // Tall enough for two lines. The negative margin keeps a single line from taking more room than it needs.
    <footer className="flex shrink-0 flex-col px-24 pb-4 text-wall-foot portrait:px-10 portrait:pb-10 landscape:-mt-6 landscape:h-27">
      <ShrinkToFit className="flex items-center justify-between gap-12 portrait:flex-col portrait:items-start portrait:gap-2">
        <p className="flex min-w-0 items-center portrait:max-w-full">
          <Mark className="mr-4.5 size-11 shrink-0" />
          <span className="min-w-0">{left}</span>
        </p>
        <p className="max-w-[60%] shrink-0 text-right portrait:max-w-full portrait:text-left">{right}</p>
      </ShrinkToFit>
    </footer>
  );
}

/** The n-th sentence of a result waits for those before it to be read. */
export const inTurn = (n: number) => ({ animationDelay: `${n * 600}ms` });

/** The lines of a result, one after the other. A line whose figure changes stays where it is, and does not come anew. */
export function InTurn({ lines }: { readonly lines: readonly ReactNode[] }) {
  return lines.map((line, i) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: a line is its place, whatever it says.
    <span key={i} className="in-turn block" style={inTurn(i)}>
      {line}
    </span>
  ));
}

/** The foot of an act: its number and name. Unless something is happening, at its right stands how to join. */
export function ActFoot({
  lab,
  more,
  right,
}: {
  readonly lab: LabPicture;
  /** What follows the act's name: ", partitioned for 0:38". */
  readonly more?: string;
  readonly right?: ReactNode;
}) {
  const { lesson } = lab;
  const act = lesson?.act == null ? undefined : lesson.acts[lesson.act.index];
  const name =
    act === undefined ? (
      <b className="font-strong">
        <OwnWords>{lesson?.name ?? (lab.title === "" ? "Faultline" : lab.title)}</OwnWords>
      </b>
    ) : (
      <>
        Act {(lesson?.act?.index ?? 0) + 1}{" "}
        <b className="ml-3 font-strong">
          <OwnWords>{act.title}</OwnWords>
        </b>
      </>
    );
  return (
    <Foot
      left={
        <>
          {name}
          {more}
        </>
      }
      right={right ?? (!lab.locked && <JoinWith />)}
    />
  );
}

/** The width of a wall between its margins, in rem. */
const free = 108;
/** How much of its measured width a headline takes at most: it is set tighter than a city's name. */
const taken = (line: string) => (textWidth(line) - 0.045 * line.length) * 0.97;

/** The size of type, in rem, in which the longest of these lines just fits the wall, and never above `largest`. */
export function fitted(lines: readonly string[], largest: number): string {
  const size = Math.min(largest, free / Math.max(...lines.map(taken)));
  return `${Math.max(5, Math.floor(size * 20) / 20)}rem`;
}
