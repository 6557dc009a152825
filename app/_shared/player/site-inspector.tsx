import { cityName } from "@/lib/cluster/presets/cities";
import type { SiteDetails } from "@/lib/cluster/runtime/site-details";
import { formatCount } from "@/lib/protocol/format";
import type { SessionId } from "@/lib/protocol/ids";
import type { PodSiteSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { VersionsKept } from "../results/versions-kept";
import { describeSiteLoad } from "../site/site-load";
import { describeSiteStatus } from "../site/site-state";
import { shortValue } from "../ui/format";
import { LoadButton } from "./load-dialog";
import type { SoloClient } from "./solo-client";

const userSession = "you" as SessionId;

/** A site as its student would see it: its role, its data and a vote button. */
export function SiteInspector({
  client,
  site,
  inside,
  pod,
  onClose,
}: {
  readonly client: SoloClient;
  readonly pod: PodSnapshot;
  readonly site: PodSiteSnapshot;
  readonly inside: SiteDetails | null;
  readonly onClose: () => void;
}) {
  const keys = inside?.values ?? [];
  // The key on the board may hold text, which cannot be incremented.
  const counter =
    site.holding && (site.holding.value === null || typeof site.holding.value === "number")
      ? site.holding.key
      : "votes";
  const rules = inside?.merged ?? [];
  return (
    <aside
      aria-label={`Inside ${site.city}`}
      className="fixed inset-y-4 right-4 z-20 lg:absolute flex w-88 max-w-[calc(100%-2rem)] flex-col gap-4 overflow-y-auto rounded-3xl border border-line bg-surface p-5 shadow-[0_18px_44px_rgb(20_24_31/0.2)]"
    >
      <div className="flex items-baseline justify-between gap-3">
        <h2 className="font-strong text-title">{site.city}</h2>
        <button type="button" className="font-city" onClick={onClose}>
          Close
        </button>
      </div>
      <p className="text-muted">
        {describeSiteStatus(site, pod)}
        {inside !== null &&
          `, ${inside.lagOps === null || inside.lagOps === 0 ? "up to date" : `${formatCount(inside.lagOps, "write")} behind`}`}
      </p>
      {site.load !== undefined && <p>{describeSiteLoad(site.load)}</p>}
      {pod.view.cluster.capacity === undefined && <LoadButton client={client} />}
      {site.cannotWrite !== null && <p>{site.cannotWrite}</p>}
      {keys.length === 0 ? (
        inside !== null && <p className="text-muted">No data yet.</p>
      ) : (
        <dl className="border-t border-line">
          {keys.map(({ key, value }) => (
            <div key={key} className="flex justify-between gap-4 border-b border-line py-2">
              <dt className="text-muted">{key}</dt>
              <dd className="font-strong">{shortValue(value, 40)}</dd>
            </div>
          ))}
        </dl>
      )}
      <VersionsKept versions={inside?.versions ?? null} nameOf={cityName} />
      {rules.length > 0 && (
        <section>
          <h3 className="font-strong">“{keys[0]?.key}” under each merge rule</h3>
          <dl>
            {rules.map(({ rule, value }) => (
              <div key={rule} className="flex justify-between gap-4 py-1">
                <dt className="text-muted">{rule}</dt>
                <dd className="font-city">{shortValue(value, 30)}</dd>
              </div>
            ))}
          </dl>
        </section>
      )}
      <button
        type="button"
        className="mt-auto min-h-16 rounded-2xl bg-text text-says font-strong text-canvas"
        onClick={() =>
          client.do({
            do: "perform",
            verbs: [
              {
                do: "op",
                session: userSession,
                site: site.id,
                op: { f: "increment", key: counter, by: 1 },
              },
            ],
          })
        }
      >
        Vote here
      </button>
    </aside>
  );
}
