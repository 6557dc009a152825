"use client";

import { createRef, useState } from "react";
import { ArchitectureChoice, switchCommand } from "@/app/_shared/fault-controls/architecture";
import { useCommands } from "@/app/_shared/fault-controls/commands";
import { AddPhoneButton } from "@/app/_shared/framed-seats/add-phone";
import type { OpenedLab } from "@/app/_shared/framed-seats/own-lab";
import { OwnLab } from "@/app/_shared/framed-seats/own-lab";
import type { Student } from "@/app/_shared/framed-seats/roster";
import { classSize, useRoster } from "@/app/_shared/framed-seats/roster";
import { StudentTab } from "@/app/_shared/framed-seats/student-tab";
import { consolePath } from "@/app/_shared/lab/console-link";
import { MechanismsButton } from "@/app/_shared/mechanisms/mechanisms-button";
import { namesOfClass } from "@/app/_shared/site/names";
import { cx } from "@/app/_shared/ui/cx";
import { must } from "@/lib/kernel/assert";
import type { ClusterMode } from "@/lib/protocol/cluster";
import type { LabClient } from "@/lib/tab/view-model";
import { headerOf } from "./story";
import { Suggestions } from "./suggestions";
import { useFirstVotes } from "./use-first-votes";

/** Visitors never delete their labs. */
const request = { title: "Try it alone", oneCluster: true, ttlMinutes: 120 } as const;

export function TryEntry() {
  return <OwnLab noun="cluster" requestFor={() => request} page={TryLab} />;
}

const linkClass = "min-h-8 content-center text-note underline";

/** Four real tabs, one sentence about what has just happened, and three things to try. */
function TryLab({ labKey, client, view: { snapshot: lab, server } }: OpenedLab) {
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
    return run("", switchCommand(mode));
  }

  const { headline, detail, filler } = headerOf(lab, pod, { isServerAway: server === "away", isReady });
  return (
    <main className="board fitted grid min-h-page grid-cols-1 content-start gap-x-6 gap-y-3 px-4 pb-4 lg:grid-cols-[minmax(0,1fr)_auto] lg:grid-rows-[auto_minmax(30rem,1fr)_auto] lg:px-10">
      <div className="top-0 z-10 min-h-28 bg-canvas pt-4 max-lg:sticky max-lg:-mx-4 max-lg:px-4 lg:min-h-26">
        <h1
          aria-live="polite"
          className="text-2xl leading-[1.1] font-strong tracking-[-0.04em] lg:text-[2.375rem]"
        >
          {headline}
        </h1>
        <div className="mt-2 text-base leading-snug lg:text-words [&>button]:ml-1.5 [&>button]:min-h-6 [&>button]:underline">
          {detail ?? filler} {detail !== null && <MechanismsButton pod={pod} />}
        </div>
        {latest?.state === "refused" && <p role="alert">That did not work. {latest.note}</p>}
      </div>
      <fieldset role="none" disabled={!isReady} className="contents">
        <div className="flex flex-col gap-1 lg:items-end lg:pt-4">
          <ArchitectureChoice mode={pod.view.cluster.mode} onChoose={switchTo} />
          <div className="flex gap-3">
            <AddPhoneButton code={lab.code} className={linkClass} />
            <a href={consolePath(lab.code, labKey)} target="_blank" rel="noreferrer" className={linkClass}>
              Open the console
            </a>
          </div>
        </div>
        <div
          className={cx(
            "col-span-full grid grid-cols-1 gap-3.5 max-lg:order-last sm:grid-cols-2 lg:grid-cols-4",
            pod.view.cluster.mode === "active-active"
              ? "max-lg:auto-rows-[33rem]"
              : "max-lg:auto-rows-[26rem]",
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
              request={undefined}
              run={run}
              onChange={(student) => setStudent(i, student)}
            />
          ))}
        </div>
      </fieldset>
      <Suggestions lab={lab} pod={pod} />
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
