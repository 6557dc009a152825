/** The board as panels that stand side by side. They hold tiles in a large class, and rows in a small one. */

import type { CSSProperties, ReactNode } from "react";
import type { PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { sideTintOf } from "../mechanisms/parts";
import { cx } from "../ui/cx";
import type { Asked, Panel } from "./panels";
import { type BoardControls, Headings, Row } from "./row";
import { boardRowOf, isAway } from "./rows";
import type { BoardSubject } from "./subjects";
import { Tile } from "./tile";

export type RoomProps = {
  readonly pod: PodSnapshot;
  readonly panels: readonly Panel[];
  readonly subject: BoardSubject;
  readonly isAct: boolean;
  readonly asked: Asked | undefined;
  readonly controls: BoardControls | undefined;
};

const panelClass = "rounded-[0.7em] px-[0.6em] pt-[0.4em] pb-[0.6em]";
const tintOf = ({ side }: Panel) =>
  side === null ? "bg-sunken inset-ring inset-ring-line/50" : sideTintOf(side);

/** A longer name, such as "The Cape Town side", leaves no room for the caption beside it. */
const maxShortName = 8;

function Title({ panel, children }: { readonly panel: Panel; readonly children?: ReactNode }) {
  return (
    <div className="@container">
      <div className="grid grid-cols-[auto_minmax(0,1fr)_auto] items-baseline gap-x-[0.4em]">
        <b className="text-[1.25em] font-strong tracking-[-0.03em]">{panel.name} </b>
        <p
          className={cx(
            "text-[0.875em] text-balance text-muted @max-[14.5em]:order-1 @max-[14.5em]:col-span-full",
            panel.name.length > maxShortName && "order-1 col-span-full",
          )}
        >
          {panel.caption}{" "}
        </p>
        {children}
      </div>
    </div>
  );
}

export function RowPanels({ pod, panels, subject, isAct, asked, controls }: RoomProps) {
  return (
    <div
      className={cx("grid grid-cols-1 gap-[0.6em]", controls ? "@[40em]:grid-cols-2" : "@[27em]:grid-cols-2")}
    >
      {panels.map((panel) => (
        <div
          key={panel.name}
          data-panel
          className={`${panelClass} ${tintOf(panel)} @container grid grid-cols-1 content-start gap-[0.5em] [--figure:4.2em]`}
        >
          <Headings subject={subject} hasButtons={controls !== undefined}>
            <Title panel={panel} />
          </Headings>
          {panel.sites.map((site) => (
            <Row
              key={site.id}
              row={boardRowOf(site, pod, isAct)}
              pod={pod}
              subject={subject}
              controls={controls}
              isAwaited={asked?.waiting.includes(site.id)}
            />
          ))}
        </div>
      ))}
    </div>
  );
}

/** A panel needs this many columns of tiles for its title and its bar. */
const minColumns = 2;
const maxColumns = 6;
/** Up to this many tiles are drawn in fewer and wider columns. */
const fewTiles = 16;

/** Two panels share the columns by their sizes. */
function columnsOf(panels: readonly Panel[]): readonly number[] {
  const [first = 0, ...others] = panels.map(({ sites }) => sites.length);
  const count = others.reduce((sum, each) => sum + each, first);
  const total = count > fewTiles ? maxColumns : 2 * minColumns;
  if (others.length === 0) return [total];
  if (others.length > 1) return panels.map(() => minColumns);
  const share = Math.min(Math.max(Math.round((total * first) / count), minColumns), total - minColumns);
  return [share, total - share];
}

export function TilePanels(props: RoomProps) {
  const { pod, panels, subject, asked, controls } = props;
  const columns = columnsOf(panels);
  const tracks = columns.slice(0, maxColumns / minColumns).map((count) => `minmax(0,${count}fr)`);
  const isFew = panels.flatMap(({ sites }) => sites).length <= fewTiles;
  return (
    <div
      style={
        { "--tracks": tracks.join(" "), "--tile": isFew && !controls ? "1.1em" : "0.9em" } as CSSProperties
      }
      className="grid grid-cols-1 grid-rows-[auto_auto_1fr] gap-x-[0.7em] gap-y-[0.3em] @[27em]:grid-cols-(--tracks)"
    >
      {panels.map((panel, i) => {
        const own = columns[i] ?? minColumns;
        const lines = Math.max(
          ...panels.map(({ sites }, at) => Math.ceil(sites.length / (columns[at] ?? 1))),
        );
        return (
          <div
            // biome-ignore lint/suspicious/noArrayIndexKey: a panel keeps its tiles when a partition renames it.
            key={i}
            data-panel
            style={
              { "--columns": own, "--lines": lines, "--share": Math.min(...columns) / own } as CSSProperties
            }
            className={`${panelClass} ${tintOf(panel)} row-span-3 grid grid-cols-1 grid-rows-subgrid`}
          >
            <Summary {...props} panel={panel} />
            <ul className="grid grid-cols-[repeat(auto-fill,minmax(6.4em,1fr))] gap-[0.16em] @[27em]:grid-cols-[repeat(var(--columns),minmax(0,1fr))] @[27em]:grid-rows-[repeat(var(--lines),1fr)]">
              {panel.sites.map((site) => (
                <Tile
                  key={site.id}
                  site={site}
                  pod={pod}
                  side={panel.side}
                  isIsolated={panel.isolated.includes(site)}
                  isAwaited={asked?.waiting.includes(site.id) ?? false}
                  note={subject.noteOf?.(site)}
                  onChoose={controls && (() => controls.onChoose(site))}
                />
              ))}
            </ul>
          </div>
        );
      })}
    </div>
  );
}

/** A panel's title with its figure, and its bar. */
function Summary({ pod, panel, subject, isAct }: RoomProps & { readonly panel: Panel }) {
  const shown = subject.noteOf ? null : panel.shown;
  const [figure] = shown ? subject.figuresOf(shown) : [];
  return (
    <>
      <Title panel={panel}>
        <p
          className={cx(
            "col-start-3 flex items-baseline gap-[0.3em] text-[1.6em] leading-none tabular-nums",
            shown && isAway(shown) && "text-muted",
          )}
        >
          <small className="@max-[12em]:sr-only max-w-[4em] truncate text-[0.55em] leading-tight text-muted">
            {figure?.label}{" "}
          </small>
          {/* The space keeps the line's height while there is no figure. */}
          <b
            translate="no"
            className={cx(
              "font-strong",
              (figure?.text.length ?? 0) > 6 && "max-w-[5em] truncate text-[0.6em]",
            )}
          >
            {figure?.text ?? "\u00a0"}{" "}
          </b>
        </p>
      </Title>
      {/* Panels of different widths have bars of one length, so that they are on one scale. */}
      <div className="@[27em]:w-[calc((100%+1.2em)*var(--share)-1.2em)] @container">
        <div className="grid grid-cols-1 gap-[0.15em] text-[length:clamp(0.75em,7cqw,1em)]">
          <div className="text-muted">{(shown || subject.noteOf) && subject.heading}</div>
          {!subject.noteOf && (
            <div className="flex min-h-[1.9em] items-center gap-[0.5em]">
              {shown ? (
                subject.draw({ ...boardRowOf(shown, pod, isAct), lag: null })
              ) : (
                <span className="text-muted">Each site has its own data. </span>
              )}
            </div>
          )}
        </div>
      </div>
    </>
  );
}
