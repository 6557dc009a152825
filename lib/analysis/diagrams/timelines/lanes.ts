/** The lanes that timelines share. */

import { everySiteWrites } from "../../../protocol/deciders";
import { capitalise, formatDuration } from "../../../protocol/format";
import { downMsOf } from "../../../protocol/lab/result/result";
import type { Role } from "../../../protocol/view";
import { isUnheard } from "../../history/cluster/conditions";
import type { Interval } from "../../history/interval";
import { minDowntimeMs } from "../../results/findings";
import type { Story } from "./story";
import type { Lane, Step } from "./timeline";
import { stopLabels } from "./timeline";

export function cityLane({ nameOf }: Story, site: string, steps: readonly Step[]): Lane {
  return { name: nameOf(site), site, steps };
}

/** A site's roles, interrupted by its failures. */
export function siteLane(story: Story, site: string): Lane {
  const steps = story.history.momentsOf(site).flatMap(({ atMs, role, stop, condition }): Step[] => {
    const isOffline = isUnheard(condition, site) || condition.injected.isolated.some((each) => each === site);
    if (stop !== null || isOffline) return [[atMs, "idle", stopLabels[stop ?? "silent"]]];
    return role === null ? [] : [roleStep(story, atMs, role)];
  });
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
export function downtimeOf({ outage, result }: Story): Interval | null {
  if (outage === null || downMsOf(result) < minDowntimeMs) return null;
  return { fromMs: outage.lastOkMs, toMs: outage.lastOkMs + downMsOf(result) };
}

export function writesLane(story: Story): Lane {
  const { unit, result } = story;
  const down = downtimeOf(story);
  const steps: Step[] = [[0, "healthy", "saved"]];
  if (down !== null) steps.push([down.fromMs, "wait", `none saved for ${formatDuration(downMsOf(result))}`]);
  if (down !== null && !result.outage?.isStillDown) steps.push([down.toMs, "healthy", "saved"]);
  return { name: capitalise(`${unit}s`), steps };
}
