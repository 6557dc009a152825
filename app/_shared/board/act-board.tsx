import { formatCount } from "@/lib/protocol/format";
import type { CitySnapshot } from "@/lib/protocol/lab/city";
import type { Holding } from "@/lib/protocol/lab/holding";
import { votesKey } from "@/lib/protocol/lab/holding";
import type { ActTask } from "@/lib/protocol/lab/lesson";
import type { PodSiteSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { roleTerm } from "@/lib/protocol/primary-term";
import { clientsIn } from "../lab/attendance";
import { liveSubjectOf } from "../site/live-subject";
import { namesOf } from "../site/names";
import { absenceOf } from "../site/presence";
import { SiteIcon } from "../site/site-mark";
import { markVariantOf, siteStateIn } from "../site/site-state";
import { cx } from "../ui/cx";
import { heldFigures, LogEntries } from "./holding";
import { boardSectionsOf, isAway } from "./rows";

type Props = {
  readonly pod: PodSnapshot;
  readonly task: ActTask["do"] | undefined;
  /** The class, whose clients are counted on their sides. Without it, the sides have no column. */
  readonly cities?: readonly CitySnapshot[] | undefined;
};

const maxRows = 7;

/**
 * The board with one line for each server. Everybody else is a count on the side that serves them. In a narrow container
 * named `reader`, the data gets a line of its own.
 */
export function ActBoard({ pod, task, cities }: Props) {
  const sections = boardSectionsOf(pod, [], maxRows);
  return (
    <section data-board aria-label="What each site holds" className="grid gap-[0.35em] leading-[1.1]">
      {sections.map(({ name, tint, rows }) => (
        <div
          key={name}
          className={`flex items-center gap-[0.8em] rounded-[0.7em] px-[0.8em] py-[0.5em] @max-2xl/reader:block ${tint}`}
        >
          <div
            className={cx(
              "grid min-w-0 flex-1",
              pod.sites.length > 3 ? "gap-[0.45em]" : "gap-[1.2em] py-[0.6em]",
            )}
          >
            {rows.map(({ sites: [site, ...equal], role }) => (
              <div
                key={site.id}
                data-site={site.id}
                className={cx(
                  "grid grid-cols-[1.6em_6.8em_minmax(0,1fr)_7.4em] items-center gap-[0.5em] @max-2xl/reader:grid-cols-[1.6em_1fr_auto] @max-2xl/reader:gap-y-0.5",
                  isAway(site) && "text-muted grayscale",
                )}
              >
                <SiteIcon
                  state={isAway(site) ? "dead" : siteStateIn(site, pod.view)}
                  variant={markVariantOf(pod.view)}
                  className="size-[1.6em]"
                />
                <b className="truncate font-strong">
                  {equal.length > 0 ? `${equal.length + 1} sites` : site.city}
                </b>
                <div className="@max-2xl/reader:order-last @max-2xl/reader:col-span-full">
                  <Held pod={pod} task={task} site={site} />
                </div>
                <span>
                  {absenceOf(site) ??
                    (pod.view.cluster.mode === "consensus"
                      ? role
                      : roleTerm(site.role, pod.view.cluster.mode))}
                </span>
              </div>
            ))}
          </div>
          {cities && (
            <div className="grid w-[7em] shrink-0 self-stretch @max-2xl/reader:w-auto">
              {!rows.some((row) => row.sites.some(isAway)) && (
                <Clients cities={cities} pod={pod} name={name} />
              )}
            </div>
          )}
        </div>
      ))}
    </section>
  );
}

/** A log's positions include background traffic, so only the class's own data is given as a number. */
function Held({ pod, task, site: { id, holding, role } }: Props & { readonly site: PodSiteSnapshot }) {
  const all = pod.sites.flatMap((site) => site.holding ?? []);
  // Rows are not lined up: at this rate of writes, a stalled log would seem to shrink.
  if (holding?.log?.committed !== undefined && !pod.live?.values)
    return <LogEntries log={holding.log} epoch={pod.view.epoch} longest={holding.log.end.lsn} />;
  if (holding === undefined) return null;
  if (pod.view.cluster.standby === "cold" && role === "replica") return "backups only";
  if (task === "edit") return typeof holding.value === "string" && holding.value;
  if (task !== "vote" && task !== "write") {
    const value = pod.live?.values
      ? liveSubjectOf(pod, namesOf(pod))?.byCity?.get(id)
      : heldFigures(holding, undefined, namesOf(pod))[0]?.text;
    return (
      value && (
        <>
          {holding.key} <b className="font-strong text-[1.4em]">{value}</b>
        </>
      )
    );
  }
  // A site that lacks the task's key reports another one.
  const countOf = ({ key, value }: Holding) =>
    typeof value === "number" && (task === "write" || key.startsWith(votesKey)) ? value : 0;
  const share = countOf(holding) / Math.max(1, ...all.map(countOf));
  return (
    <span className="flex items-center gap-[0.4em] font-strong whitespace-nowrap tabular-nums">
      <i
        aria-hidden="true"
        style={{ width: `calc((100% - 5.5em) * ${share})` }}
        className="h-[1.6em] rounded-[0.3em] bg-replica"
      />
      {formatCount(countOf(holding), task === "vote" ? "vote" : "line")}
    </span>
  );
}

function Clients({ cities = [], pod, name }: Omit<Props, "task"> & { readonly name: string | null }) {
  const side = pod.sides.find((each) => each.name === name);
  if (side === undefined && pod.sides.length > 0) return null;
  const count = cities
    .filter(({ site }) => side?.cities.includes(site) ?? true)
    .reduce((sum, city) => sum + clientsIn(city), 0);
  return (
    <p className="grid content-center gap-[0.2em] border-s-[0.08em] border-outline ps-[0.6em] empty:hidden @max-2xl/reader:mt-2 @max-2xl/reader:flex @max-2xl/reader:gap-2 @max-2xl/reader:border-0 @max-2xl/reader:ps-0">
      {side && side.cities.filter((id) => pod.view.members.includes(id)).length > 1 && (
        <b className="font-strong">{name}</b>
      )}
      {count > 0 && <span>{formatCount(count, "client")}</span>}
      {side?.why && <b className="font-strong text-diverged dark:text-text">cannot write</b>}
    </p>
  );
}
