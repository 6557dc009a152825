import { countRequests, listMeasuredSides } from "@/lib/analysis/watch/experiments/sides-text";
import { capitalise } from "@/lib/protocol/format";
import type { ExperimentRecord } from "@/lib/protocol/lab/experiment";
import { notMeasured, type SideService } from "@/lib/protocol/lab/result/parts";
import { sideTintOf } from "../mechanisms/parts";
import { type Fate, WriteMark } from "../site/write-mark";

type Row = Omit<SideService, "blockedMs"> & { readonly name: string };

function describeRole({ role, hasMajority }: Row): string | null {
  const [primary, replicas] = hasMajority === null ? ["primary", "replicas"] : ["leader", "followers"];
  const roles = {
    primary: `had the ${primary}`,
    replicas: `had only ${replicas}`,
    promoted: `got the new ${primary}`,
    deposed: `had the old ${primary}`,
  };
  return role && roles[role];
}

const maxRows = 4;

/** Of many sides, the smaller ones share a row. */
function listRows(experiment: ExperimentRecord): readonly Row[] {
  const { saved, failed } = experiment.result.writes;
  const sides = listMeasuredSides(experiment);
  if (sides.every((side) => countRequests(side) === 0))
    return saved === notMeasured || failed === notMeasured
      ? []
      : [{ name: "The class", role: null, hasMajority: null, saved, failed, savedLate: 0, lost: 0 }];
  if (sides.length <= maxRows) return sides;
  const named = sides.toSorted((a, b) => countRequests(b) - countRequests(a)).slice(0, maxRows - 1);
  const others = sides.filter((side) => !named.includes(side));
  const sum = (field: "saved" | "savedLate" | "failed" | "lost") =>
    others.reduce((total, side) => total + side[field], 0);
  const counts = {
    saved: sum("saved"),
    savedLate: sum("savedLate"),
    failed: sum("failed"),
    lost: sum("lost"),
  };
  return [
    ...sides.filter((side) => named.includes(side)),
    { name: `${others.length} others`, role: null, hasMajority: null, ...counts },
  ];
}

/** What each side's clients were told while a fault lasted. Sized in em. */
export function ServiceBars({ experiment }: { readonly experiment: ExperimentRecord }) {
  const rows = listRows(experiment);
  const scale = Math.max(0, ...rows.map(countRequests));
  if (scale === 0) return null;
  return (
    <div className="@container print-exact">
      <div className="grid gap-x-[2em] gap-y-[0.3em] leading-[1.15] @[26em]:grid-cols-[auto_1fr]">
        <p className="px-[0.7em] text-muted @[26em]:col-start-2 @[26em]:px-0">
          {capitalise(experiment.unit)}s during the {experiment.result.partition ? "partition" : "fault"}{" "}
        </p>
        {rows.map((row, index) => (
          <div
            key={row.name}
            data-side={row.name}
            className={`col-span-full grid min-h-[4em] grid-cols-subgrid items-center gap-y-[0.3em] rounded-[0.7em] px-[0.7em] py-[0.5em] ${sideTintOf(index)}`}
          >
            <p>
              <b className="block text-[1.15em] font-strong">{row.name} </b>
              {describeRole(row)}{" "}
            </p>
            <div
              style={{ width: `${(100 * countRequests(row)) / scale}%` }}
              className="flex min-w-min gap-[0.15em] @max-[36em]:flex-wrap"
            >
              <Blocks row={row} side={index} />
              {countRequests(row) === 0 && (
                <span className="whitespace-nowrap text-muted">no {experiment.unit}s </span>
              )}
            </div>
          </div>
        ))}
      </div>
    </div>
  );
}

function Blocks({ row, side }: { readonly row: Row; readonly side: number }) {
  const { saved, lost, failed, savedLate } = row;
  const blocks: readonly [Fate, number, string][] = [
    ["kept", saved - lost, "saved"],
    ["lost", lost, "saved, then lost"],
    ["pending", failed, "refused or timed out"],
    ["before", savedLate, "saved after the heal"],
  ];
  return blocks.map(
    ([fate, count, label]) =>
      count > 0 && (
        <WriteMark key={fate} fate={fate} side={side} count={count} style={{ flex: `${count} 1 0` }}>
          <span className="px-[0.3em]">
            {count} {label}{" "}
          </span>
        </WriteMark>
      ),
  );
}
