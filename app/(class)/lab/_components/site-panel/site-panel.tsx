import { WriteMark } from "@/app/_shared/site/write-mark";
import { cx } from "@/app/_shared/ui/cx";
import type { Cell, Reading } from "./readings";

/**
 * The student's own site at work. It takes only the room that the page has left, so it never moves the button. As that
 * room shrinks it drops the bar, the cells and then the lines.
 */
export function SitePanel({
  readings,
  fills,
}: {
  readonly readings: readonly Reading[];
  readonly fills: boolean;
}) {
  return (
    <div
      data-site-state
      className={cx("min-h-3 [container-type:size]", fills ? "flex-1" : "shrink-1000 basis-16 short:basis-7")}
    >
      <div className="flex flex-col gap-[clamp(0rem,12cqh-0.6rem,1.25rem)] pt-[clamp(0.25rem,12cqh-0.5rem,2rem)] text-words leading-5.5 tabular-nums">
        {readings.map(({ label, status, cells, bar }, i) => (
          <div
            key={label}
            className={i === 0 ? "[@container(height<1.625rem)]:hidden" : "[@container(height<3rem)]:hidden"}
          >
            <p className="flex justify-between gap-3 whitespace-nowrap">
              {label} <b className="truncate font-strong">{status}</b>{" "}
            </p>
            {cells && <Cells cells={cells} />}
            {bar !== undefined && (
              <div className="mt-1.5 h-3 overflow-hidden rounded-full border border-text [@container(height<8.5rem)]:hidden">
                <div className="h-full bg-text" style={{ width: `${100 * bar}%` }} />
              </div>
            )}
          </div>
        ))}
      </div>
    </div>
  );
}

function Cells({ cells }: { readonly cells: readonly Cell[] }) {
  return (
    <div className="mt-1 grid h-[clamp(2.25rem,28cqh,3.25rem)] grid-cols-6 gap-1 [@container(height<5.75rem)]:hidden">
      {cells.map(({ name, value, isPending }, i) => (
        <WriteMark
          // biome-ignore lint/suspicious/noArrayIndexKey: cells are identified by position.
          key={i}
          fate={isPending ? "pending" : "kept"}
          className={cx("flex! h-auto! justify-center gap-1", name !== undefined && "col-span-2 px-0.5")}
        >
          {name !== undefined && <span className="truncate text-base font-medium">{name} </span>}
          {value}{" "}
        </WriteMark>
      ))}
    </div>
  );
}
