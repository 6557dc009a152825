/** A site's row, and the headings of the rows' columns. */

import type { CSSProperties, ReactNode } from "react";
import type { PodSiteSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { mayBeWriting } from "../site/presence";
import { describeSiteLoad } from "../site/site-load";
import { SiteIcon } from "../site/site-mark";
import { describeSite, markVariantOf, type SiteState, siteStateIn } from "../site/site-state";
import { cx } from "../ui/cx";
import { type BoardRow, isAway } from "./rows";
import type { BoardSubject } from "./subjects";

export type BoardControls = {
  readonly renderButtons: (site: PodSiteSnapshot) => ReactNode;
  /** Called when a tile is clicked. */
  readonly onChoose: (site: PodSiteSnapshot) => void;
};

/** In a narrow board, the bar gets a line of its own. */
const columns =
  "grid grid-cols-[minmax(0,1fr)_auto_auto] items-center gap-y-[0.2em] @[27em]:grid-cols-[9.8em_minmax(0,1fr)_auto_auto]";
const wideColumn = "@max-[27em]:order-1 @max-[27em]:col-span-full";
const figureWidth = "w-(--figure) truncate pl-[0.3em] text-right";
const buttonsWidth = "w-[8em]";
export const sectionClass =
  "grid grid-cols-1 gap-y-[max(0.2em,7px)] rounded-[0.7em] px-[0.7em] py-[max(0.25em,9px)]";

/** The outline of a site whose student the class is waiting for. */
export const awaitedClass = "inset-ring-[0.14em] inset-ring-text";

type GridProps = {
  readonly subject: BoardSubject;
  readonly hasButtons?: boolean | undefined;
  readonly className?: string | undefined;
  readonly children?: ReactNode;
};

export function BoardGrid({ subject, hasButtons, className, children }: GridProps) {
  return (
    <BoardFrame subject={subject} className={className}>
      <Headings subject={subject} hasButtons={hasButtons} className="px-[0.7em]" />
      {children}
    </BoardFrame>
  );
}

export function BoardFrame({ subject, className, children }: GridProps) {
  return (
    <section
      data-board
      aria-label="What each site holds"
      style={{ "--figure": subject.labels.length > 1 ? "7.2em" : "4.8em" } as CSSProperties}
      className={cx("@container grid grid-cols-1 gap-y-[0.3em] leading-[1.1]", className)}
    >
      {children}
    </section>
  );
}

/** `children` stand above the names. */
export function Headings({ subject, hasButtons, className, children }: GridProps) {
  return (
    <div className={cx(columns, "items-end text-muted", className)}>
      <div className="text-text">{children}</div>
      <div className={wideColumn}>{subject.heading}</div>
      <span aria-hidden="true" className="flex">
        {subject.labels.map((label) => (
          <span key={label} className={figureWidth}>
            <small className="text-[0.875em]">{label}</small>
          </span>
        ))}
      </span>
      {hasButtons && <span className={buttonsWidth} />}
    </div>
  );
}

export const groupOf = ({ city }: PodSiteSnapshot) => ({ role: "group", "aria-label": city });

export function markStateOf(site: PodSiteSnapshot, pod: PodSnapshot): SiteState {
  if (mayBeWriting(site, pod)) return "primary";
  // A stalled replica has neither crashed nor lost its role, whatever the failure detector makes of it.
  if (site.presence === "paused" && site.role === "replica")
    return siteStateIn({ ...site, status: "alive" }, pod.view);
  return isAway(site) && site.presence !== "silent" ? "dead" : siteStateIn(site, pod.view);
}

type RowProps = {
  readonly row: BoardRow;
  readonly pod: PodSnapshot;
  readonly subject: BoardSubject;
  readonly controls?: BoardControls | undefined;
  readonly isAwaited?: boolean | undefined;
};

export function Row({ row, pod, subject, controls, isAwaited }: RowProps) {
  const { site, role } = row;
  return (
    <div
      {...groupOf(site)}
      data-site={site.id}
      className={cx(
        columns,
        "relative",
        isAwaited && `${awaitedClass} -mx-[0.4em] rounded-[0.4em] px-[0.4em] py-[0.25em]`,
      )}
    >
      <div className="flex min-w-0 items-center gap-[0.4em]">
        <SiteIcon
          state={markStateOf(site, pod)}
          variant={markVariantOf(pod.view)}
          className="size-[1.5em] shrink-0"
        />
        <p className="relative min-w-0 flex-wrap items-baseline gap-x-[0.4em] @max-[27em]:flex">
          <span className="sr-only">
            {describeSite(site, pod)}
            {site.load && `, ${describeSiteLoad(site.load)}`}
            {isAwaited && ", awaited"}.{" "}
          </span>
          <b
            aria-hidden="true"
            className="block overflow-x-clip text-ellipsis whitespace-nowrap text-[1.06em] font-strong"
          >
            {site.city}
          </b>{" "}
          <small aria-hidden={!isAway(site)} className="block text-[0.875em] text-balance text-muted">
            {role}{" "}
          </small>
        </p>
      </div>
      <div className={`${wideColumn} flex items-center gap-[0.5em]`}>{subject.draw(row)}</div>
      <p className={cx("flex items-center tabular-nums", isAway(site) && "text-muted")}>
        {subject.figuresOf(site).map(({ label, text }) => (
          <span key={label} className={`relative ${figureWidth}`}>
            <small className={subject.labels.includes(label) ? "sr-only" : "block truncate"}>{label}: </small>
            <b
              translate="no"
              title={text}
              className={cx(
                "font-strong",
                text.length <= 4 && "in-data-panel:text-[1.6em] @[27em]:text-[1.6em]",
              )}
            >
              {text}
            </b>{" "}
          </span>
        ))}
      </p>
      {controls && (
        <span className={`${buttonsWidth} flex justify-end gap-[0.25em]`}>
          {controls.renderButtons(site)}
        </span>
      )}
    </div>
  );
}
