import type { PodId, SiteId } from "@/lib/protocol/ids";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import { withOption } from "@/lib/teaching/lesson/choice";
import type { Act, Lesson } from "@/lib/teaching/lesson/schema";
import { isVoting } from "./student";

/** One run of an act, as the class saw it on the projector. */
export type SeenRun = {
  /** With the option that the class chose, if any. */
  act: Act;
  readonly pod: PodId;
  readonly openedMs: number;
  lastSeenMs: number;
  isOpen: boolean;
  hasVoted: boolean;
  hasResult: boolean;
  hasInjectedFault: boolean;
  /** When each site was first asked to fail, or was isolated by the lab. */
  readonly askedAtMs: Map<SiteId, number>;
};

/** Adds what a snapshot shows to the runs seen so far. */
export function observe(runs: SeenRun[], lesson: Lesson, snapshot: LabSnapshot, nowMs: number): void {
  const [pod] = snapshot.pods;
  const shown = snapshot.lesson?.act;
  const act = lesson.acts[shown?.index ?? -1];
  for (const run of runs) run.isOpen = run.pod === pod?.id;
  if (pod === undefined || shown == null || act === undefined || shown.isReview) return;
  const run: SeenRun = runs.find(({ isOpen }) => isOpen) ?? {
    act,
    pod: pod.id,
    openedMs: nowMs - pod.nowMs,
    lastSeenMs: nowMs,
    isOpen: true,
    hasVoted: false,
    hasResult: false,
    hasInjectedFault: false,
    askedAtMs: new Map(),
  };
  if (!runs.includes(run)) runs.push(run);
  if (run.act.id !== act.id) return;
  run.act = withOption(act, shown.option);
  run.lastSeenMs = nowMs;
  run.hasVoted ||= isVoting(shown);
  run.hasInjectedFault ||= isVoting(shown) && pod.faults.version > 0;
  const asked = shown.byHand?.do === "crash" || shown.byHand?.do === "isolate" ? shown.byHand.sites : [];
  for (const site of [...asked, ...pod.faults.isolated])
    if (!run.askedAtMs.has(site)) run.askedAtMs.set(site, nowMs);
  const isPlayed = run.hasInjectedFault || run.askedAtMs.size > 0;
  run.hasResult ||=
    isPlayed && shown.step === "explain" && snapshot.lesson?.acts[shown.index]?.result != null;
}

/** The runs that an act's result may be about: the last that showed one, and any that were abandoned after it. */
export function candidatesFor(act: string, runs: readonly SeenRun[]): readonly SeenRun[] {
  const played = runs.filter((run) => run.act.id === act && run.hasVoted);
  return played.slice(
    Math.max(
      0,
      played.findLastIndex(({ hasResult }) => hasResult),
    ),
  );
}
