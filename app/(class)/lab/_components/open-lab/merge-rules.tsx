import type { ReactNode } from "react";
import { countNamesOf } from "@/app/_shared/board/holding";
import type { NameOf } from "@/app/_shared/site/names";
import { WriteMark } from "@/app/_shared/site/write-mark";
import { formatTimestamp } from "@/app/_shared/ui/format";
import type { EngineSnapshot } from "@/lib/cluster/engine/types";
import type { KeyStamp } from "@/lib/cluster/merge/key-stamps";
import { countsOf } from "@/lib/cluster/runtime/holding";
import type { SiteId } from "@/lib/protocol/ids";
import { type Holding, maxNamedCounts, type Totals } from "@/lib/protocol/lab/holding";

type Props = {
  readonly engine: EngineSnapshot;
  readonly holding: Holding;
  readonly totals: Totals;
  readonly nameOf: NameOf;
  /** The page around the tab shows the loss. */
  readonly hidesDiscarded?: boolean;
};

/** The last count stands for all the remaining sites, and a student's own must not be among those. */
function withOwnSiteNamed(members: readonly SiteId[], own: SiteId): readonly SiteId[] {
  const lastNamed = maxNamedCounts - 2;
  if (members.length <= maxNamedCounts || members.indexOf(own) <= lastNamed) return members;
  const others = members.filter((site) => site !== own);
  return [...others.slice(0, lastNamed), own, ...others.slice(lastNamed)];
}

/** What each merge rule stores for a counter, which is why their totals can differ. */
export function MergeRules({ engine, holding: { key }, totals, nameOf, hidesDiscarded }: Props) {
  const sites = withOwnSiteNamed(engine.view?.members ?? [], engine.site);
  const names = countNamesOf(sites, nameOf);
  const counts = countsOf(engine, key, sites.slice(0, names.length));
  const stamp = engine.stamps?.find((each) => each.key === key);
  const discarded = stamp?.discarded;
  const origin = ({ site, wallMs }: Pick<KeyStamp, "site" | "wallMs">) => (
    <>
      from {nameOf(site)}
      <span className="tiny:hidden"> at {formatTimestamp(wallMs).slice(0, -2)}</span>
    </>
  );
  return (
    <div>
      <Total name="CRDT" note="adds up each site’s count" value={totals.crdt} />
      <ul className="mb-2 flex gap-1 text-center tiny:mb-0 tiny:grid tiny:grid-cols-2 tiny:gap-y-0.5">
        {names.map((name, i) => (
          <li
            key={name}
            className="min-w-0 flex-1 tiny:grid tiny:grid-cols-[2em_1fr] tiny:items-center tiny:gap-1 tiny:text-left tiny:text-note"
          >
            <WriteMark fate={counts[i] ? "kept" : "absent"}>{counts[i]} </WriteMark>
            <p className="truncate text-note text-muted">{name} </p>
          </li>
        ))}
      </ul>
      <Total name="Last-write-wins" note="keeps one total" value={totals.lww} />
      {stamp && (
        <p className="tiny:text-note tiny:leading-none">
          {totals.lww} {origin(stamp)}
        </p>
      )}
      {discarded && !hidesDiscarded && (
        <p className="text-diverged">
          <del>
            {discarded.total} {origin(discarded)}
          </del>{" "}
          {discarded.wallMs < stamp.wallMs ? "older" : "lost"}
        </p>
      )}
    </div>
  );
}

export function Total({
  name,
  note,
  value,
}: {
  readonly name: string;
  readonly note: string;
  readonly value: ReactNode;
}) {
  return (
    <dl className="flex items-center justify-between gap-2">
      <dt>
        <b className="text-words font-strong">{name}</b>{" "}
        <span className="text-note text-muted tiny:sr-only">{note} </span>
      </dt>
      <dd translate="no" className="text-4xl font-strong tiny:text-xl">
        {value}{" "}
      </dd>
    </dl>
  );
}
