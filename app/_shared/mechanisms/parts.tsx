/** What the diagrams share. Everything is sized in em, so one component serves a phone and the projector. */

import type { ReactNode } from "react";
import { formatCount } from "@/lib/protocol/format";
import type { Mechanism, MechanismOf } from "@/lib/protocol/lab/mechanism";
import type { NameOf } from "../site/names";
import { LossMark } from "../site/site-mark";
import { cx } from "../ui/cx";

export type DiagramProps<Kind extends Mechanism["kind"]> = {
  readonly data: MechanismOf<Kind>;
  readonly nameOf: NameOf;
  /** The reader's own city, which is marked. */
  readonly own?: string | undefined;
};

export function Figure({
  kind,
  caption,
  children,
}: {
  readonly kind: Mechanism["kind"];
  /** One sentence. */
  readonly caption: string;
  readonly children: ReactNode;
}) {
  return (
    <figure data-mechanism={kind} className="@container min-w-0 leading-tight print-exact">
      {children}
      <figcaption className="mt-[0.7em] leading-snug text-pretty">
        {caption.replace(/(\d) (m?s)\b/g, "$1\u00a0$2")}
      </figcaption>
    </figure>
  );
}

export const sideTintOf = (side: number) => ["bg-ice", "bg-sand", "bg-heath"][side] ?? "bg-sunken";

/** The name of a row or column, followed by "you" if it includes the reader's city. */
export function Label({ text, isOwn }: { readonly text: string; readonly isOwn: boolean }) {
  return (
    <span>
      {text}
      {isOwn && (
        <>
          {" "}
          <b className="rounded-[0.4em] bg-text px-[0.35em] text-[0.85em] font-strong text-canvas">you</b>
        </>
      )}
    </span>
  );
}

type Group = Pick<MechanismOf<"lww">["copies"][number], "name" | "sites">;

export function nameOfGroup({ name, sites }: Group, nameOf: NameOf): string {
  const [only = ""] = sites;
  return name ?? (sites.length === 1 ? nameOf(only) : formatCount(sites.length, "other site"));
}

export function Lost({ children }: { readonly children: string }) {
  return (
    <b className="inline-flex items-center gap-[0.3em] font-strong text-diverged">
      <LossMark className="size-[1.3em] shrink-0" />
      {children}
    </b>
  );
}

/** The entries that do not fit. */
export function More({ count }: { readonly count: number }) {
  return (
    count > 0 && <span className="self-center text-center text-[0.85em] whitespace-nowrap">+{count}</span>
  );
}

/** A site's log between its name and a note. In a narrow figure, the entries get a line of their own. */
export function LogRow({
  label,
  columns,
  note,
  children,
}: {
  readonly label: ReactNode;
  readonly columns: number;
  readonly note: ReactNode;
  readonly children: ReactNode;
}) {
  return (
    <li className="grid grid-cols-[auto_1fr] items-center gap-x-[0.7em] gap-y-[0.2em] @[36em]:grid-cols-[8.5em_minmax(0,1fr)_12em]">
      <b className="flex items-center gap-[0.35em] font-strong">{label}</b>
      <span
        style={{ gridTemplateColumns: `repeat(${columns}, minmax(0, 1fr))` }}
        className="grid gap-[0.2em] @max-[36em]:order-last @max-[36em]:col-span-2"
      >
        {children}
      </span>
      <span className="text-[0.9em] @max-[36em]:text-right">{note}</span>
    </li>
  );
}

export const tableClass = "w-full border-separate border-spacing-y-[0.2em] text-center";
export const headClass = "px-[0.2em] align-bottom text-[0.9em] font-normal text-muted";
/** In a narrow figure, the names of cities run upwards so that five columns fit. */
export const cityHeadClass = `${headClass} @max-[36em]:mx-auto @max-[36em]:rotate-180 @max-[36em]:text-left @max-[36em]:align-middle @max-[36em]:[writing-mode:vertical-rl]`;
export const rowHeadClass = "pr-[0.5em] text-left font-strong";
export const footClass = "font-strong *:border-t-[0.1em] *:border-text *:pt-[0.4em]";

export function cellClass(isChosen: boolean): string {
  return cx(
    "rounded-[0.35em] px-[0.3em] py-[0.35em] font-strong",
    isChosen ? "bg-text text-canvas" : "bg-line",
  );
}
