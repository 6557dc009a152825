/** The seats that each side of a partition sold, and whose they are in the end. */

import type { Json } from "../../../kernel/json";
import type { ValueItem } from "../../../protocol/lab/values";
import { recordedOperation } from "../../history/operations";
import { isLoss } from "../../history/writes/key-state";
import { siteOf, type Write } from "../../history/writes/write";
import { hasMerged, type ValueSources, type Versions } from "./sources";

function buyerOf(write: Write): Json {
  const op = recordedOperation(write);
  return op?.f === "cas" ? op.to : null;
}

export function seatVersionsOf(writes: readonly Write[], sources: ValueSources): Versions {
  const { divergence, judge, saved, rule } = sources;
  const sales = writes.filter(({ op }) => saved.has(op));
  // The entries of a single log are never concurrent, so only the clock tells which were made apart.
  const sideOf = (write: Write) =>
    rule === "" ? divergence?.sideAt(siteOf(write), write.atMs) : divergence?.sideOf(write);
  const branches = (divergence?.sides ?? []).map((side) => ({
    ...side,
    writes: sales.filter((write) => sideOf(write) === side),
  }));
  const shared = sales.filter((write) => !sideOf(write) && !divergence?.isLater(write));
  const itemOf = (write: Write, state: ValueItem["state"]) => ({
    key: write.key,
    value: buyerOf(write),
    state,
  });
  const versions = branches.map(({ name, sites, writes: own }, side) => ({
    name,
    side,
    sites: [...sites],
    items: [...shared.map((write) => itemOf(write, "shared")), ...own.map((write) => itemOf(write, "added"))],
  }));
  if (divergence !== null && !hasMerged(divergence, branches)) return { versions, merged: null };
  const merged = sales.map((write) => {
    if (isLoss(judge.writeOutcomeOf(write.op))) return itemOf(write, "lost");
    const from = branches.findIndex((branch) => branch.writes.includes(write));
    return from < 0 ? itemOf(write, "shared") : { ...itemOf(write, "kept"), from };
  });
  return { versions, merged };
}
