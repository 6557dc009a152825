"use client";
import { useCallback, useRef, useState } from "react";
import { listOf } from "@/lib/protocol/format";
import type { Command } from "@/lib/protocol/lab/command";
import type { LabClient } from "@/lib/tab/view-model";
import type { NameOf } from "../site/names";

/** A teacher's action and its outcome. */
export type Action = {
  readonly id: number;
  /** Description without a full stop, such as "Mumbai is paused". */
  readonly text: string;
  /** `pending` until the affected tabs confirm. `note` then names any that did not, or gives the rejection reason. */
  readonly state: "pending" | "done" | "refused";
  readonly note: string | null;
  /** It asks for another system or setting. */
  readonly isChange?: boolean;
};

/** Sends commands concurrently as one action, described by `text`. Resolves to false if any is rejected. */
export type RunCommands = (text: string, ...commands: readonly Command[]) => Promise<boolean>;

const maxActions = 12;

/** Sends the teacher's commands and tracks the most recent actions, newest first. */
export function useCommands(
  client: LabClient,
  nameOf: NameOf,
): { readonly run: RunCommands; readonly actions: readonly Action[] } {
  const [actions, setActions] = useState<readonly Action[]>([]);
  const lastId = useRef(0);
  const run: RunCommands = useCallback(
    async (text, ...commands) => {
      lastId.current += 1;
      const id = lastId.current;
      const isChange = commands.some((command) => command.do === "configure");
      setActions((old) =>
        [{ id, text, state: "pending" as const, note: null, isChange }, ...old].slice(0, maxActions),
      );
      const responses = await Promise.all(commands.map(client.command));
      const rejection = responses.find((response) => !response.ok);
      const unresponsive = [
        ...new Set(responses.flatMap((response) => (response.ok ? response.unreached : []))),
      ].map(nameOf);
      const result = {
        state: rejection === undefined ? ("done" as const) : ("refused" as const),
        note:
          rejection?.ok === false
            ? rejection.error.message
            : unresponsive.length === 0
              ? null
              : `${unresponsive.length > 3 ? `${unresponsive.length} sites` : listOf(unresponsive)} did not respond.`,
      };
      setActions((old) => old.map((action) => (action.id === id ? { ...action, ...result } : action)));
      return rejection === undefined;
    },
    [client, nameOf],
  );
  return { run, actions };
}
