"use client";
import { useEffect, useReducer, useState } from "react";
import { readStudentText } from "@/app/_shared/lab/records";
import { ignoreRepeatedClick } from "@/app/_shared/lesson-controls/next";
import { Button } from "@/app/_shared/ui/button";
import { ConfirmButton } from "@/app/_shared/ui/confirm";
import { TextField } from "@/app/_shared/ui/field";
import { Modal } from "@/app/_shared/ui/modal";
import type { Command } from "@/lib/protocol/lab/command";
import type { StudentText, StudentTextEntry } from "@/lib/protocol/lab/student-text";
import type { LabClient } from "@/lib/tab/view-model";

type Props = {
  readonly code: string;
  readonly labKey: string;
  readonly removedIds: readonly string[];
  readonly command: LabClient["command"];
};

const pollMs = 2_000;

/** Opens the list of what students have typed, where the teacher can show or remove each entry. */
export function StudentTextButton(props: Props) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button type="button" className="min-h-10 font-city" onClick={() => setOpen(true)}>
        Student text
      </button>
      {isOpen && (
        <Modal title="What students typed" onClose={() => setOpen(false)}>
          <p className="mt-1 text-muted">
            The projector, report and replay mask each entry until you show it. Removing one hides it on
            phones too. Neither changes the results.
          </p>
          <StudentTextList {...props} />
          <form method="dialog" className="mt-3 text-right">
            <Button type="submit">Close</Button>
          </form>
        </Modal>
      )}
    </>
  );
}

function StudentTextList({ code, labKey, removedIds, command }: Props) {
  const [query, setQuery] = useState("");
  const [commandError, setCommandError] = useState<string | null>(null);
  const { found, loadError, reload } = useStudentText(code, labKey, query.trim());
  // New lines arrive at the top. The rows hold still under the mouse, or a click would remove the wrong one.
  const [held, setHeld] = useState<StudentText | null>(null);
  const showAll = found && showAllCommand(found, query.trim());

  async function send(verb: Command): Promise<void> {
    const answer = await command(verb);
    setCommandError(answer.ok ? null : answer.error.message);
    reload();
  }

  return (
    <>
      <TextField
        label="Search by text or site"
        className="mt-3"
        maxLength={100}
        value={query}
        onChange={(event) => {
          setQuery(event.target.value);
          setHeld(null);
        }}
      />
      <p role="alert" className="mt-2 font-medium">
        {commandError ?? loadError}
      </p>
      <div className="flex items-center justify-between gap-3">
        <p className="text-note text-muted">{summaryOf(found, query)}</p>
        <Button
          disabled={showAll === null}
          onClick={() => {
            if (showAll !== null) void send(showAll);
          }}
        >
          {query.trim() === "" ? "Show all" : "Show these"}
        </Button>
      </div>
      <ul className="-mx-1 mt-1 h-[40dvh] overflow-y-auto px-1">
        {(held ?? found)?.entries.map((entry) => (
          <Row
            key={entry.id}
            entry={{ ...entry, isRemoved: removedIds.includes(entry.id) }}
            onAim={(isAimedAt) => setHeld(isAimedAt ? found : null)}
            onCommand={(verb) => void send(verb)}
          />
        ))}
      </ul>
    </>
  );
}

/** Names the listed entries where it can, since more may arrive while the teacher reads. Null if none is waiting. */
function showAllCommand({ entries, total }: StudentText, query: string): Command | null {
  if (query === "" && total > entries.length) return { do: "approveText" };
  const ids = entries.filter(({ isShown, isRemoved }) => !isShown && !isRemoved).map(({ id }) => id);
  return ids.length === 0 ? null : { do: "approveText", ids };
}

function summaryOf(found: StudentText | null, query: string): string {
  if (found === null) return "Loading…";
  if (found.total === 0) return query === "" ? "Nobody has typed anything yet." : "Nothing matches.";
  return found.total > found.entries.length
    ? `Showing the newest ${found.entries.length} of ${found.total}. Search to find older ones.`
    : "Newest first";
}

function Row({
  entry: { id, text, authors, soleAuthor, isShown, isRemoved },
  onAim,
  onCommand,
}: {
  readonly entry: StudentTextEntry;
  readonly onAim: (isAimedAt: boolean) => void;
  readonly onCommand: (verb: Command) => void;
}) {
  const buttonFor = (label: string, verb: Command) => (
    <Button
      aria-describedby={`text-${id}`}
      onPointerEnter={() => onAim(true)}
      onPointerLeave={() => onAim(false)}
      onClickCapture={ignoreRepeatedClick}
      onClick={() => {
        onAim(false);
        onCommand(verb);
      }}
    >
      {label}
    </Button>
  );
  return (
    <li className="flex flex-wrap items-start justify-end gap-x-3 gap-y-1 border-t border-line py-2">
      <div id={`text-${id}`} className="min-w-0 grow basis-44">
        <p
          dir="auto"
          translate="no"
          className={`whitespace-pre-wrap wrap-anywhere ${isRemoved ? "text-muted line-through" : ""}`}
        >
          {text}
        </p>
        <p className="truncate text-note text-muted">
          {isRemoved ? "Removed" : isShown ? "Shown" : "Not shown"} · {authors.join(", ")}
        </p>
      </div>
      {isRemoved && soleAuthor && (
        <ConfirmButton
          text="Remove student"
          question={`Remove ${authors[0]} from the class?`}
          explain="The student is notified. If they run a site, its data is deleted. They can join again unless the lab is locked."
          confirm="Remove student"
          onConfirm={() => onCommand({ do: "kick", ...soleAuthor })}
        />
      )}
      {!isShown && !isRemoved && buttonFor("Show", { do: "approveText", ids: [id] })}
      {isRemoved
        ? buttonFor("Restore", { do: "restoreText", id })
        : buttonFor("Remove", { do: "removeText", id })}
    </li>
  );
}

function useStudentText(code: string, labKey: string, query: string) {
  const [found, setFound] = useState<StudentText | null>(null);
  const [loadError, setLoadError] = useState<string | null>(null);
  const [loads, reload] = useReducer((count: number) => count + 1, 0);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a change of `loads` asks for the list again at once.
  useEffect(() => {
    let isCurrent = true;
    let timer: ReturnType<typeof setTimeout> | undefined;
    async function poll(): Promise<void> {
      const answer = await readStudentText(code, labKey, query);
      if (!isCurrent) return;
      if (answer.ok) setFound(answer.value);
      setLoadError(answer.ok ? null : answer.error.message);
      timer = setTimeout(() => void poll(), pollMs);
    }
    void poll();
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [code, labKey, query, loads]);
  return { found, loadError, reload };
}
