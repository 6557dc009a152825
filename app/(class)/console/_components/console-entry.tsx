"use client";
import { useEffect, useState } from "react";
import { findConsoleKey } from "@/app/_shared/lab/console-key";
import { lazyComponent } from "@/app/_shared/ui/lazy-component";
import { MessagePage } from "@/app/_shared/ui/message-page";
import { openOnce } from "@/app/(class)/_shared/lab/open-once";
import { installConsoleScript } from "@/lib/tab/scripting";
import { createLabClient } from "@/lib/tab/server/lab-client";
import type { LabClient } from "@/lib/tab/view-model";
import { KeyPage } from "./key-page";

const ConsolePage = lazyComponent(
  async () => (await import("./console-page")).ConsolePage,
  <MessagePage title="Opening the console">
    <p role="status">Loading the map and controls…</p>
  </MessagePage>,
);

type Connection = { readonly client: LabClient; readonly key: string } | "no-key";

const openConsole = openOnce((code): Connection => {
  const key = findConsoleKey(code);
  if (key === null) return "no-key";
  const client = createLabClient({ code, key });
  installConsoleScript(client);
  return { client, key };
});

/** Entry point of the teacher's console: looks up the lab key and connects with it. */
export function ConsoleEntry({ code }: { readonly code: string }) {
  const [connection, setConnection] = useState<Connection | null>(null);
  useEffect(() => setConnection(openConsole(code)), [code]);
  if (connection === null) {
    return (
      <MessagePage title="Opening the console">
        <p role="status">Connecting to the lab server…</p>
      </MessagePage>
    );
  }
  if (connection === "no-key") return <KeyPage code={code} />;
  return <ConsolePage client={connection.client} code={code} labKey={connection.key} />;
}
