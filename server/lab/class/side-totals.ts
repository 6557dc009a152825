import type { SiteId } from "../../../lib/protocol/ids";
import { votesKey } from "../../../lib/protocol/lab/holding";
import type { PrivateSeatState } from "../../../lib/protocol/lab/seat";
import { taskOf } from "../../../lib/teaching/lesson/submissions";
import type { Pod } from "../../pod/pod";
import { actIn } from "../pod-act";
import { type LabState, placeOf, podOf, type SeatState } from "../state";

/** During a partition, tells a seat without its own copy of the votes what each side's most advanced site holds. */
export function sideTotalsIn(
  lab: LabState,
  pod: Pod,
): (seat: SeatState) => Pick<PrivateSeatState, "sideTotals"> {
  const act = actIn(lab, podOf(lab, pod.id));
  const sides = pod.trackers().partitions.now()?.sides;
  if (sides === undefined || (act && taskOf(act).key !== votesKey)) return () => ({});

  /** Null if the site does not store the votes. */
  function totalAt(site: SiteId): number | null {
    const { key, value } = pod.holdings.of(site) ?? {};
    return key === votesKey && typeof value === "number" ? value : null;
  }

  const reporting = pod.awake().flatMap((site) => {
    const holding = pod.holdings.of(site);
    if (holding === undefined) return [];
    return { site, progress: holding.writes ?? holding.log?.end.lsn ?? 0, total: totalAt(site) ?? 0 };
  });
  reporting.sort((a, b) => b.progress - a.progress || b.total - a.total);
  const sideTotals = sides
    .flatMap(({ sites }) => reporting.find(({ site }) => sites.includes(site)) ?? [])
    .map(({ site, total }) => ({ site, total }));
  return (seat) => (placeOf(lab, seat).part === "site" && totalAt(seat.site) !== null ? {} : { sideTotals });
}
