import { routeAround } from "@/app/_shared/messages/routes";
import { Timers } from "@/app/_shared/messages/timers";
import type { MessageTraffic } from "@/app/_shared/messages/traffic";
import { Wires } from "@/app/_shared/messages/wires";
import { SiteIcon } from "@/app/_shared/site/site-mark";
import { markVariantOf, siteStateIn } from "@/app/_shared/site/site-state";
import type { PodSnapshot } from "@/lib/protocol/lab/snapshot";

/** The drawing of `/try`, around simulated sites. */
export function ActMessages({
  pod,
  traffic,
}: {
  readonly pod: PodSnapshot;
  readonly traffic: MessageTraffic;
}) {
  const sites = pod.sites.filter(({ id }) => pod.view.members.includes(id));
  const ids = sites.map(({ id }) => id);
  return (
    <div className="relative isolate grid gap-y-2 pb-32 has-data-[node=coordinator]:gap-y-9">
      <Timers pod={pod} sites={ids} traffic={traffic} />
      <div className="grid auto-cols-fr grid-flow-col gap-1 sm:gap-3.5">
        {sites.map((site) => (
          <p
            key={site.id}
            data-node={site.id}
            className="flex items-center justify-center gap-x-2 rounded-xl border border-outline bg-surface py-1.5 text-xs font-strong max-sm:flex-col sm:text-base"
          >
            <SiteIcon
              state={siteStateIn(site, pod.view)}
              variant={markVariantOf(pod.view)}
              className="size-6"
            />
            <span className="max-w-full truncate">{site.city}</span>
          </p>
        ))}
      </div>
      <Wires pod={pod} sites={ids} traffic={traffic} route={routeAround} />
    </div>
  );
}
