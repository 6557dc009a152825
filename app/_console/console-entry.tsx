"use client";
import { useEffect, useState } from "react";
import { tabMemory } from "@/lib/session/disk/tab-memory";
import { installConsoleScript } from "@/lib/session/scripting";
import { createLabClient } from "@/lib/session/server/lab-client";
import type { LabClient } from "@/lib/session/view-model";
import { later } from "../_kit/later";
import { MessagePage } from "../_kit/message-page";
import { trimLink } from "../_kit/trim-link";
import { openOnce } from "../_lab/open-once";
import { RefusedPage } from "../_lab/refused-page";

const ConsolePage = later(
  async () => (await import("./console-page")).ConsolePage,
  <MessagePage title="Opening the console">
    <p role="status">Loading the map and the fault board.</p>
  </MessagePage>,
);

type Opened = (ConsoleKey & { readonly client: LabClient }) | "no-key";

const openConsole = openOnce((code): Opened => {
  const found = consoleKey(code);
  if (found === null) return "no-key";
  const client = createLabClient({ code, key: found.key });
  installConsoleScript(client);
  return { client, ...found };
});

const noKey = { code: "UNAUTHORIZED", message: "No key was given with this address." } as const;

/** The teacher's page: finds the key, then opens the lab with it. */
export function ConsoleEntry({ code }: { readonly code: string }) {
  const [opened, setOpened] = useState<Opened | null>(null);
  useEffect(() => setOpened(openConsole(code)), [code]);
  if (opened === null) {
    return (
      <MessagePage title={`Opening the console of lab ${code}`}>
        <p role="status">Asking the lab server. This takes a moment.</p>
      </MessagePage>
    );
  }
  if (opened === "no-key") return <RefusedPage error={noKey} code={code} page="console" />;
  const { client, key, isKept } = opened;
  return <ConsolePage client={client} code={code} labKey={key} isKeyKept={isKept} />;
}

type ConsoleKey = {
  readonly key: string;
  /** False where this browser may keep nothing: then the page's whole address alone opens the console again. */
  readonly isKept: boolean;
};

/**
 * The console's key: in the fragment of the link the teacher was given, which no request carries, and
 * then in this tab's memory, so that moving about the page keeps it.
 */
function consoleKey(code: string): ConsoleKey | null {
  const slot = `key:${code}`;
  const given = new URLSearchParams(trimLink(location.hash).slice(1)).get("key");
  if (given) return { key: given, isKept: tabMemory.keep(slot, given) };
  const kept = tabMemory.find(slot);
  return kept === null ? null : { key: kept, isKept: true };
}
