import { cityName } from "../../../cluster/presets/cities";
import { resolveCluster } from "../../../cluster/presets/cluster";
import { membershipProblem } from "../../../cluster/presets/combinations";
import { problemOf, reasonOf } from "../../../cluster/presets/problem";
import { err, ok, type Result } from "../../../kernel/result";
import { runningBalancers } from "../../../protocol/balancers";
import { isCodeRule } from "../../../protocol/cluster";
import { restoreSettings } from "../../../protocol/restore/settings";
import { type Brief, type Design, designSchema } from "./schema";

/** Checks that an untrusted design is allowed by the brief and can run. Errors are user-facing messages. */
export function readDesign(brief: Brief, value: unknown): Result<Design, string> {
  const parsed = designSchema.safeParse(restoreSettings(value));
  if (!parsed.success) {
    const { path, expected } = problemOf(parsed.error);
    return err(`This design is not valid. ${path}: ${expected}.`);
  }
  const error =
    sitesError(brief, parsed.data) ?? layoutError(brief, parsed.data) ?? settingsError(parsed.data);
  return error === null ? ok(parsed.data) : err(error);
}

function sitesError({ cities, maxSites }: Brief, { sites }: Design): string | null {
  const unknown = sites.find((site) => !cities.includes(site));
  if (unknown !== undefined) return `This brief does not offer a site in ${cityName(unknown)}.`;
  if (new Set(sites).size < sites.length) return "Each city can have only one site.";
  if (sites.length > maxSites)
    return `The budget covers ${maxSites} sites, and this design has ${sites.length}.`;
  return sites.length === 0 ? "Choose at least one site." : null;
}

function layoutError({ shoppers }: Brief, { layout }: Design): string | null {
  return layout === "key-per-item" && shoppers.length === 0 ? "Only a cart can have a key per item." : null;
}

/** The machines that a design needs: its sites and its load balancers. */
export function serversOf({ sites, cluster: patch }: Design): number {
  const cluster = resolveCluster(patch);
  return sites.length + ((cluster.ok && runningBalancers(cluster.value)) || 0);
}

function settingsError({ sites, cluster: patch }: Design): string | null {
  const cluster = resolveCluster(patch);
  if (!cluster.ok) return `These settings cannot run: ${reasonOf(cluster.error.expected)}.`;
  if (cluster.value.app.rules.some(isCodeRule)) return "A design cannot include a merge function.";
  const problem = membershipProblem(cluster.value, sites);
  return problem === null
    ? null
    : `These settings do not fit the chosen sites: ${reasonOf(problem.expected)}.`;
}
