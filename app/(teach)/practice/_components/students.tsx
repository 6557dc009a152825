import { createRef, useEffect, useState } from "react";
import type { RunCommands } from "@/app/_shared/fault-controls/commands";
import { classSize, type useRoster } from "@/app/_shared/framed-seats/roster";
import { type FrameRef, scriptIn } from "@/app/_shared/framed-seats/seat-frame";
import { StudentTab } from "@/app/_shared/framed-seats/student-tab";
import { namesOfClass } from "@/app/_shared/site/names";
import { cx } from "@/app/_shared/ui/cx";
import { pendingIn } from "@/lib/protocol/lab/hand-step";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";

/** Longer than replication between any two cities, so that votes conflict only when the network is partitioned. */
const turnMs = 400;

/** The four students' tabs. A narrow window shows one at a time, and turns to whichever is asked to act. */
export function Students({
  lab,
  roster: { students, isAutomatic, setStudent },
  run,
}: {
  readonly lab: LabSnapshot;
  readonly roster: ReturnType<typeof useRoster>;
  readonly run: RunCommands;
}) {
  const [frames] = useState(() => Array.from({ length: classSize }, () => createRef<HTMLIFrameElement>()));
  useTurns(frames, isAutomatic);
  const step = lab.lesson?.act?.byHand;
  const isAsked = students.map(({ site }) => step !== undefined && pendingIn(step).includes(site));
  const firstAsked = isAsked.indexOf(true);
  const [shown, setShown] = useState(0);
  useEffect(() => {
    if (firstAsked !== -1) setShown(firstAsked);
  }, [firstAsked]);
  const nameOf = namesOfClass(lab);
  return (
    <div className="flex min-h-0 flex-col gap-2.5">
      <fieldset aria-label="Student to show" className="flex min-w-0 gap-1.5 lg:hidden">
        {students.map(({ seatId, site }, i) => (
          <button
            key={seatId}
            type="button"
            aria-pressed={i === shown}
            className="min-h-11 min-w-0 flex-1 truncate rounded-xl border border-outline px-1 font-city aria-pressed:bg-text aria-pressed:text-canvas"
            onClick={() => setShown(i)}
          >
            {nameOf(site)}
          </button>
        ))}
      </fieldset>
      <div className="grid min-h-0 grid-cols-1 gap-3.5 max-lg:h-104 lg:flex-1 lg:grid-cols-2 lg:grid-rows-2">
        {/* They join one after another, so that the first frame is always the first city. */}
        {frames.slice(0, students.length + 1).map((frame, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a frame exists before its seat does.
          <div key={i} className={cx("min-h-0", i !== shown && "max-lg:hidden")}>
            <StudentTab
              lab={lab}
              frame={frame}
              student={students[i]}
              request={isAsked[i] ? step?.do : undefined}
              run={run}
              onChange={(student) => setStudent(i, student)}
            />
          </div>
        ))}
      </div>
    </div>
  );
}

/** Has the students do the act's task in turn. */
function useTurns(frames: readonly FrameRef[], isOn: boolean): void {
  useEffect(() => {
    if (!isOn) return;
    let turn = 0;
    const timer = setInterval(() => {
      turn = (turn + 1) % frames.length;
      const frame = frames[turn];
      // A student edits only once, so one whose editor is in use is left to the person at the keyboard.
      const page = frame?.current?.contentDocument;
      const isDrafting = page?.hasFocus() && page.querySelector("[data-sentence-editor]") !== null;
      if (frame !== undefined && !isDrafting) void scriptIn(frame)?.doTask();
    }, turnMs);
    return () => clearInterval(timer);
  }, [frames, isOn]);
}
