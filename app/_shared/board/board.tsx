import type { CSSProperties, ReactNode } from "react";
import { formatCount } from "@/lib/protocol/format";
import type { CitySnapshot } from "@/lib/protocol/lab/city";
import type { ActTask } from "@/lib/protocol/lab/lesson";
import type { PodSiteSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { mayBeWriting } from "../site/presence";
import { describeSiteLoad } from "../site/site-load";
import { SiteIcon } from "../site/site-mark";
import { describeSite, describeSiteStatus, markVariantOf, siteStateIn } from "../site/site-state";
import { cx } from "../ui/cx";
import type { BoardRow, RowLimit } from "./rows";
import { boardSectionsOf, isAway } from "./rows";
import type { BoardSubject } from "./subjects";
import { boardSubjectOf } from "./subjects";

type BoardProps = {
  readonly pod: PodSnapshot;
  /** The class, whose clients are counted on their sides. */
  readonly cities?: readonly CitySnapshot[];
  readonly maxRows?: RowLimit;
  /** What the students of an act do. */
  readonly task?: ActTask["do"] | undefined;
  readonly controls?: {
    readonly renderButtons: (site: PodSiteSnapshot) => ReactNode;
    /** A site in a grouped row has only its name to click. */
    readonly onChoose: (site: PodSiteSnapshot) => void;
  };
};

/** In a narrow board, the bar gets a line of its own. */
const columns =
  "grid grid-cols-[minmax(0,1fr)_auto_auto] items-center gap-y-[0.2em] @[27em]:grid-cols-[9.8em_minmax(0,1fr)_auto_auto]";
const wideColumn = "@max-[27em]:order-1 @max-[27em]:col-span-full";
const figureWidth = "w-(--figure) truncate pl-[0.3em] text-right";
const buttonsWidth = "w-[8em]";
export const sectionClass =
  "grid grid-cols-1 gap-y-[max(0.2em,7px)] rounded-[0.7em] px-[0.7em] py-[max(0.25em,9px)]";

/** A row for each site or group of sites, by side of the partition. It is drawn in the inherited font size. */
export function SiteBoard({ pod, cities = [], maxRows = 10, task, controls }: BoardProps) {
  const subject = boardSubjectOf(pod, task);
  const free = pod.sites.filter(({ presence }) => presence === "empty");
  return (
    <BoardGrid subject={subject} hasButtons={controls !== undefined}>
      {boardSectionsOf(pod, cities, maxRows, task !== undefined).map(({ name, status, tint, rows }) => (
        <div key={rows[0]?.sites[0].id} className={`${sectionClass} ${tint}`}>
          {(name !== null || status !== "") && (
            <p className="flex gap-[0.6em] text-[0.875em]">
              <b className="font-strong empty:hidden">{name}</b> {status}
            </p>
          )}
          {rows.map((row) => (
            <Row key={row.sites[0].id} row={row} pod={pod} subject={subject} controls={controls} />
          ))}
        </div>
      ))}
      {free.length > 0 && (
        <p className="px-[0.7em] text-muted">
          {formatCount(free.length, "site is", "sites are")} waiting for a student.
          {free.map((site) => (
            <span key={site.id} {...groupOf(site)} className="sr-only">
              {describeSite(site, pod)}
            </span>
          ))}
        </p>
      )}
    </BoardGrid>
  );
}

type GridProps = {
  readonly subject: BoardSubject;
  readonly hasButtons?: boolean;
  readonly className?: string;
  readonly children: ReactNode;
};

/** The column headings, above the board's sections. */
export function BoardGrid({ subject, hasButtons, className, children }: GridProps) {
  const { labels } = subject;
  return (
    <section
      data-board
      aria-label="What each site holds"
      style={{ "--figure": labels.length > 1 ? "7.2em" : "4.8em" } as CSSProperties}
      className={cx("@container grid grid-cols-1 gap-y-[0.3em] leading-[1.1]", className)}
    >
      <div className={`${columns} items-end px-[0.7em] text-muted`}>
        <span />
        <div className={wideColumn}>{subject.heading}</div>
        <span aria-hidden="true" className="flex">
          {labels.map((label) => (
            <span key={label} className={figureWidth}>
              <small className="text-[0.875em]">{label}</small>
            </span>
          ))}
        </span>
        {hasButtons && <span className={buttonsWidth} />}
      </div>
      {children}
    </section>
  );
}

const groupOf = ({ city }: PodSiteSnapshot) => ({ role: "group", "aria-label": city });

type RowProps = {
  readonly row: BoardRow;
  readonly pod: PodSnapshot;
  readonly subject: BoardSubject;
  readonly controls?: BoardProps["controls"];
};

/** The figure that a row's sites share, or else its range. */
function rangeOf(texts: readonly string[]): string {
  if (new Set(texts).size === 1) return texts[0] ?? "";
  const numbers = texts.map(Number);
  if (numbers.some(Number.isNaN)) return texts.includes("?") ? "?" : "varies";
  return `${Math.min(...numbers)}–${Math.max(...numbers)}`;
}

export function Row({ row, pod, subject, controls }: RowProps) {
  const { sites, name, role } = row;
  const [site] = sites;
  const isSingle = sites.length === 1;
  const known = row.shown.map(subject.figuresOf).filter(({ length }) => length > 0);
  const figures = (known[0] ?? []).map(({ label }, i) => ({
    label,
    text: rangeOf(known.flatMap((each) => each[i]?.text ?? [])),
  }));
  return (
    <div {...(isSingle && { ...groupOf(site), "data-site": site.id })} className={`${columns} relative`}>
      <div className="flex min-w-0 items-center gap-[0.4em]">
        <SiteIcon
          state={
            mayBeWriting(site, pod)
              ? "primary"
              : isAway(site) && site.presence !== "silent"
                ? "dead"
                : siteStateIn(site, pod.view)
          }
          variant={markVariantOf(pod.view)}
          className="size-[1.5em] shrink-0"
        />
        <p className="relative min-w-0 flex-wrap items-baseline gap-x-[0.4em] @max-[27em]:flex">
          {isSingle && (
            <span className="sr-only">
              {describeSite(site, pod)}
              {site.load && `, ${describeSiteLoad(site.load)}`}.{" "}
            </span>
          )}
          <b
            aria-hidden={isSingle}
            className="block overflow-x-clip text-ellipsis whitespace-nowrap text-[1.06em] font-strong"
          >
            {name}
          </b>{" "}
          <small
            aria-hidden={isSingle && !isAway(site)}
            className="block text-[0.875em] text-balance text-muted"
          >
            {role}{" "}
          </small>
        </p>
      </div>
      <div className={`${wideColumn} flex items-center gap-[0.5em]`}>{subject.draw(row)}</div>
      <p className={cx("flex items-center tabular-nums", isAway(site) && "text-muted")}>
        {figures.map(({ label, text }) => (
          <span key={label} className={`relative ${figureWidth}`}>
            <small className={subject.labels.includes(label) ? "sr-only" : "block truncate"}>{label}: </small>
            <b
              translate="no"
              title={text}
              className={cx(
                "font-strong",
                text.length <= 4 && "@[27em]:text-[1.6em]",
                !isSingle && "whitespace-normal",
              )}
            >
              {text}
            </b>{" "}
          </span>
        ))}
      </p>
      {controls && (
        <span className={`${buttonsWidth} flex justify-end gap-[0.25em]`}>
          {isSingle && controls.renderButtons(site)}
        </span>
      )}
      {!isSingle && (
        <p
          className={
            controls
              ? "relative order-2 col-span-full flex flex-wrap gap-x-[0.8em] pl-[2.2em] text-[0.875em] text-muted"
              : "sr-only"
          }
        >
          {sites.map((each) => (
            <span key={each.id} data-site={each.id} {...groupOf(each)}>
              {controls ? (
                <button type="button" className="min-h-6 underline" onClick={() => controls.onChoose(each)}>
                  {each.city}
                </button>
              ) : (
                each.city
              )}
              <span className="sr-only">
                , {describeSiteStatus(each, pod)}.{" "}
                {subject
                  .figuresOf(each)
                  .map(({ label, text }) => `${label}: ${text}`)
                  .join(" ")}
              </span>{" "}
            </span>
          ))}
        </p>
      )}
    </div>
  );
}
