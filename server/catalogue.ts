import { defaultPreset, presets } from "../lib/cluster/presets/all";
import { type City, cities } from "../lib/cluster/presets/cities";
import { resolveCluster } from "../lib/cluster/presets/cluster";
import { membershipProblem } from "../lib/cluster/presets/combinations";
import type { Problem } from "../lib/cluster/presets/problem";
import { must } from "../lib/kernel/assert";
import { err, ok, type Result } from "../lib/kernel/result";
import type { Cluster, ClusterPatch } from "../lib/protocol/cluster";
import type { SiteId } from "../lib/protocol/ids";
import { limits } from "../lib/protocol/limits";
import { findBundledScenario } from "../lib/simulator/scenario/bundled/all";
import { planOf } from "../lib/simulator/scenario/plan";
import { geographicMs } from "../lib/simulator/sim/geography";
import { withoutDeadlines } from "../lib/teaching/lesson/by-hand";
import { spreadOut } from "../lib/teaching/lesson/distance";
import { orderForRoles } from "../lib/teaching/lesson/formation";
import { lessonOf } from "../lib/teaching/lesson/read";
import type { Lesson } from "../lib/teaching/lesson/schema";

const byId = new Map(cities.map((city) => [city.id, city]));

/** The city that a live site is named after. */
export function cityById(site: SiteId): City {
  return must(byId.get(site), `no city ${site}`);
}

/** Geographic one-way latency between two cities, in ms, by which clients choose the nearest site. */
export function delayMs(from: SiteId, to: SiteId): number {
  return from === to ? 0 : geographicMs(cityById(from), cityById(to));
}

/** A visitor's lab, for `/try`, has room for its four tabs and a few phones. Visitors never delete theirs. */
export const tryLimits = { seats: 8, ttlMinutes: 120 } as const;

/** What a new lab runs, and the sites of its pods. */
export type NewLabPlan = {
  readonly kind?: "try" | undefined;
  readonly cluster: Cluster;
  readonly sites: readonly SiteId[];
  /** Null for a lab without a lesson. */
  readonly lesson: Lesson | null;
  readonly oneCluster?: boolean;
};
/** Options for creating a lab. A scenario supplies both the sites and the cluster. */
type NewLabRequest = {
  readonly kind?: "try" | undefined;
  readonly preset?: string | undefined;
  readonly scenario?: string | undefined;
  readonly sites?: number | undefined;
  /** A bundled lesson's name, or a complete custom lesson. */
  readonly lesson?: unknown;
  readonly deadlines?: boolean;
  readonly oneCluster?: boolean | undefined;
};
/** Looks up a bundled lesson by name. */
export type LessonLookup = (name: string) => Lesson | null;

/** Resolves a creation request, or says which option is invalid. A preset overrides a scenario's cluster. */
export function planLab(
  request: NewLabRequest,
  lessonNamed: LessonLookup = () => null,
): Result<NewLabPlan, string> {
  const { kind, preset, scenario, sites: count, lesson, deadlines = true } = request;
  const oneCluster = kind === "try" || request.oneCluster;
  if (oneCluster && (lesson ?? scenario ?? count) !== undefined)
    return err(`$.${kind ? "kind" : "oneCluster"}: expected no lesson, scenario or sites with it`);
  if (lesson !== undefined) return planLessonLab(lesson, lessonNamed, deadlines);
  const base = scenario === undefined ? fromPreset(preset ?? defaultPreset) : fromScenario(scenario);
  const named = preset === undefined ? base : fromPreset(preset);
  if (!base.ok) return base;
  if (!named.ok) return named;
  const maxSites = kind === "try" ? tryLimits.seats : limits.sitesPerPod;
  if (oneCluster)
    return ok({ ...named.value, kind, oneCluster, sites: cities.slice(0, maxSites).map(({ id }) => id) });
  const { sites } = base.value;
  const others = cities.map(({ id }) => id).filter((id) => !sites.includes(id));
  const wanted = [...sites, ...others].slice(0, count ?? sites.length);
  // A scenario keeps its own cities and their order.
  const chosen =
    scenario === undefined
      ? orderForRoles(wanted.map(cityById), named.value.cluster).map(({ id }) => id)
      : wanted;
  const unfit = membershipProblem(named.value.cluster, chosen);
  return unfit === null ? ok({ ...named.value, sites: chosen }) : err(formatProblem(unfit));
}

/**
 * Plans a lab with a lesson. Each act forms its own cluster from the students present; cities are assigned far apart.
 */
function planLessonLab(
  wanted: unknown,
  lessonNamed: LessonLookup,
  hasDeadlines: boolean,
): Result<NewLabPlan, string> {
  const lesson = typeof wanted === "string" ? namedLesson(wanted, lessonNamed) : parseCustomLesson(wanted);
  if (!lesson.ok) return lesson;
  const plain = fromPreset(defaultPreset);
  if (!plain.ok) return plain;
  const sites = spreadOut(cities, limits.sitesPerPod).map(({ id }) => id);
  return ok({ ...plain.value, lesson: hasDeadlines ? lesson.value : withoutDeadlines(lesson.value), sites });
}

function namedLesson(name: string, lessonNamed: LessonLookup): Result<Lesson, string> {
  const lesson = lessonNamed(name);
  return lesson === null ? err(`$.lesson: expected the name of a bundled lesson, not ${name}`) : ok(lesson);
}

function parseCustomLesson(value: unknown): Result<Lesson, string> {
  const lesson = lessonOf(value);
  return lesson.ok ? lesson : err(`$.lesson${formatProblem(lesson.error).slice(1)}`);
}

function fromPreset(name: string): Result<NewLabPlan, string> {
  const cluster = resolveCluster({ preset: name });
  if (!cluster.ok) return err(formatProblem(cluster.error));
  const count = presets.find((each) => each.name === name)?.sites ?? 3;
  return ok({ cluster: cluster.value, sites: cities.slice(0, count).map(({ id }) => id), lesson: null });
}

function fromScenario(name: string): Result<NewLabPlan, string> {
  const found = findBundledScenario(name);
  if (found === undefined) return err(`$.scenario: expected the name of a bundled scenario, not ${name}`);
  const plan = planOf(found.scenario);
  if (!plan.ok) return err(formatProblem(plan.error));
  const { cluster, sites } = plan.value;
  return ok({ cluster, sites: sites.map(({ id }) => id), lesson: null });
}

/** Applies a live configuration change, or says which setting is invalid and why. */
export function applyClusterPatch(
  patch: ClusterPatch,
  before: Cluster,
  sites: readonly SiteId[],
): Result<Cluster, string> {
  const cluster = resolveCluster(patch, before);
  if (!cluster.ok) return err(formatProblem(cluster.error));
  const unfit = membershipProblem(cluster.value, sites);
  return unfit === null ? cluster : err(formatProblem(unfit));
}

/** Formats a validation problem as `path: expected`. */
export function formatProblem({ path, expected }: Problem): string {
  return `${path}: ${expected}`;
}
