/** The lanes that timelines share, and the step from lanes to a picture. */

import { everySiteWrites } from "../../protocol/deciders";
import { capitalise, formatDuration } from "../../protocol/format";
import type { MechanismOf } from "../../protocol/lab/mechanism";
import type { Role } from "../../protocol/view";
import { minDowntimeMs } from "../act/findings";
import type { Period } from "../act/load";
import { siteOf } from "../outcomes";
import type { Story } from "./story";

export type Timeline = MechanismOf<"timeline">;
type Span = Timeline["lanes"][number]["spans"][number];

/** A lane's state from `atMs` until its next step. A step without a look leaves the lane empty. */
export type Step = readonly [atMs: number, look?: Span["look"], label?: string];
export type Lane = { readonly name: string; readonly site?: string; readonly steps: readonly Step[] };

type Sketch = Period & {
  /** The context shown on each side of the period, as a share of its length. */
  readonly margin?: number;
  readonly lanes: readonly Lane[];
  readonly marks: Timeline["marks"];
  readonly caption: string;
};

/** A state that lasts for less than this share of the picture is not named, unless it is the picture's subject. */
const fleetingShare = 0.05;

export function timeline({ promotions, endMs }: Story, sketch: Sketch): Timeline | null {
  const { lanes, marks, caption, margin = 0.32 } = sketch;
  const marginMs = margin * (sketch.toMs - sketch.fromMs);
  if (marginMs <= 0) return null;
  const fromMs = Math.max(sketch.fromMs - marginMs, Math.min(sketch.fromMs, promotions[0]?.atMs ?? 0));
  const toMs = Math.min(sketch.toMs + marginMs, Math.max(sketch.toMs, endMs));
  return {
    kind: "timeline",
    fromMs,
    atMs: toMs,
    lanes: lanes.map(({ steps, ...lane }) => ({ ...lane, spans: spansOf(steps, { fromMs, toMs }) })),
    marks: marks
      .filter(({ atMs }) => atMs >= fromMs && atMs <= toMs)
      .map(({ atMs, label }) => ({ atMs, label }))
      .sort((a, b) => a.atMs - b.atMs),
    caption,
  };
}

function spansOf(steps: readonly Step[], shown: Period): Span[] {
  const spans: Span[] = [];
  steps.forEach(([atMs, look, label = ""], i) => {
    const last = spans.at(-1);
    // Two devices' clocks can put neighbouring steps slightly out of order.
    const fromMs = Math.max(atMs, last?.toMs ?? shown.fromMs);
    const toMs = Math.min(steps[i + 1]?.[0] ?? shown.toMs, shown.toMs);
    if (look === undefined || toMs <= fromMs) return;
    if (last?.toMs === fromMs && last.look === look && last.label === label) last.toMs = toMs;
    else spans.push({ fromMs, toMs, look, label });
  });
  const leastMs = fleetingShare * (shown.toMs - shown.fromMs);
  return spans.map((span) =>
    span.look === "wait" || span.look === "lost" || span.toMs - span.fromMs >= leastMs
      ? span
      : { ...span, label: "" },
  );
}

export function cityLane({ nameOf }: Story, site: string, steps: readonly Step[]): Lane {
  return { name: nameOf(site), site, steps };
}

const stoppedBy: Readonly<Record<string, string>> = { crash: "down", pause: "paused", isolate: "offline" };
const repairs = new Set(["restart", "resume", "reconnect"]);

/** A site's roles, interrupted by its failures. */
export function siteLane(story: Story, site: string): Lane {
  const steps: Step[] = [];
  let role: Role | undefined;
  let stopped: string | undefined;
  for (const event of story.events) {
    if (event.kind === "role" && event.site === site) role = event.role;
    else if (event.kind !== "fault") continue;
    else if (siteOf(event.fields) === site)
      stopped = repairs.has(event.verb) ? undefined : (stoppedBy[event.verb] ?? stopped);
    else if (event.verb === "heal" && stopped === stoppedBy.isolate) stopped = undefined;
    if (stopped !== undefined) steps.push([event.atMs, "idle", stopped]);
    else if (role !== undefined) steps.push(roleStep(story, event.atMs, role));
  }
  return cityLane(story, site, steps);
}

function roleStep({ cluster, cities }: Story, atMs: number, role: Role): Step {
  if (cities.length === 1 || everySiteWrites(cluster.mode))
    return role === "primary" ? [atMs, "primary", "running"] : [atMs, "idle", "starting"];
  const isRaft = cluster.mode === "consensus";
  if (role === "primary") return [atMs, "primary", isRaft ? "leader" : "primary"];
  if (role === "fenced") return [atMs, "idle", "fenced"];
  return [atMs, "healthy", isRaft ? "follower" : "replica"];
}

/** The period that the result's downtime measures. */
export function downtimeOf({ outage, result }: Story): Period | null {
  if (outage === null || result.downMs < minDowntimeMs) return null;
  return { fromMs: outage.lastOkMs, toMs: outage.lastOkMs + result.downMs };
}

export function writesLane(story: Story): Lane {
  const { unit, result } = story;
  const down = downtimeOf(story);
  const steps: Step[] = [[0, "healthy", "saved"]];
  if (down !== null) steps.push([down.fromMs, "wait", `none saved for ${formatDuration(result.downMs)}`]);
  if (down !== null && !result.isStillDown) steps.push([down.toMs, "healthy", "saved"]);
  return { name: capitalise(`${unit}s`), steps };
}
