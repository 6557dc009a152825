"use client";
import { useCallback, useRef, useState } from "react";
import type { Command } from "@/lib/protocol/lab/command";
import type { LabClient } from "@/lib/session/view-model";
import { listWords, type NameOf } from "../_site/names";

/** One thing the teacher did, and what came of it. */
export type Action = {
  readonly id: number;
  /** What was done, as a sentence without its full stop: "Mumbai is frozen". */
  readonly text: string;
  /** `pending` until the tabs concerned have confirmed. `note` says who did not, or why it was refused. */
  readonly state: "pending" | "done" | "refused";
  /** What follows from it, or why nothing does. */
  readonly follows: string | null;
  readonly note: string | null;
};

/** Does something, by one command or several at once; true unless it was refused. `text` is how it is told. */
export type RunCommands = (text: string, ...commands: readonly Command[]) => Promise<boolean>;

const kept = 12;

/** Sends what the teacher does and remembers the last of it with its results, newest first. */
export function useCommands(
  client: LabClient,
  nameOf: NameOf,
): { readonly run: RunCommands; readonly actions: readonly Action[] } {
  const [actions, setActions] = useState<readonly Action[]>([]);
  const made = useRef(0);
  const run: RunCommands = useCallback(
    async (text, ...commands) => {
      made.current += 1;
      const id = made.current;
      setActions((old) =>
        [{ id, text, state: "pending" as const, follows: null, note: null }, ...old].slice(0, kept),
      );
      const answers = await Promise.all(commands.map(client.command));
      const refused = answers.find((answer) => !answer.ok);
      const silent = [...new Set(answers.flatMap((answer) => (answer.ok ? answer.unreached : [])))].map(
        nameOf,
      );
      const result = {
        state: refused === undefined ? ("done" as const) : ("refused" as const),
        follows: answers.flatMap((answer) => (answer.ok ? (answer.follows ?? []) : [])).at(-1) ?? null,
        note:
          refused?.ok === false
            ? refused.error.message
            : silent.length === 0
              ? null
              : `${listWords(silent)} did not respond.`,
      };
      setActions((old) => old.map((action) => (action.id === id ? { ...action, ...result } : action)));
      return refused === undefined;
    },
    [client, nameOf],
  );
  return { run, actions };
}
