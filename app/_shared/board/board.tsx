import { formatCount } from "@/lib/protocol/format";
import type { CitySnapshot } from "@/lib/protocol/lab/city";
import type { ActTask } from "@/lib/protocol/lab/lesson";
import type { PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { describeSite } from "../site/site-state";
import { type Asked, boardLayoutOf, boardPanelsOf, featuredSitesOf } from "./panels";
import { RowPanels, TilePanels } from "./room";
import { type BoardControls, BoardFrame, BoardGrid, groupOf, Row, sectionClass } from "./row";
import { type BoardRow, boardRowOf, boardSectionsOf } from "./rows";
import { boardSubjectOf } from "./subjects";

type BoardProps = {
  readonly pod: PodSnapshot;
  /** The class, whose clients are counted on their sides. */
  readonly cities?: readonly CitySnapshot[];
  /** With more sites than this, each has a tile. */
  readonly maxRows?: number;
  /** What the students of an act do. */
  readonly task?: ActTask["do"] | undefined;
  readonly asked?: Asked | undefined;
  readonly controls?: BoardControls;
};

/** A row or a tile for each site, by side of the partition or of the room. It is drawn in the inherited font size. */
export function SiteBoard({ pod, cities = [], maxRows = 10, task, asked, controls }: BoardProps) {
  const layout = boardLayoutOf(pod, maxRows);
  const subject = boardSubjectOf(pod, task, layout !== "rows");
  const isAct = task !== undefined;
  const hasButtons = controls !== undefined;
  const renderRow = (row: BoardRow) => (
    <Row
      key={row.site.id}
      row={row}
      pod={pod}
      subject={subject}
      controls={controls}
      isAwaited={asked?.waiting.includes(row.site.id)}
    />
  );
  if (layout === "rows")
    return (
      <BoardGrid subject={subject} hasButtons={hasButtons}>
        {boardSectionsOf(pod, cities, isAct).map(({ name, status, tint, rows }) => (
          <div key={rows[0]?.site.id} className={`${sectionClass} ${tint}`}>
            {(name !== null || status !== "") && (
              <p className="flex gap-[0.6em] text-[0.875em]">
                <b className="font-strong empty:hidden">{name}</b> {status}
              </p>
            )}
            {rows.map(renderRow)}
          </div>
        ))}
        <Vacancies pod={pod} />
      </BoardGrid>
    );
  const panels = boardPanelsOf(pod, cities, asked);
  const featured = layout === "tiles" ? featuredSitesOf(pod, panels, { asked, hasButtons }) : [];
  const Panels = layout === "tiles" ? TilePanels : RowPanels;
  return (
    <BoardFrame subject={subject} className="grid-rows-[1fr]">
      <Panels pod={pod} panels={panels} subject={subject} isAct={isAct} asked={asked} controls={controls} />
      {/* Below the tiles, which would otherwise move down for them. */}
      {featured.length > 0 && (
        <div className={`${sectionClass} bg-surface inset-ring inset-ring-line`}>
          {featured.map((site) => renderRow(boardRowOf(site, pod, isAct)))}
        </div>
      )}
      <Vacancies pod={pod} />
    </BoardFrame>
  );
}

function Vacancies({ pod }: Pick<BoardProps, "pod">) {
  const free = pod.sites.filter(({ presence }) => presence === "empty");
  if (free.length === 0) return null;
  return (
    <p className="px-[0.7em] text-muted">
      {formatCount(free.length, "site is", "sites are")} waiting for a student.
      {free.map((site) => (
        <span key={site.id} {...groupOf(site)} className="sr-only">
          {describeSite(site, pod)}
        </span>
      ))}
    </p>
  );
}
