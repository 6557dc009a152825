import { useEffect, useState } from "react";
import { LogEntries } from "@/app/_shared/board/holding";
import { acrossGap } from "@/app/_shared/messages/routes";
import type { MessageTraffic } from "@/app/_shared/messages/traffic";
import { Wires } from "@/app/_shared/messages/wires";
import { encodeRunLink, sharedWriteCountsOf } from "@/app/_shared/player/run-link";
import { SiteIcon } from "@/app/_shared/site/site-mark";
import { markVariantOf, stateByRole } from "@/app/_shared/site/site-state";
import { WriteMark } from "@/app/_shared/site/write-mark";
import { cx } from "@/app/_shared/ui/cx";
import { shortValue } from "@/app/_shared/ui/format";
import { pageHref, presetDocsAt } from "@/app/_shared/ui/page-links";
import { capitalise } from "@/lib/protocol/format";
import { countIn } from "@/lib/protocol/lab/since";
import type { PodSiteSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { roleTerm } from "@/lib/protocol/primary-term";
import type { ComparisonFrame } from "@/lib/teaching/compare/frames";
import { type Architecture, type SituationId, scenarioOf } from "@/lib/teaching/compare/situations";

type Props = {
  readonly id: SituationId;
  readonly architecture: Architecture;
  readonly frame: ComparisonFrame | undefined;
  readonly traffic: MessageTraffic;
};

const definitions: Record<Architecture, string> = {
  "active-passive": "One primary accepts writes. A standby keeps a copy.",
  "active-active": "Both data centres accept writes.",
};

export function Half({ id, architecture, frame, traffic }: Props) {
  const { cluster } = scenarioOf(id, architecture);
  const pod = frame?.pod;
  const [sandboxHref, setSandboxHref] = useState<string>();
  useEffect(() => {
    if (pod === undefined) return;
    let isCurrent = true;
    const moment = {
      scenario: scenarioOf(id, architecture),
      atMs: pod.nowMs,
      seen: sharedWriteCountsOf(pod.figures),
    };
    void encodeRunLink(moment).then((link) => isCurrent && setSandboxHref(`${pageHref("solo")}#${link}`));
    return () => {
      isCurrent = false;
    };
  }, [id, architecture, pod]);
  return (
    <section
      aria-label={capitalise(architecture)}
      className="flex flex-col gap-1 md:gap-2 max-md:py-2 rounded-[1.25rem] border border-line bg-surface p-3 lg:px-5"
    >
      <div className="items-baseline justify-between xl:flex">
        <h2 className="text-lg leading-tight md:text-2xl font-strong tracking-[-0.03em]">
          {capitalise(architecture)}
        </h2>
        <p className="text-label text-muted max-md:sr-only">{definitions[architecture]}</p>
      </div>
      <div className="flex min-h-28 md:min-h-50 flex-col">
        {pod && <Diagram pod={pod} traffic={traffic} hasBalancer={"route" in cluster} />}
      </div>
      <p
        role="status"
        aria-live={traffic.speed > 0 ? "off" : "polite"}
        className="min-h-[3lh] grow text-note max-md:leading-tight md:text-words font-city tabular-nums lg:min-h-[2lh]"
      >
        {frame?.sentence ?? "Starting the simulation…"}
      </p>
      <p className="flex min-h-6 whitespace-nowrap justify-between gap-x-4 text-note leading-6 *:underline *:underline-offset-2">
        {frame && (
          <a href={presetDocsAt(cluster.preset)} className="truncate text-muted">
            Model: {frame.system}
          </a>
        )}
        {sandboxHref && <a href={sandboxHref}>Open in the sandbox</a>}
      </p>
    </section>
  );
}

const isUp = ({ presence }: PodSiteSnapshot) => presence === "running";
const lineClass = (isWorking: boolean) =>
  isWorking ? "stroke-text stroke-3" : "stroke-outline stroke-2 [stroke-dasharray:4_5]";

function Diagram({
  pod,
  traffic,
  hasBalancer,
}: Pick<Props, "traffic"> & { readonly pod: PodSnapshot; readonly hasBalancer: boolean }) {
  const pill = "rounded-full border-[1.5px] border-text px-3 py-0.5 whitespace-nowrap";
  return (
    <div className="relative isolate grid grow grid-cols-[37%_26%_37%] max-md:text-caption grid-rows-[auto_1fr_auto] justify-items-center text-label">
      {hasBalancer ? (
        <p className="col-span-3 flex items-center md:flex-col">
          <span className={pill}>Clients</span>
          <span className="h-[3px] w-2.5 md:h-2.5 md:w-[3px] bg-text" />
          <span className="rounded-lg bg-text px-5 py-1 text-canvas">Load balancer</span>
        </p>
      ) : (
        pod.sites.map(({ id, city }) => (
          <p key={id} className={`${pill} md:mt-5 even:col-start-3`}>
            {city}’s clients
          </p>
        ))
      )}
      <svg aria-hidden="true" className="col-span-3 h-2 md:h-5 min-h-full w-full">
        {pod.sites.map((site, i) => {
          const x = `${18.5 + 63 * i}%`;
          const isWorking = !hasBalancer || (isUp(site) && site.role === "primary");
          return (
            <line
              key={site.id}
              x1={hasBalancer ? `${44 + 12 * i}%` : x}
              x2={x}
              y2="100%"
              className={lineClass(isWorking)}
            />
          );
        })}
      </svg>
      {pod.sites.map((site) => (
        <Site key={site.id} site={site} pod={pod} />
      ))}
      <Wires pod={pod} sites={pod.sites.map(({ id }) => id)} traffic={traffic} routes={acrossGap} />
    </div>
  );
}

function Site({ site, pod }: { readonly site: PodSiteSnapshot; readonly pod: PodSnapshot }) {
  const { city, role, holding, load } = site;
  const { log, counts, key, value } = holding ?? {};
  const { mode } = pod.view.cluster;
  const parts = pod.since?.rows.find((row) => row.site === site.id)?.parts ?? [];
  const lost = key === "likes" ? countIn(parts, "only-here", "lost") : 0;
  const busyPct = Math.round((load?.utilization ?? 0) * 100);
  return (
    <div
      data-node={site.id}
      className={cx(
        "@container row-start-3 grid nth-of-type-2:col-start-3 md:min-h-26 w-full content-center md:gap-2 rounded-2xl p-2 leading-tight lg:px-3.5",
        isUp(site) ? "bg-sunken" : "bg-canvas text-muted",
      )}
    >
      <div className="flex flex-wrap items-center gap-x-2">
        <SiteIcon state={isUp(site) ? stateByRole[role] : "dead"} variant={markVariantOf(pod.view)} />
        <p className="grow text-note text-muted">
          <b className="block md:text-lg leading-tight font-strong text-text">{city}</b>
          {!isUp(site) ? "down" : role === "primary" ? roleTerm(role, mode) : "standby"}
        </p>
        <p className="text-note text-muted @max-[11rem]:w-full @[11rem]:grid @[11rem]:text-right">
          <b
            className={cx(
              "text-xl md:text-section leading-none font-strong tabular-nums",
              isUp(site) && "text-text",
            )}
          >
            {shortValue(value ?? 0)}
          </b>{" "}
          {key}
        </p>
      </div>
      {key === "likes" && !load && (
        <div
          className={cx(
            "text-[clamp(0.7rem,5.8cqw,0.875rem)] tabular-nums max-md:hidden",
            !isUp(site) && "[--replica-ink:var(--text)] [--replica:var(--line)]",
          )}
        >
          {log && (
            <div
              role="img"
              aria-label={`Has stored writes 1 to ${log.end.lsn}`}
              className="@max-[11rem]:*:grid-cols-4 @max-[11rem]:*:*:nth-[-n+3]:hidden"
            >
              <LogEntries log={log} epoch={pod.view.epoch} longest={log.end.lsn} />
            </div>
          )}
          {counts && (
            <p className="grid gap-[0.2em] @[11rem]:grid-cols-2">
              {pod.sites.map((origin, i) => (
                <WriteMark key={origin.id} fate="kept">
                  {counts[i]} via {origin.city}
                </WriteMark>
              ))}
            </p>
          )}
        </div>
      )}
      {lost > 0 && (
        <WriteMark fate="lost" count={lost}>
          {lost} lost
        </WriteMark>
      )}
      {load && (
        <p className="text-note tabular-nums">
          {busyPct}% busy
          <span className="block h-2 rounded-full bg-line">
            <span className="block h-full rounded-full bg-text" style={{ width: `${busyPct}%` }} />
          </span>
        </p>
      )}
    </div>
  );
}
