import { openMergeCalls } from "../../../cluster/quickjs/for-rules";
import { must } from "../../../kernel/assert";
import type { ClusterPatch } from "../../../protocol/cluster";
import { formatCount } from "../../../protocol/format";
import { mergeTestCount } from "../../../protocol/lab/lesson";
import { clusterWith } from "../../exercise/cluster";
import { runMergeTest } from "../../exercise/exercise-judge";
import { exercises } from "../../exercise/exercises";
import { generateTestCase } from "../../exercise/test-cases";
import { exerciseWorkloads } from "../../exercise/workloads";
import { type Attempt, readAttempt } from "../attempt";
import { findBrief } from "../design/briefs/all";
import { readDesign, serversOf } from "../design/design";
import { judgeDesign } from "../design/judge";
import { wins } from "../verdict";
import type { Answer, Mark } from "./answer";

type AnswerOf<Kind> = Extract<Answer, { kind: Kind }>;

const solved = (detail: string): Mark => ({ outcome: "solved", detail });
const unsolved = (detail: string): Mark => ({ outcome: "unsolved", detail });

/** Replays an answer in the simulator. A student's code runs only in the sandbox. */
export async function markAnswer(answer: Answer): Promise<Mark> {
  if (answer.kind === "design") return markDesign(answer);
  if (answer.kind === "exercise") {
    await openMergeCalls();
    return markExercise(answer);
  }
  const { outcome, detail } = markChallenge(answer);
  return {
    outcome: answer.revealed ? "revealed" : outcome,
    detail: answer.hinted ? `${detail} Used the hint.` : detail,
  };
}

function markChallenge({ id, moves, holds, fix }: AnswerOf<"challenge">): Mark {
  const attempt = readAttempt(id, moves ?? []);
  if (!attempt.ok) return unsolved(attempt.error);
  const { challenge } = attempt.value;
  if (holds && challenge.answer === "holds") return solved("Answered “The claim is true”.");
  if (moves === undefined)
    return unsolved(
      holds ? "Answered “The claim is true”, but the claim can be broken." : "No winning attack.",
    );
  const played = `Moves: ${attempt.value.moves.map(({ label }) => label).join(" → ") || "none"}`;
  if (!wins(attempt.value)) return unsolved(`${played}. They do not reach the goal.`);
  const { outcome, detail } = markFix({
    ...attempt.value,
    fix: challenge.fixes.find((each) => each.id === fix) ?? null,
  });
  return { outcome, detail: `${played} (par ${challenge.par}). ${detail}` };
}

/** The grade comes from the challenge's proof, since a wrong fix may happen to stop this one attack. */
function markFix(attempt: Attempt): Mark {
  const { fix } = attempt;
  if (fix === null) return { outcome: "attackOnly", detail: "No fix." };
  const isBeaten = wins(attempt);
  if (fix.result === "stops")
    return solved(
      `Fix: ${fix.label}.${isBeaten ? " It is correct, although this longer attack beats it." : ""}`,
    );
  return {
    outcome: "attackOnly",
    detail: `Fix: ${fix.label}. ${isBeaten ? "The" : "Another"} attack still works.`,
  };
}

function markDesign({ id, design, passedEarlier }: AnswerOf<"design">): Mark {
  const brief = must(findBrief(id), "a brief of the course");
  const read = readDesign(brief, design);
  if (!read.ok) return unsolved(read.error);
  const { attacksSurvived, counterexample } = judgeDesign(brief, read.value);
  if (counterexample === null)
    return solved(
      `Survived ${attacksSurvived} attacks with ${formatCount(serversOf(read.value), "server")}.`,
    );
  const detail = `${counterexample.steps.map(({ text }) => `${text}.`).join(" ")} ${counterexample.headline}`;
  if (!passedEarlier) return unsolved(detail);
  const history = "It passed in an earlier version of Faultline, which tried fewer faults.";
  return { ...unsolved(`${detail} ${history}`), remark: "passed the earlier judge" };
}

function markExercise(answer: AnswerOf<"exercise">): Mark {
  const { id, versions } = answer;
  const remedy = exercises.find((exercise) => exercise.id === id)?.remedy;
  if (answer.remedy && remedy && firstFailure(id, remedy.cluster) === null)
    return solved(
      `No merge function can solve this. Chose “${remedy.name}”, which passes all ${mergeTestCount} tests.`,
    );
  const failures: string[] = [];
  for (const code of versions) {
    const failure = firstFailure(id, clusterWith(code));
    if (failure === null) return { ...markPassing(id, code), code };
    failures.push(failure);
  }
  return { ...unsolved(failures[0] ?? "No code was submitted."), code: versions[0] };
}

/** A phone offers four finished functions, which is much less work than writing one. */
function markPassing(id: string, code: string): Mark {
  const detail = `Passes all ${mergeTestCount} tests.`;
  const offered = exercises.find((exercise) => exercise.id === id)?.answers ?? [];
  if (!offered.some((answer) => answer.code === code)) return solved(detail);
  return { ...solved(`${detail} Picked from the ready answers that phones offer.`), remark: "ready answer" };
}

function firstFailure(exercise: string, cluster: ClusterPatch): string | null {
  const workload = must(exerciseWorkloads[exercise], "an exercise of the course");
  for (let seed = 1; seed <= mergeTestCount; seed += 1) {
    const { wrong, runaway } = runMergeTest(workload, generateTestCase(seed), cluster);
    const failure = wrong ?? runaway;
    if (failure !== undefined) return `Fails test ${seed}: ${failure}`;
  }
  return null;
}
