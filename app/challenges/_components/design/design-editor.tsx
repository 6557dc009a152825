import { ClusterForm, useClusterMenus } from "@/app/_shared/cluster-editor/cluster-form";
import { capacityDisclaimer } from "@/app/_shared/cluster-settings/capacity-sentences";
import { Choice } from "@/app/_shared/ui/choice";
import type { Brief } from "@/lib/challenge/design/schema";
import { everySiteWrites } from "@/lib/protocol/deciders";
import type { SiteId } from "@/lib/protocol/ids";
import { primaryTerm } from "@/lib/protocol/primary-term";
import { cityName } from "@/lib/scenario/cities";
import { headline, stageColumn, subheading, textButton } from "../play/board";
import { openDraft, withSites } from "./draft";
import type { DesignState } from "./use-design";

type Props = { readonly brief: Brief; readonly state: DesignState };

export function DesignEditor({ brief, state }: Props) {
  const { draft, edit, error, earlierPass } = state;
  const menus = useClusterMenus(draft);
  return (
    <section aria-label="Your design" className={`${stageColumn} px-5 py-5 lg:px-10`}>
      <SitePicker brief={brief} state={state} />
      {error !== null && (
        <p
          role="alert"
          className="mt-3 rounded-2xl border-2 border-text bg-surface px-4 py-2.5 text-base font-strong"
        >
          {error}
        </p>
      )}
      {draft.sites.length > 0 && (
        <div className="mt-6 max-w-4xl text-[1.25rem] leading-normal tracking-[-0.02em] text-muted lg:text-lead">
          <ClusterForm
            {...menus}
            isCapacityFixed
            choose={(cluster) => edit({ ...draft, cluster })}
            renderHeading={(button) => <h2 className={`${headline} mb-3 text-text`}>{button}</h2>}
          />
        </div>
      )}
      <div className="flex flex-wrap gap-x-5">
        <button type="button" className={textButton} onClick={() => edit(openDraft(brief))}>
          Reset to the starting design
        </button>
        {earlierPass !== undefined && (
          <button type="button" className={textButton} onClick={() => edit(openDraft(brief, earlierPass))}>
            Restore my passing design
          </button>
        )}
      </div>
    </section>
  );
}

function SitePicker({ brief, state: { draft, edit } }: Props) {
  const { cluster, sites } = draft;
  const chosen = sites.map(({ id }) => id);
  const [first] = chosen;
  const without = (site: SiteId) => chosen.filter((id) => id !== site);
  const choose = (ids: readonly SiteId[]) => edit(withSites(cluster, ids));
  return (
    <fieldset className="min-w-0">
      <legend>
        <h2 className={subheading}>Choose up to {brief.maxSites} sites</h2>
      </legend>
      <p className="text-note text-muted">
        Each handles {brief.capacity.opsPerSec} requests a second. {capacityDisclaimer}
      </p>
      <div className="my-3 grid max-w-4xl grid-cols-2 gap-1.5 sm:grid-cols-4">
        {brief.cities.map((site) => (
          <label
            key={site}
            className="flex min-h-11 items-center gap-2 rounded-2xl border border-outline bg-surface px-3 text-base font-strong hover:bg-sunken has-checked:border-text has-checked:inset-ring has-checked:inset-ring-text"
          >
            <input
              type="checkbox"
              className="size-4.5 shrink-0 accent-[var(--text)]"
              checked={chosen.includes(site)}
              onChange={({ target }) => choose(target.checked ? [...chosen, site] : without(site))}
            />
            {cityName(site)}
          </label>
        ))}
      </div>
      {first !== undefined && !everySiteWrites(cluster.mode) && (
        <Choice
          label={`Initial ${primaryTerm(cluster.mode)}`}
          options={brief.cities
            .filter((site) => chosen.includes(site))
            .map((value) => ({ value, text: cityName(value) }))}
          value={first}
          onChange={(site) => choose([site, ...without(site)])}
        />
      )}
    </fieldset>
  );
}
