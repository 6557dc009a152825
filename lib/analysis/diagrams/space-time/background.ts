/** The diagram's background: roles and partitions over time. */

import type { Side } from "../../../cluster/faults/sides";
import { nameSides } from "../../../cluster/faults/sides";
import type { City } from "../../../cluster/presets/cities";
import type { Role } from "../../../protocol/view";
import { sidesIn } from "../../history/cluster/conditions";
import type { ClusterHistory } from "../../history/cluster/history";
import type { Interval } from "../../history/interval";
import { intervalsOf } from "../../history/interval";

/** A period in which a site had one role in one epoch. */
export type RoleSpan = Interval & {
  readonly node: string;
  readonly role: Role | "dead";
  readonly epoch: number;
};

/** A period in which the network was partitioned into the same sides. */
export type PartitionSpan = Interval & { readonly sides: readonly Side[] };

export function roleSpansOf(history: ClusterHistory): readonly RoleSpan[] {
  const spans = history.sites.flatMap((node) =>
    intervalsOf(
      history
        .momentsOf(node)
        .flatMap(({ atMs, role, epoch, condition }) =>
          role === null && !condition.crashed.has(node)
            ? []
            : { atMs, node, role: role ?? ("dead" as const), epoch: role ? epoch : 0 },
        ),
    ),
  );
  return spans.sort((a, b) => a.fromMs - b.fromMs);
}

export function partitionSpansOf(history: ClusterHistory, cities: readonly City[]): readonly PartitionSpan[] {
  const steps = history
    .conditions()
    .map((now) => ({ atMs: now.atMs, sides: nameSides(sidesIn(now), cities, now.injected.left) }));
  return intervalsOf(steps).filter(({ sides }) => sides.length > 0);
}
