"use client";
import { type ReactNode, useState } from "react";
import type { RunCommands } from "@/app/_shared/fault-controls/commands";
import { Button } from "@/app/_shared/ui/button";
import { Modal } from "@/app/_shared/ui/modal";
import type { Command } from "@/lib/protocol/lab/command";
import type { LessonSnapshot } from "@/lib/protocol/lab/lesson";
import { type Rerun, rerunBy } from "./rerun";

/** Like `RunCommands`, but asks first if the command would replace a result. */
export type RunLessonCommand = (text: string, command: Command) => Promise<unknown>;

type Pending = {
  readonly rerun: Rerun;
  readonly text: string;
  readonly command: Command;
  /** The act on screen when the question was asked. */
  readonly shownIndex: number | undefined;
};

/** Returns `runLessonCommand`, which sends a lesson command, and the confirmation dialog that it may open. */
export function useRerunWarning(
  lesson: LessonSnapshot | null,
  run: RunCommands,
): { readonly runLessonCommand: RunLessonCommand; readonly warning: ReactNode } {
  const [pending, setPending] = useState<Pending | null>(null);
  const shownIndex = lesson?.act?.index;
  // Another window has moved the lesson on, and the dialog would cover the new act.
  if (pending !== null && pending.shownIndex !== shownIndex) setPending(null);

  async function runLessonCommand(text: string, command: Command): Promise<void> {
    const rerun = lesson && rerunBy(command, lesson);
    if (rerun === null) await run(text, command);
    else setPending({ rerun, text, command, shownIndex });
  }

  function close({ rerun: { id }, text, command }: Pending, choice: string): void {
    setPending(null);
    const size = command.do === "act" && command.maxSites ? { maxSites: command.maxSites } : {};
    // Name the act: the lesson may have moved on while the dialog was open.
    if (choice === "rerun") void run(text, command.do === "choose" ? command : { do: "act", id, ...size });
    if (choice === "result") void run("", { do: "act", id, step: "explain" });
  }

  return {
    runLessonCommand,
    warning: pending && <RerunWarning rerun={pending.rerun} onClose={(choice) => close(pending, choice)} />,
  };
}

function RerunWarning({
  rerun,
  onClose,
}: {
  readonly rerun: Rerun;
  readonly onClose: (choice: string) => void;
}) {
  return (
    <Modal title={`Run act ${rerun.number} again?`} onClose={onClose}>
      <p className="mt-1 text-muted">
        {rerun.hasResult
          ? "The new run will replace this act's result on the projector and in the report."
          : "The act will restart with an empty database, and the new run will replace the one in progress."}
      </p>
      <form
        method="dialog"
        className="mt-5 flex flex-wrap justify-end gap-2"
        onKeyDown={(event) => {
          // A presenter's clicker has no Escape, so its forward button cancels a slip on its back button.
          if (["PageDown", "ArrowRight"].includes(event.key) && !event.repeat)
            event.currentTarget.requestSubmit();
        }}
      >
        <Button type="submit">Cancel</Button>
        {!rerun.isCurrent && (
          <Button type="submit" value="result">
            Show its result
          </Button>
        )}
        <Button type="submit" value="rerun" tone="main">
          Run it again
        </Button>
      </form>
    </Modal>
  );
}
