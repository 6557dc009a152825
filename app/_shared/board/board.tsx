import type { CSSProperties, ReactNode } from "react";
import { formatCount } from "@/lib/protocol/format";
import type { CitySnapshot } from "@/lib/protocol/lab/city";
import type { Holding } from "@/lib/protocol/lab/holding";
import { maxNamedCounts } from "@/lib/protocol/lab/holding";
import type { PodSiteSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { Entry } from "../mechanisms/parts";
import { namesOf } from "../site/names";
import { describeSiteLoad } from "../site/site-load";
import { SiteIcon } from "../site/site-mark";
import { describeSite, describeSiteStatus, markVariantOf, siteStateIn } from "../site/site-state";
import { cx } from "../ui/cx";
import { formatTimestamp } from "../ui/format";
import { heldFigures, LogEntries } from "./holding";
import type { BoardRow } from "./rows";
import { boardSectionsOf, isAway } from "./rows";

type BoardProps = {
  readonly pod: PodSnapshot;
  /** The class, whose clients are counted on their sides. */
  readonly cities?: readonly CitySnapshot[];
  /** With more sites than this, equal rows are grouped. */
  readonly maxRows?: number;
  readonly controls?: {
    readonly renderButtons: (site: PodSiteSnapshot) => ReactNode;
    /** A site in a grouped row has only its name to click. */
    readonly onChoose: (site: PodSiteSnapshot) => void;
  };
};

/** In a narrow board, the log gets a line of its own. */
const columns =
  "grid grid-cols-[minmax(0,1fr)_auto] items-center gap-x-[0.9em] gap-y-[0.25em] @[34em]:grid-cols-[10em_minmax(0,18em)_auto_minmax(var(--notes),1fr)]";
const figureWidth = "w-(--figure) truncate";

/** What every site holds, by side of the partition. It is drawn in the inherited font size. */
export function SiteBoard({ pod, cities = [], maxRows = 10, controls }: BoardProps) {
  const holdings = pod.sites.flatMap(({ holding }) => holding ?? []);
  const model = holdings.find(({ value }) => value !== null) ?? holdings[0];
  const labels = model
    ? heldFigures(model, pod.view.cluster.merge, namesOf(pod)).map(({ label }) => label)
    : [];
  const free = pod.sites.filter(({ presence }) => presence === "empty");
  const widths = {
    "--figure": labels.length > 1 ? "6.6em" : controls ? "5em" : "4em",
    "--notes": controls ? "11em" : "4.5em",
  };
  return (
    <section
      data-board
      aria-label="What each site holds"
      style={widths as CSSProperties}
      className="@container grid gap-y-[0.5em] leading-tight"
    >
      {model && (
        <div aria-hidden="true" className={`${columns} items-end px-[0.9em] text-muted`}>
          <small className="text-[0.875em]">Site</small>
          <span className="@max-[34em]:order-last @max-[34em]:col-span-2">
            <DetailHeading holding={model} pod={pod} />
          </span>
          <span className="flex">
            {labels.map((label) => (
              <span key={label} className={figureWidth}>
                <small className="text-[0.875em]">{label}</small>
              </span>
            ))}
          </span>
        </div>
      )}
      {boardSectionsOf(pod, cities, maxRows).map(({ name, status, tint, rows }) => (
        <div key={name} className={`grid gap-y-[0.55em] rounded-[0.9em] px-[0.9em] py-[0.6em] ${tint}`}>
          {(name !== null || status !== "") && (
            <p className="flex justify-between gap-[1em]">
              <b className="font-strong">{name}</b> {status}
            </p>
          )}
          {rows.map((row) => (
            <Row key={row.sites[0].id} row={row} pod={pod} columnKey={model?.key} controls={controls} />
          ))}
        </div>
      ))}
      {free.length > 0 && (
        <p className="px-[0.9em] text-muted">
          {formatCount(free.length, "site is", "sites are")} waiting for a student.
          {free.map((site) => (
            <span key={site.id} {...groupOf(site)} className="sr-only">
              {describeSite(site, pod)}
            </span>
          ))}
        </p>
      )}
    </section>
  );
}

const groupOf = ({ city }: PodSiteSnapshot) => ({ role: "group", "aria-label": city });

type RowProps = {
  readonly row: BoardRow;
  readonly pod: PodSnapshot;
  readonly columnKey: string | undefined;
  readonly controls: BoardProps["controls"];
};

function Row({ row: { sites, role, note }, pod, columnKey, controls }: RowProps) {
  const [site] = sites;
  const { holding } = site;
  const isSingle = sites.length === 1;
  const figures = holding ? heldFigures(holding, pod.view.cluster.merge, namesOf(pod)) : [];
  return (
    <div {...(isSingle && { ...groupOf(site), "data-site": site.id })} className={columns}>
      <div className="flex min-w-0 items-center gap-[0.5em]">
        <SiteIcon
          state={isAway(site) ? "dead" : siteStateIn(site, pod.view)}
          variant={markVariantOf(pod.view)}
          className="size-[1.75em] shrink-0"
        />
        <p className="relative min-w-0">
          {isSingle && (
            <span className="sr-only">
              {describeSite(site, pod)}
              {site.load && `, ${describeSiteLoad(site.load)}`}.{" "}
            </span>
          )}
          <b aria-hidden={isSingle} className="block truncate text-[1.06em] font-strong">
            {isSingle ? site.city : `${sites.length} sites`}
          </b>{" "}
          <small
            aria-hidden={isSingle && !isAway(site)}
            className="block text-[0.875em] text-balance text-muted"
          >
            {role}{" "}
          </small>
        </p>
      </div>
      <div className={cx("@max-[34em]:order-1 @max-[34em]:col-span-2", isAway(site) && "grayscale")}>
        {holding && <Detail holding={holding} pod={pod} />}
      </div>
      <p className={cx("flex tabular-nums", isAway(site) && "text-muted")}>
        {figures.map(({ label, text }) => (
          <span key={label} className={`relative ${figureWidth}`}>
            <small className={holding?.key === columnKey ? "sr-only" : "block truncate"}>{label}: </small>
            <b translate="no" title={text} className={cx("font-strong", text.length <= 4 && "text-[1.6em]")}>
              {text}
            </b>{" "}
          </span>
        ))}
      </p>
      <div className="flex items-center justify-between gap-[0.4em] empty:hidden @max-[34em]:order-2 @max-[34em]:col-span-2">
        {note && <span className={cx("text-[0.94em]", note.isAtRisk && "text-diverged")}>{note.text}</span>}
        {isSingle && controls && (
          <span className="ml-auto flex gap-[0.25em]">{controls.renderButtons(site)}</span>
        )}
      </div>
      {!isSingle && (
        <p
          className={cx(
            "relative order-3 col-span-full pl-[2.6em] text-[0.875em] text-muted",
            controls ? "flex flex-wrap gap-x-[0.8em]" : "space-x-[0.5em] truncate",
          )}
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
                {figures.map(({ label, text }) => `${label}: ${text}`).join(" ")}
              </span>{" "}
            </span>
          ))}
        </p>
      )}
    </div>
  );
}

type DetailProps = { readonly holding: Holding; readonly pod: PodSnapshot };

/** At a medium width, the two totals leave no room for the counts. */
const countColumns = "grid grid-cols-4 gap-[0.2em] @[34em]:@max-[44em]:hidden";

function countNamesOf(pod: PodSnapshot): readonly string[] {
  const names = pod.view.members.map(namesOf(pod));
  return names.length <= maxNamedCounts ? names : [...names.slice(0, maxNamedCounts - 1), "Others"];
}

function DetailHeading({ holding: { log, counts, stamp }, pod }: DetailProps) {
  if (counts)
    return (
      <small className={`${countColumns} text-center text-[0.875em]`}>
        <span className="col-span-full text-left">The CRDT’s count for each site</span>
        {countNamesOf(pod).map((name) => (
          <span key={name} className="truncate">
            {name}
          </span>
        ))}
      </small>
    );
  const ofLog = log?.committed === undefined ? "End of its log" : "End of its log, by term";
  return <small className="text-[0.875em]">{log ? ofLog : stamp && "Last write"}</small>;
}

/** The end of the log, or its equivalent. */
function Detail({ holding: { log, counts, stamp }, pod }: DetailProps) {
  if (log) {
    const longest = Math.max(...pod.sites.map(({ holding }) => holding?.log?.end.lsn ?? 0));
    return <LogEntries log={log} epoch={pod.view.epoch} longest={longest} />;
  }
  if (!counts) return stamp && `${namesOf(pod)(stamp.site)}, ${formatTimestamp(stamp.wallMs)} UTC `;
  return (
    <span className={`${countColumns} tabular-nums`}>
      {countNamesOf(pod).map((name, i) => (
        <Entry key={name} look={counts[i] ? "held" : "blank"} meaning={`from ${name}`}>
          {counts[i] ?? 0}
        </Entry>
      ))}
    </span>
  );
}
