import { listRepairs } from "@/lib/cluster/faults/reducer";
import { must } from "@/lib/kernel/assert";
import type { Script } from "@/lib/simulator/playback/scripts";
import { createSoloRun } from "@/lib/simulator/playback/solo";
import { type Attempt, moveAtMs, scenarioOf } from "@/lib/teaching/challenge/attempt";

/** A run for "Why?" to explain, and the time at which the diagram opens. */
export type RepairedRun = { readonly scenario: Script; readonly focusMs: number };

const recoveryMs = 10_000;

/**
 * Extends a finished attempt with the repairs that precede its verdict, because many losses only show when the sites
 * meet again. Null if there is no lost write, stale read or failover to explain.
 */
export function repairedRunOf(attempt: Attempt): RepairedRun | null {
  const played = scenarioOf(attempt);
  const { durationMs: endMs, traffic = [], timeline = [] } = played;
  const finished = createSoloRun(played, endMs);
  const { snapshot, isWhole } = must(finished.moments().at(-1), "the last snapshot");
  const down = snapshot.sites.map(({ id }) => id).filter((id) => finished.site(id) === null);
  const repairs = listRepairs({ faults: snapshot.faults, isWhole, down }).filter(
    (verb) => verb.do !== "clock",
  );
  const scenario = {
    ...played,
    durationMs: endMs + recoveryMs,
    traffic: traffic.map((client) => ({ ...client, toMs: Math.min(client.toMs ?? endMs, endMs) })),
    timeline: [...timeline, ...repairs.map((verb) => ({ ...verb, atMs: endMs }))],
  };
  const { losses, staleReads, primaryChanges, mechanisms } = createSoloRun(
    scenario,
    scenario.durationMs,
  ).stops();
  if ([losses, staleReads, primaryChanges, mechanisms].every(({ length }) => length === 0)) return null;
  return { scenario, focusMs: moveAtMs(attempt.challenge, attempt.moves.length - 1) };
}
