"use client";

import { useCallback, useEffect, useState } from "react";
import { useCommands } from "@/app/_shared/fault-controls/commands";
import type { OpenedLab } from "@/app/_shared/framed-seats/own-lab";
import { OwnLab } from "@/app/_shared/framed-seats/own-lab";
import { classSize, useRoster } from "@/app/_shared/framed-seats/roster";
import { type NewLabRequest, rehearsalOf } from "@/app/_shared/lab/api";
import { findConsoleKey } from "@/app/_shared/lab/console-key";
import { BackToLesson } from "@/app/_shared/lesson-controls/back-to-lesson";
import { namesOfClass } from "@/app/_shared/site/names";
import { Button } from "@/app/_shared/ui/button";
import { LessonLanguage } from "@/app/_shared/ui/lesson-language";
import type { LabClient } from "@/lib/tab/view-model";
import { Students } from "./students";
import { TeacherPanel } from "./teacher-panel";

export function PracticeEntry() {
  return <OwnLab noun="class" requestFor={rehearsalIn} page={Classroom} />;
}

function rehearsalIn(query: URLSearchParams): NewLabRequest | null {
  // A lesson from the editor has no id: it exists only in its lab. A console therefore links here with its lab's code.
  const again = query.get("from");
  if (again !== null) {
    const labKey = findConsoleKey(again);
    return labKey === null ? null : rehearsalOf({ again, labKey });
  }
  const lesson = query.get("lesson") || (query.get("lab") ? null : "hands-on");
  return lesson === null ? null : rehearsalOf({ lesson });
}

function Classroom({ labKey, client, view: { snapshot: lab, server } }: OpenedLab) {
  const { code } = lab;
  const roster = useRoster(code);
  const { run, actions } = useCommands(client, namesOfClass(lab));
  const isSeated = roster.students.length === classSize;
  const [bots, setBots] = useState<Awaited<ReturnType<LabClient["command"]>> | null>(null);
  const addBots = useCallback(() => {
    setBots(null);
    void client.command({ do: "addBots" }).then(setBots);
  }, [client]);
  // Bots come last, so that the students get the first cities.
  useEffect(() => {
    if (isSeated) addBots();
  }, [isSeated, addBots]);
  if (lab.lesson === null && !lab.whatIf) return null;
  return (
    <LessonLanguage lang={lab.lesson?.lang}>
      <main className="board fitted grid grid-cols-1 gap-x-6 gap-y-4 p-4 lg:h-page lg:grid-cols-[minmax(0,1fr)_max(30rem,40%)] lg:px-6">
        <div className="flex min-h-0 flex-col gap-3.5">
          {/* It has no controls, and must not take the keyboard from Next. */}
          <iframe
            src={`/screen/${code}`}
            title="Projector"
            tabIndex={-1}
            className="pointer-events-none min-h-0 w-full rounded-2xl border-2 border-text max-lg:aspect-video lg:flex-1"
          />
          {bots?.ok === false && (
            <p role="alert" className="flex items-center justify-between gap-4">
              The bots could not join. {bots.error.message}
              <Button onClick={addBots}>Try again</Button>
            </p>
          )}
          {lab.lesson === null ? (
            <p className="flex items-center justify-between gap-4">
              The controls of “What if?” are on the console.
              <BackToLesson run={run} />
            </p>
          ) : (
            <TeacherPanel
              lab={lab}
              lesson={lab.lesson}
              labKey={labKey}
              roster={roster}
              isReady={bots?.ok === true && server === "connected"}
              run={run}
              latest={actions[0]}
            />
          )}
        </div>
        <Students lab={lab} roster={roster} run={run} />
      </main>
    </LessonLanguage>
  );
}
