import type { MapLink } from "@/app/_shared/map/types";
import type { PodSnapshot } from "@/lib/protocol/lab/snapshot";

/** Marks the links on which a site reports that it has sent data in the last second. */
export function withTraffic(links: readonly MapLink[], pod: PodSnapshot): readonly MapLink[] {
  // The last report of a site that has fallen silent is out of date.
  const alive = new Set(
    pod.sites.flatMap(({ id, status, isUnreachable }) => (status === "alive" && !isUnreachable ? id : [])),
  );
  const busy = new Set(
    pod.links.flatMap(({ from, to, status, rate }) =>
      status === "up" && rate.data && alive.has(from) && alive.has(to) ? `${from} ${to}` : [],
    ),
  );
  return links.map((link) => {
    const { from, to } = link;
    // A replica sends the primary its clients' requests, which is not replication.
    const ends = pod.view.primary === null ? [from, to] : [to];
    return { ...link, senders: ends.filter((end) => busy.has(`${end} ${end === to ? from : to}`)) };
  });
}
