/** How a site's data is drawn, on the board and on its own phone. Sized in em. */

import type { Holding } from "@/lib/protocol/lab/holding";
import { maxNamedCounts, votesKey } from "@/lib/protocol/lab/holding";
import type { NameOf } from "../site/names";
import { formatValueForDisplay } from "../site/names";
import { WriteMark } from "../site/write-mark";

type Log = NonNullable<Holding["log"]>;

/** Longer numbers get fewer and wider cells. */
const entriesFor = (digits: number) => Math.min(7, Math.floor(16 / digits));

/** `epoch` is the newest one. Logs line up with one that ends at `longest`, unless they are too far behind it. */
export function LogEntries({
  log,
  epoch,
  longest,
}: {
  readonly log: Log;
  readonly epoch: number;
  readonly longest: number;
}) {
  const { end, epochs, committed } = log;
  const shownEntries = entriesFor(String(committed === undefined ? longest : epoch).length);
  const last = Math.max(shownEntries, longest - end.lsn < shownEntries ? longest : end.lsn);
  return (
    <span className="grid max-w-[18em] auto-cols-fr grid-flow-col gap-[0.2em] tabular-nums">
      {Array.from({ length: shownEntries }, (_, i) => last - shownEntries + 1 + i).map((lsn) => {
        if (lsn > end.lsn) return <WriteMark key={lsn} fate="absent" />;
        const own = lsn === end.lsn ? end.epoch : epochs.at(lsn - end.lsn - 1);
        const isPending = lsn > (committed ?? lsn);
        return (
          <WriteMark
            key={lsn}
            fate={isPending ? "pending" : own === epoch && epoch > 1 ? "newer" : "kept"}
            meaning={isPending ? "not known to be committed" : undefined}
          >
            {committed === undefined ? lsn : own}{" "}
          </WriteMark>
        );
      })}
    </span>
  );
}

/** Whose each of a holding's `counts` is. */
export function countNamesOf(members: readonly string[], nameOf: NameOf): readonly string[] {
  const names = members.map(nameOf);
  return names.length <= maxNamedCounts ? names : [...names.slice(0, maxNamedCounts - 1), "Others"];
}

export type HeldFigure = { readonly label: string; readonly text: string };

/** The value or, for an active-active counter, its totals under both rules. A third rule's value comes first. */
export function heldFigures(
  { key, value, totals }: Pick<Holding, "key" | "value" | "totals">,
  merge: string | undefined,
  nameOf: NameOf,
): readonly HeldFigure[] {
  const label = key === votesKey ? "Votes" : key;
  const missing = key === votesKey ? "0" : "none";
  const text =
    value === undefined ? "…" : value === null ? missing : formatValueForDisplay(value, nameOf, 24);
  if (totals === undefined) return [{ label, text }];
  return [
    ...(merge === "crdt" || merge === "lww" ? [] : [{ label, text }]),
    { label: `${label}, CRDT`, text: String(totals.crdt) },
    { label: "Last-write-wins", text: String(totals.lww) },
  ];
}
