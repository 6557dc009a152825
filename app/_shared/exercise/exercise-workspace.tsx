"use client";
import { type ReactNode, useEffect, useRef, useState } from "react";
import { must } from "@/lib/kernel/assert";
import { type MergeAttempt, mergeTestCount } from "@/lib/protocol/lab/lesson";
import { clusterWith } from "@/lib/teaching/exercise/cluster";
import type { MergeTestReplay } from "@/lib/teaching/exercise/exercise-judge";
import type { Exercise } from "@/lib/teaching/exercise/exercises";
import firstExamples from "../../../lib/teaching/exercise/first-examples.json" with { type: "json" };
import { Button } from "../ui/button";
import { lazyComponent } from "../ui/lazy-component";
import { isSingleFile } from "../ui/page-links";
import { useWide } from "../ui/use-size";
import { ConsoleOutput } from "./console-output";
import { ForkAndJoin, MergeRows } from "./fork-and-join";
import { NarrowInput } from "./narrow-input";
import { TestResultGrid } from "./test-result-grid";
import { behaviourHashOf, type DisplayedExample, useJudging } from "./use-judging";
import { Verdict } from "./verdict";

const CodeEditor = lazyComponent(async () => (await import("./code-editor")).CodeEditor);
/**
 * In exercises that no merge function can solve, the real fix (`remedy`) is offered after this many distinct attempts.
 */
const attemptsBeforeFix = 3;
const debounceMs = 80;

/** Each exercise's initial example, precomputed with its starter code. */
const initialExamples = firstExamples as unknown as Readonly<Record<string, DisplayedExample>>;

/** The precomputed outcome is the starter's, so other code has none until it has run. */
function firstExampleOf({ id, start }: Exercise, code: string): DisplayedExample {
  const { story, played } = must(initialExamples[id], "the exercise's initial example");
  return { story, played: code === start ? played : { ...played, merges: [], lines: [], wrong: null } };
}

type ExerciseWorkspaceProps = {
  readonly exercise: Exercise;
  readonly code: string;
  readonly onCode: (code: string) => void;
  /** Top right slot: exercise navigation, or the student's identity in a class. */
  readonly corner: ReactNode;
  /** Rendered beside the Run tests button. */
  readonly aside: ReactNode;
  /** Save status and saved versions, below the example. */
  readonly storage?: ReactNode;
  /** Advances once all tests pass. Absent when the teacher controls the pace. */
  readonly onNext?: (() => void) | undefined;
  /** Called when all test cases have run. */
  readonly onTried?: (tried: MergeAttempt) => void;
};

/** The workspace for one merge exercise: code editor, an example that reruns on every edit, and the test results. */
export function ExerciseWorkspace({
  exercise,
  code,
  onCode,
  corner,
  aside,
  storage,
  onNext,
  onTried,
}: ExerciseWorkspaceProps) {
  const isWide = useWide();
  const judging = useJudging(exercise.id, firstExampleOf(exercise, code));
  const { testResults, shown, isPlaying, seed, replay, open, runSuite, clearResults } = judging;
  const [tried, setTried] = useState<ReadonlySet<string>>(new Set());
  const [isFixApplied, setFixApplied] = useState(false);
  const [merge, setMerge] = useState(0);
  const played = useRef(code === exercise.start ? code : null);
  useEffect(() => {
    // The displayed example was already run with this code.
    if (played.current === code) return;
    const timer = setTimeout(() => {
      played.current = code;
      replay(clusterWith(code));
    }, debounceMs);
    return () => clearTimeout(timer);
  }, [code, replay]);

  const merges = shown.played.merges;
  const last = Math.max(0, merges.length - 1);
  const step = Math.min(merge, last);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new example opens at its last merge.
  useEffect(() => setMerge(last), [shown.story, last]);
  const isOver = testResults.size === mergeTestCount;
  const wrong = [...testResults.values()].filter(({ hasFailed }) => hasFailed).length;
  const isSolved = isOver && wrong === 0;
  const latest = useRef({ code, onTried });
  latest.current = { code, onTried };
  useEffect(() => {
    if (isOver)
      latest.current.onTried?.({ code: latest.current.code, wrong, made: behaviourHashOf(testResults) });
  }, [isOver, wrong, testResults]);

  function change(next: string): void {
    onCode(next);
    setFixApplied(false);
    clearResults();
  }
  function runTests(): void {
    setFixApplied(false);
    setTried((before) => new Set([...before, code]));
    runSuite(clusterWith(code));
  }
  function remedy(): void {
    if (exercise.remedy === null) return;
    setFixApplied(true);
    replay(exercise.remedy.cluster);
    runSuite(exercise.remedy.cluster);
  }

  const current = merges[step];
  const isEnd = step === last;
  const failure = isEnd ? shown.played.wrong : null;
  const canAdvance = isSolved && onNext !== undefined;
  const offersFix = exercise.remedy !== null && !isFixApplied && isOver && tried.size >= attemptsBeforeFix;
  const output = current?.output !== undefined && <ConsoleOutput lines={current.output} />;
  const editor = (
    <CodeEditor code={code} onChange={change} onRunTests={runTests} fault={current?.fault ?? null} />
  );
  return (
    <main className="board fitted mx-auto flex min-h-page max-w-[90rem] flex-col gap-5 px-6 py-6 lg:gap-3 lg:px-10 lg:py-4">
      <header className="flex items-start gap-x-8 gap-y-1 max-lg:flex-col-reverse">
        <div className="min-w-0 flex-1">
          <h1 className="text-headline font-strong text-balance">{exercise.title}</h1>
          <p className="mt-2 max-w-5xl text-words text-muted">
            <b className="font-strong text-text">{exercise.concept}.</b> {exercise.task}
          </p>
        </div>
        <div className="flex items-center gap-2 text-words text-muted max-lg:w-full">
          {corner}
          {!isWide && <span className="-mr-5 ml-auto">{aside}</span>}
        </div>
      </header>
      {isWide ? (
        <div className="grid min-h-[20rem] flex-1 grid-cols-[minmax(20rem,2fr)_3fr] gap-8">
          <div className="flex min-w-0 flex-col gap-2">
            <section className="relative flex-1" aria-label="Code editor">
              {editor}
            </section>
            {output}
          </div>
          {current !== undefined && <ForkAndJoin merge={current} wrong={failure} isStale={isPlaying} />}
          {current === undefined && <EventList of={shown.played} />}
        </div>
      ) : (
        <>
          {current !== undefined && <MergeRows merge={current} wrong={failure} />}
          {current === undefined && <EventList of={shown.played} />}
          <NarrowInput exercise={exercise} code={code} onChange={change} editor={editor} />
          {output}
        </>
      )}
      <div className="flex flex-wrap items-start justify-between gap-x-8 gap-y-3">
        <ExampleDetails played={shown.played} />
        {merges.length > 1 && <MergeSteps count={merges.length} at={step} onGo={setMerge} />}
        {storage}
      </div>
      <footer className="mt-auto flex items-end gap-x-8 gap-y-3 max-lg:tall:sticky max-lg:bottom-0 max-lg:flex-col max-lg:items-stretch max-lg:bg-canvas max-lg:py-3">
        <p className="min-w-0 flex-1 text-lead max-lg:text-words" aria-live="polite">
          {judging.error ?? (
            <Verdict
              exercise={exercise}
              testResults={testResults}
              isFixApplied={isFixApplied}
              isOpen={seed !== null}
            />
          )}
        </p>
        <div className="flex gap-3 max-lg:flex-col">
          {isWide && aside}
          {offersFix && (
            <Button size="large" onClick={remedy}>
              {exercise.remedy?.name}
            </Button>
          )}
          <Button tone="main" size="large" className={mainButton} onClick={canAdvance ? onNext : runTests}>
            {canAdvance ? "Next" : "Run tests"}
          </Button>
        </div>
      </footer>
      {(isWide || testResults.size > 0) && (
        <TestResultGrid
          count={mergeTestCount}
          testResults={testResults}
          shown={seed}
          onOpen={(wanted) =>
            open(wanted, isFixApplied && exercise.remedy ? exercise.remedy.cluster : clusterWith(code))
          }
        />
      )}
    </main>
  );
}

const mainButton =
  "min-w-40 text-lead max-lg:min-h-20 max-lg:rounded-[1.75rem] max-lg:text-[2.125rem] max-lg:font-strong";

/** Steps through the merges of an example. */
function MergeSteps({
  count,
  at,
  onGo,
}: {
  readonly count: number;
  readonly at: number;
  readonly onGo: (at: number) => void;
}) {
  return (
    <nav aria-label="Merges in this example" className="flex items-center gap-3 text-words">
      <Button size="small" disabled={at === 0} onClick={() => onGo(at - 1)}>
        Previous merge
      </Button>
      <span className="text-muted">
        Merge {at + 1} of {count}
      </span>
      <Button size="small" disabled={at === count - 1} onClick={() => onGo(at + 1)}>
        Next merge
      </Button>
    </nav>
  );
}

/** The example's events as text. Replaces the diagram when nothing was merged. */
const EventList = ({ of: { lines } }: { readonly of: MergeTestReplay }) => (
  <ol className="list-decimal self-center pl-6 text-words">
    {lines.map((line, n) => (
      // biome-ignore lint/suspicious/noArrayIndexKey: lines can repeat.
      <li key={n}>{line}</li>
    ))}
  </ol>
);

/** Collapsible event list, with a button that opens the scenario in the sandbox. */
function ExampleDetails({ played }: { readonly played: MergeTestReplay }) {
  async function openRun(): Promise<void> {
    const { scenario } = played;
    const { encodeRunLink: runLink, soloUrl } = await import("../player/run-link");
    location.assign(`${soloUrl()}#${await runLink({ scenario, atMs: scenario.durationMs })}`);
  }
  return (
    <details className="text-words">
      <summary className="text-muted">What happened</summary>
      <div className="mt-2">
        <EventList of={played} />
      </div>
      {!isSingleFile && (
        <Button className="mt-3" onClick={() => void openRun()}>
          Open in the sandbox
        </Button>
      )}
    </details>
  );
}
