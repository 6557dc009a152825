import { type ReactNode, useEffect, useRef } from "react";
import { StillDiagram } from "@/app/_shared/mechanisms/still-diagram";
import { cx } from "@/app/_shared/ui/cx";
import { useHydrated } from "@/app/_shared/ui/use-hydrated";
import { useWide } from "@/app/_shared/ui/use-size";
import type { DiagramName } from "@/lib/protocol/lab/still-diagrams";

type Props = {
  readonly title: string;
  readonly line: string;
  readonly minutes?: number;
  readonly diagram?: DiagramName | undefined;
  /** A wide window always shows the details of one row. */
  readonly isShown: boolean;
  /** A narrow window shows details only when the user asks for them. */
  readonly isChosen: boolean;
  readonly onChoose: (isChosen: boolean) => void;
  readonly children: ReactNode;
};

/** A row and its details, which open below it on a phone and beside the list on a laptop. Tab reaches them next in both. */
export function CatalogueRow({
  title,
  line,
  minutes,
  diagram,
  isShown,
  isChosen,
  onChoose,
  children,
}: Props) {
  const isWide = useWide();
  const isHydrated = useHydrated();
  const row = useRef<HTMLLIElement>(null);
  useEffect(() => {
    if (isChosen) row.current?.scrollIntoView({ block: "nearest" });
  }, [isChosen]);
  return (
    <li
      ref={row}
      className={cx(
        "scroll-my-3 border-t border-line",
        isShown && "lg:border-transparent lg:[&+li]:border-transparent",
      )}
    >
      <div className="-mx-4">
        <button
          type="button"
          aria-expanded={isWide ? isShown : isChosen}
          aria-disabled={!isHydrated}
          onClick={() => onChoose(isWide || !isChosen)}
          className={cx(
            "flex min-h-16.75 w-full items-center justify-between gap-4 rounded-2xl px-4 py-2 text-left text-base text-muted inset-ring-text hover:bg-surface",
            isShown && "lg:bg-surface lg:inset-ring-[2.5px]",
            isChosen && "bg-surface inset-ring-[2.5px]",
          )}
        >
          {diagram && (
            <span aria-hidden="true">
              <StillDiagram name={diagram} className="w-16 sm:w-22" />
            </span>
          )}
          <span className="min-w-0 flex-1">
            <b className="block font-strong text-xl leading-tight tracking-[-0.02em] text-text">{title}</b>
            {line}
          </span>
          {minutes !== undefined && <span className="shrink-0 max-sm:hidden">{minutes} min</span>}
        </button>
      </div>
      {isShown && (
        <section
          aria-label={title}
          className={cx(
            "flex flex-col border-line pt-4 lg:fixed lg:top-(--nav-height) lg:right-0 lg:bottom-0 lg:w-[42.5%] lg:overflow-y-auto lg:border-l lg:bg-surface lg:px-10 lg:pt-7",
            !isChosen && "max-lg:hidden",
          )}
        >
          <h3 className="font-strong text-[2.375rem] leading-[1.05] tracking-display max-lg:sr-only lg:mb-2.5">
            {title}
          </h3>
          {children}
        </section>
      )}
    </li>
  );
}
