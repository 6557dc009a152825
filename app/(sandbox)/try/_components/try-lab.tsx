"use client";

import { createRef, useRef, useState } from "react";
import { ArchitectureChoice, switchCommand } from "@/app/_shared/fault-controls/architecture";
import { useCommands } from "@/app/_shared/fault-controls/commands";
import { AddPhoneButton } from "@/app/_shared/framed-seats/add-phone";
import type { OpenedLab } from "@/app/_shared/framed-seats/own-lab";
import { OwnLab } from "@/app/_shared/framed-seats/own-lab";
import type { Student } from "@/app/_shared/framed-seats/roster";
import { classSize, useRoster } from "@/app/_shared/framed-seats/roster";
import { StudentTab } from "@/app/_shared/framed-seats/student-tab";
import { WithTerms } from "@/app/_shared/glossary/term";
import { MechanismsButton } from "@/app/_shared/mechanisms/mechanisms-button";
import { MergeBars } from "@/app/_shared/mechanisms/merged-votes";
import { namesOfClass } from "@/app/_shared/site/names";
import { Button } from "@/app/_shared/ui/button";
import { cx } from "@/app/_shared/ui/cx";
import { must } from "@/lib/kernel/assert";
import type { ClusterMode } from "@/lib/protocol/cluster";
import type { LabClient } from "@/lib/tab/view-model";
import { LiveMessages } from "./live-messages";
import { StepList } from "./step-list";
import { withoutFencing } from "./steps";
import { shownExperimentOf } from "./story";
import { useFirstVotes } from "./use-first-votes";
import { useGuide } from "./use-guide";

/** Slow enough to watch, and well within the timeouts of all three architectures. */
const latencyMs = 400;
const request = { title: "Try it alone", kind: "try", latencyMs } as const;

export function TryEntry() {
  return <OwnLab noun="cluster" requestFor={() => request} page={TryLab} />;
}

const longHeadlineChars = 50;

const furtherReading = (
  <p className="*:underline">
    <a href="/learn/lecture-3#offline-lww" target="_blank" rel="noreferrer">
      Learn why
    </a>{" "}
    · <a href="/lessons?lesson=none">Teach this to a class</a>
  </p>
);

/** Four real tabs, under a headline that says what to try or what has just happened. */
function TryLab({ client, view }: OpenedLab) {
  const { snapshot: lab, server } = view;
  const { students, setStudent } = useRoster(lab.code);
  const {
    run,
    actions: [latest],
  } = useCommands(client, namesOfClass(lab));
  const [frames] = useState(() => Array.from({ length: classSize }, () => createRef<HTMLIFrameElement>()));
  const pod = must(lab.pods[0], "a lab with one cluster always has a pod");
  const isReady = useFirstVotes(lab.code, client, frames);

  /** The new cluster is formed from the tabs that are present, so the closed ones have to come back first. */
  async function switchTo(mode: ClusterMode): Promise<boolean> {
    for (const [i, student] of students.entries())
      if (student.isClosed) setStudent(i, { ...student, isClosed: false });
    await untilPresent(client, students);
    return run("", switchCommand(mode, mode === "active-passive" ? withoutFencing : {}));
  }

  const areAllClosed = students.every(({ isClosed }) => isClosed);
  const { guide, moveOn } = useGuide(view, pod, { isReady, areAllClosed });
  const { context, headline, detail, step, outcome, press } = guide;
  const header = useRef<HTMLDivElement>(null);
  const shown = outcome === undefined ? undefined : shownExperimentOf(lab, pod);
  const merge = shown?.result.merge?.votes;
  return (
    <main className="board fitted grid min-h-page grid-cols-[minmax(0,1fr)_auto] grid-rows-[auto_auto_1fr_auto] gap-x-3 gap-y-1.5 px-3 pb-1 md:gap-y-2 md:pb-4 lg:gap-x-6 lg:px-10">
      {/* Its height is fixed, so that a longer sentence does not move the buttons in the middle of an experiment. */}
      <div
        ref={header}
        // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must be reachable by keyboard.
        tabIndex={0}
        data-result={outcome && pod.result?.kind}
        className="h-30 overflow-y-auto pt-1.5 max-lg:col-span-full lg:row-span-2 lg:h-32 lg:pt-3"
      >
        <p className="h-lh truncate text-caption text-muted lg:text-label">{context}</p>
        <h1
          aria-live="polite"
          className={cx(
            "text-xl leading-[1.1] font-strong tracking-[-0.04em]",
            headline.length > longHeadlineChars ? "lg:text-section" : "lg:text-[2.375rem]",
          )}
        >
          {headline}
        </h1>
        <div className="mt-1 text-caption leading-tight md:text-base lg:text-words">
          <WithTerms text={detail ?? ""} />{" "}
          <span className="[&>button]:min-h-0 [&>button]:underline">
            {outcome !== undefined && <MechanismsButton lab={lab} pod={pod} />}
          </span>
        </div>
        {latest?.state === "refused" && <p role="alert">That did not work. {latest.note}</p>}
      </div>
      <fieldset role="none" disabled={!isReady} className="contents">
        <div className="justify-self-center max-lg:col-span-full lg:justify-self-end lg:pt-3">
          <ArchitectureChoice mode={pod.view.cluster.mode} wanted={guide.mode} onChoose={switchTo} />
        </div>
        <div className="min-h-10 content-center max-lg:order-1 max-lg:text-note lg:justify-self-end">
          {step === undefined && furtherReading}
          {step !== undefined && outcome !== undefined && (
            <Button
              tone="main"
              onClick={() => {
                moveOn();
                header.current?.focus();
              }}
            >
              Next: {step.title}
            </Button>
          )}
        </div>
        <div className="col-span-full flex flex-col gap-2">
          {merge && (
            <section
              aria-label="Result of the merge"
              className="rounded-2xl border border-line bg-surface p-2 lg:text-words"
            >
              <MergeBars merge={merge} rules={["crdt", "lww"]} />
            </section>
          )}
          <div
            className={cx(
              "relative isolate grid flex-1 grid-cols-2 gap-x-2 md:grid-cols-4 md:gap-x-3.5 [&>section]:contain-size [&>section]:row-start-2 max-md:[&>section:nth-of-type(n+3)]:row-start-4",
              pod.view.cluster.mode === "active-active"
                ? "grid-rows-[auto_minmax(13rem,1fr)_minmax(4.5rem,0.45fr)_minmax(13rem,1fr)]"
                : "grid-rows-[auto_minmax(9rem,1fr)_minmax(4.5rem,0.5fr)_minmax(9rem,1fr)]",
              merge
                ? "md:grid-rows-[auto_minmax(16.5rem,1fr)_4.5rem]"
                : "md:grid-rows-[auto_minmax(13rem,1fr)_9rem]",
            )}
          >
            {/* They join one after another, so that the first frame is always the first city. */}
            {frames.slice(0, students.length + 1).map((frame, i) => (
              <StudentTab
                // biome-ignore lint/suspicious/noArrayIndexKey: a frame exists before its seat does.
                key={i}
                lab={lab}
                frame={frame}
                student={students[i]}
                request={press?.site === students[i]?.site ? press?.control : undefined}
                run={run}
                onChange={(student) => setStudent(i, student)}
              />
            ))}
            {server !== "away" && (
              <LiveMessages key={pod.id} pod={pod} sites={students.map(({ site }) => site)} />
            )}
          </div>
        </div>
        <StepList guide={guide} />
        <AddPhoneButton
          code={lab.code}
          className="min-h-6 justify-self-end text-note underline max-lg:order-2"
        />
      </fieldset>
    </main>
  );
}

/** A tab that cannot come back must not block the switch. */
const reopenWithinMs = 15_000;

function untilPresent({ store }: LabClient, students: readonly Student[]): Promise<void> {
  return new Promise((resolve) => {
    const timer = setTimeout(finish, reopenWithinMs);
    const unsubscribe = store.subscribe(check);
    function finish(): void {
      clearTimeout(timer);
      unsubscribe();
      resolve();
    }
    function check(): void {
      const view = store.get();
      const away = view.phase === "open" ? view.snapshot.cities.filter(({ isHere }) => !isHere) : [];
      if (!students.some(({ site }) => away.some((city) => city.site === site))) finish();
    }
    check();
  });
}
