import { type CSSProperties, type ReactNode, useContext } from "react";
import { textWidth } from "@/app/_shared/map/labels";
import { AuthoredText } from "@/app/_shared/ui/lesson-language";
import { Mark } from "@/app/_shared/ui/wordmark";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import { actNumber } from "@/lib/teaching/lesson/upcoming";
import { JoinContext, JoinHint } from "./joining";
import { ShrinkToFit } from "./shrink-to-fit";

/**
 * Full-screen frame for a projector scene; everything in it scales with the viewport's width. `isLong` lets a text
 * scene scroll in portrait. Maps always fit the viewport.
 */
export function ProjectorFrame({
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

/** A one-line headline in the largest size that fits. */
export function Headline({
  children,
  largest = 8.5,
}: {
  readonly children: string;
  readonly largest?: number;
}) {
  return (
    <h1
      style={{ "--fitted": fitFontSize([children], largest) } as CSSProperties}
      className="px-24 pt-12 font-strong text-(length:--fitted) leading-[1.02] tracking-[-0.045em] text-balance portrait:px-10 portrait:text-[5.5rem]"
    >
      {children}
    </h1>
  );
}

/** Footer with the lab or act on the left, and a status or joining hint on the right. */
export function ProjectorFooter({ left, right }: { readonly left: ReactNode; readonly right?: ReactNode }) {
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

/** Staggers the nth element's entrance, so that the class can read a result in order. */
export const staggerDelay = (n: number) => ({ animationDelay: `${n * 600}ms` });

/** Reveals lines one by one. They are keyed by position, so a changed figure does not restart the animation. */
export function StaggeredLines({ lines }: { readonly lines: readonly ReactNode[] }) {
  return lines.map((line, i) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: lines are identified by position.
    <span key={i} className="in-turn block" style={staggerDelay(i)}>
      {line}
    </span>
  ));
}

/**
 * Footer with the act's number and its title or, while a choice runs, the option. `right` defaults to the joining hint
 * unless the lab is locked.
 */
export function ActFooter({
  lab,
  more,
  right,
}: {
  readonly lab: LabSnapshot;
  /** Suffix for the title, such as ", partitioned for 0:38". */
  readonly more?: string;
  readonly right?: ReactNode;
}) {
  const { lesson, whatIf } = lab;
  const { hasRejoinNotice } = useContext(JoinContext);
  const takesNewcomers = !lab.locked && !lesson?.isOver && !whatIf?.isLessonOver;
  const act = lesson?.act == null ? undefined : lesson.acts[lesson.act.index];
  const isPlaying = lesson?.act?.step === "break" || lesson?.act?.step === "see";
  const option = isPlaying ? act?.choice?.options[lesson.act?.option ?? -1] : undefined;
  const name =
    act === undefined ? (
      <b className="font-strong">
        {whatIf ? "“What if?”" : <AuthoredText>{lesson?.name ?? (lab.title || "Faultline")}</AuthoredText>}
      </b>
    ) : (
      <>
        Act {actNumber(lesson?.acts ?? [], lesson?.act?.index ?? 0)}{" "}
        <b className="ml-3 font-strong">
          {option !== undefined && "Trying: "}
          <AuthoredText>{option ?? act.title}</AuthoredText>
        </b>
      </>
    );
  return (
    <ProjectorFooter
      left={
        <>
          {name}
          {more}
        </>
      }
      right={right ?? (takesNewcomers && !hasRejoinNotice && <JoinHint />)}
    />
  );
}

/** The projector's width without its margins. */
const contentWidthRem = 108;
/** Upper estimate of a headline's width in em. Headlines have tighter letter spacing than map labels. */
const headlineWidth = (line: string) => textWidth(line) - 0.045 * line.length;

/** The font size at which the longest line fits the projector, between 5 rem and `largest` rem. */
export function fitFontSize(lines: readonly string[], largest: number): string {
  const size = Math.min(largest, contentWidthRem / Math.max(...lines.map(headlineWidth)));
  return `${Math.max(5, Math.floor(size * 20) / 20)}rem`;
}
