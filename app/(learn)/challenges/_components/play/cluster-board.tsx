import { X } from "lucide-react";
import { Fragment, type ReactNode } from "react";
import { BoardGrid, Row, sectionClass } from "@/app/_shared/board/row";
import { boardSectionsOf, isAway } from "@/app/_shared/board/rows";
import { cx } from "@/app/_shared/ui/cx";
import { isSevered, linkCondition, siteCondition } from "@/lib/protocol/faults";
import { formatCount, formatSetting } from "@/lib/protocol/format";
import type { SiteId } from "@/lib/protocol/ids";
import type { PodSiteSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import type { AttemptFrame } from "@/lib/teaching/challenge/frames";
import type { Challenge } from "@/lib/teaching/challenge/schema";
import { subjectOf } from "./subject";

type Props = {
  readonly challenge: Challenge;
  readonly frame: AttemptFrame;
  /** The buttons of the moves that act on one site, or on the link between two. */
  readonly renderMoves: (...sites: readonly SiteId[]) => ReactNode;
};

/** The board of two or three sites, with the links between them. Sites keep their places, because they are targets. */
export function ClusterBoard(props: Props) {
  const { frame, renderMoves } = props;
  const { pod } = frame;
  const subject = subjectOf(frame);
  const sections = boardSectionsOf(pod, [], true);
  const cards = pod.sites.flatMap((site) =>
    sections.flatMap(({ rows, tint }) =>
      rows.filter((row) => row.site === site).map((row) => ({ site, row, tint })),
    ),
  );
  const [first, , third] = pod.sites;
  return (
    <BoardGrid
      subject={subject}
      className={cx("relative", third ? "ml-[0.8em] lg:text-lg" : "lg:text-says lg:[--link:5em]")}
    >
      {cards.map(({ site, row, tint }, i) => {
        const next = pod.sites[i + 1];
        return (
          <Fragment key={site.id}>
            <div className={`${sectionClass} ${tint}`}>
              <Row row={row} pod={pod} subject={subject} />
              <div className="flex flex-wrap items-center gap-1.5 pl-[1.9em] empty:hidden">
                {renderMoves(site.id)}
                {faultsAt(site.id, pod).map((fault) => (
                  <b key={fault} className="pr-2 text-[0.875em] font-strong">
                    {fault}
                  </b>
                ))}
              </div>
            </div>
            {next && <Link {...props} ends={[site, next]} />}
          </Fragment>
        );
      })}
      {first && third && <Link {...props} ends={[first, third]} isRing />}
    </BoardGrid>
  );
}

const straightLine = "inset-y-0 left-[1.45em] -ml-px border-l-2";
/** From the last site, round the left of the board, to the first. */
const ringLine =
  "-top-[0.3em] bottom-1/2 -left-[0.8em] w-[calc(2.25em+1px)] rounded-b-lg border-2 border-t-0";

function faultsAt(site: SiteId, { faults, view }: PodSnapshot): readonly string[] {
  const { skewMs, diskDelayMs, applyPerSec } = siteCondition(faults, site);
  return [
    view.cluster.mode === "active-passive" &&
      isSevered(faults, site, "coordinator") &&
      "No link to the coordinator",
    skewMs !== 0 && `Clock ${formatSetting(Math.abs(skewMs))} ${skewMs > 0 ? "ahead" : "behind"}`,
    diskDelayMs > 0 && "Slow disk",
    applyPerSec !== null && "Throttled",
  ].filter((fault) => fault !== false);
}

type LinkProps = Props & {
  readonly ends: readonly [PodSiteSnapshot, PodSiteSnapshot];
  readonly isRing?: boolean;
};

function Link({ challenge, frame: { pod, unreceived }, renderMoves, ends, isRing }: LinkProps) {
  const [a, b] = ends;
  const isCut = isSevered(pod.faults, a.id, b.id);
  const { delayMs } = linkCondition(pod.faults, a.id, b.id);
  const isSlow = delayMs > (Number(challenge.scenario.network?.delayMs) || 0);
  const stroke = cx("absolute border-outline", isCut && "border-dashed");
  const held = ends.flatMap((from) => {
    const to = from === a ? b : a;
    const count = unreceived.find((each) => each.from === from.id && each.to === to.id)?.count;
    return count === undefined || isAway(to) || !(isCut || isSlow) ? [] : { from, count };
  });
  const name = `${a.city}–${b.city}`;
  return (
    <>
      {isRing && (
        <span
          className={`${stroke} top-[1.7em] bottom-0 -left-[0.8em] row-start-2 row-end-7 w-[0.8em] rounded-tl-lg border-t-2 border-l-2`}
        />
      )}
      {/* biome-ignore lint/a11y/useSemanticElements: it groups text as well as buttons. */}
      <div
        role="group"
        aria-label={`${name} link`}
        className="relative flex min-h-[var(--link,3rem)] flex-wrap items-center gap-x-4 gap-y-1 py-1 leading-tight pl-[2.6em]"
      >
        <span className={`${stroke} ${isRing ? ringLine : straightLine}`} />
        {isCut && (
          <X
            aria-hidden="true"
            strokeWidth={3.5}
            className="absolute left-[0.8em] size-[1.3em] rounded-full bg-text p-[0.2em] text-canvas"
          />
        )}
        <span className="flex flex-wrap gap-1.5 empty:hidden">{renderMoves(a.id, b.id)}</span>
        <p className="text-[0.875em] text-muted">
          <b className={cx("block", isCut || isSlow ? "font-strong text-text" : "font-normal")}>
            {name} link{isCut ? " is cut" : isSlow && ` takes ${formatSetting(delayMs)}`}{" "}
          </b>
          {held.map(({ from, count }) => (
            <span key={from.id} className="block">
              {formatCount(count, "write")} from {from.city} {isCut ? "stopped here" : "on the way"}{" "}
            </span>
          ))}
        </p>
      </div>
    </>
  );
}
