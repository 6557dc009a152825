import { candidatesIn } from "../../../lib/cluster/coordinator/candidates";
import { everySiteWrites } from "../../../lib/protocol/deciders";
import type { Candidates } from "../../../lib/protocol/lab/hand-step";
import { mergesSides } from "../../../lib/teaching/lesson/blockers";
import type { Progress } from "../../../lib/teaching/lesson/events";
import { limitedTurnMsOf } from "../../../lib/teaching/lesson/load";
import { asksToPromote } from "../../../lib/teaching/lesson/operator";
import { turnMsOf } from "../../../lib/teaching/lesson/pace";
import { actOf } from "../../../lib/teaching/lesson/runs";
import { lastCrashedSide, timesAsked } from "../../../lib/teaching/lesson/turns";
import type { Pod } from "../../pod/pod";
import { sidesOfClass } from "../room";
import { countStudents } from "../seats";
import { type LabState, podOf } from "../state";

/** Long enough for a slow phone to load the page again. */
const reloadMs = 8_000;

/** The status of the current run's pod, which the lesson checks before each step. */
export function progressOf(pod: Pod, lab: LabState): Progress {
  const coordinator = pod.coordinator.snapshot();
  const { view, sites } = coordinator;
  const run = lab.class?.lessonState.run;
  const act = lab.class?.lesson.acts[run?.index ?? -1];
  const isUnderWay = act !== undefined && run?.isPlayed === true && run.step !== "explain";
  const awake = [...pod.awake()];
  const students = countStudents(lab.seats);
  const turnMs = limitedTurnMsIn(lab) ?? (act && turnMsOf(act, view.cluster.mode, students));
  return {
    ...(turnMs !== undefined && { turnMs }),
    ...(act && asksToPromote(act) && { candidates: withClassWrites(candidatesIn(coordinator), pod) }),
    ...(lab.class && {
      timesAsked: timesAsked(lab.class.lesson, lab.class.lessonState),
      crashedSide: lastCrashedSide(lab.class.lesson, lab.class.lessonState),
    }),
    ...(view.cluster.standby === "cold" && { archiveAgeMs: archiveAgeOf(pod, view.primary) }),
    roomSides: sidesOfClass(lab),
    leader: view.primary,
    isReady: pod.isOperational(),
    // A fault that waits for the class's writes must not be set off by background traffic.
    savedBy: act?.task.do === "none" ? pod.counts().savedBy() : pod.counts().savedByStudents(),
    failed: {
      unreachable: [...pod.reachability.unreachable()],
      crashed: [...pod.attendance.crashed()],
      isolated: podOf(lab, pod.id).faults.isolated,
    },
    phones: {
      awake,
      ...(pod.reachability.blackout.isOn() && { isBlackedOut: true }),
      shutDown: sites.flatMap(({ site, hasLeft }) => (hasLeft ? site : [])),
      gone: pod.history
        .absences()
        .flatMap(({ site, fromMs, toMs }) =>
          toMs === null && pod.trace.nowMs() - fromMs >= reloadMs ? site : [],
        ),
      isPrimaryAwake: everySiteWrites(view.cluster.mode) || awake.some((site) => site === view.primary),
      needsWrites: isUnderWay && mergesSides(act, view.cluster) && !pod.wroteApart(),
    },
  };
}

function archiveAgeOf({ trace, trackers }: Pod, primary: string | null): number | null {
  const atMs = trackers().chronicle.archivedMs(primary ?? "", Infinity);
  return atMs === undefined ? null : trace.nowMs() - atMs;
}

/** The pace of students and bots alike, if the teacher has limited the current act to fewer sites. */
export function limitedTurnMsIn({ class: classState, seats }: LabState): number | undefined {
  if (classState === null) return undefined;
  const { lesson, lessonState } = classState;
  const act = actOf(lesson, lessonState.run);
  return act && limitedTurnMsOf(act, lessonState, seats.length);
}

/** Adds the figure that each replica's own phone shows. A tab that has just opened is offered once it has reported. */
function withClassWrites(candidates: Candidates, { reports }: Pod): Candidates {
  const counted = candidates
    .filter(({ site }) => reports.has(site))
    .map((each) => ({ ...each, classWrites: reports.get(each.site)?.classWrites }));
  return counted.every(({ classWrites }) => classWrites !== undefined) ? counted : candidates;
}
