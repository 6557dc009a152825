"use client";
import { useEffect, useState } from "react";
import { keepTabKey } from "@/app/_shared/lab/console-key";
import { LabEnded, LabUnavailable } from "@/app/_shared/lab/lab-ended";
import { rememberLab } from "@/app/_shared/lab/remembered-labs";
import { buttonClass } from "@/app/_shared/ui/button";
import { LessonLanguage } from "@/app/_shared/ui/lesson-language";
import { MessagePage } from "@/app/_shared/ui/message-page";
import { useStore } from "@/app/_shared/ui/use-store";
import { unreachable } from "@/lib/kernel/assert";
import type { LabClient } from "@/lib/tab/view-model";
import { ConsoleLayout } from "./console-layout";
import { SendCommand } from "./find-student";
import { KeyPage } from "./key-page";

/** A truncated key is rejected as a malformed request. */
const keyErrors = ["UNAUTHORIZED", "FORBIDDEN", "BAD_REQUEST"];

/** Renders the console, or a status page while it is connecting, refused or over. */
export function ConsolePage({
  client,
  code,
  labKey,
}: {
  readonly client: LabClient;
  readonly code: string;
  readonly labKey: string;
}) {
  const view = useStore(client.store);
  const title = view.phase === "open" && view.snapshot.title !== "" ? view.snapshot.title : code;
  useEffect(() => {
    document.title = `Console, ${title} · Faultline`;
  }, [title]);
  const { title: labTitle = "", expiresAt } = view.phase === "open" ? view.snapshot : {};
  const [isKeyKept, setKeyKept] = useState(true);
  useEffect(() => {
    // A key is stored only once the server has accepted it, so a wrong link replaces nothing.
    if (expiresAt === undefined) return;
    keepTabKey(code, labKey);
    setKeyKept(rememberLab({ code, key: labKey, title: labTitle, expiresAt }));
  }, [code, labKey, labTitle, expiresAt]);
  switch (view.phase) {
    case "connecting":
      return <Connecting />;
    case "refused":
      if (keyErrors.includes(view.error.code)) return <KeyPage code={code} rejectedKey={labKey} />;
      return <LabUnavailable error={view.error} />;
    case "over":
      return <LabEnded />;
    case "open":
      return (
        <LessonLanguage lang={view.snapshot.lesson?.lang}>
          <SendCommand value={client.command}>
            <ConsoleLayout
              client={client}
              lab={view.snapshot}
              labKey={labKey}
              isKeyKept={isKeyKept}
              server={view.server}
              timeline={view.timeline}
            />
          </SendCommand>
        </LessonLanguage>
      );
    default:
      return unreachable(view);
  }
}

const connectWarningMs = 6_000;

/** Loading state that turns into troubleshooting advice if the server does not respond. */
function Connecting() {
  const [isLate, setLate] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setLate(true), connectWarningMs);
    return () => clearTimeout(timer);
  }, []);
  if (!isLate) {
    return (
      <MessagePage title="Opening the console">
        <p role="status">Connecting to the lab server…</p>
      </MessagePage>
    );
  }
  return (
    <MessagePage
      title="The lab server is not responding"
      actions={
        <>
          <button type="button" className={buttonClass("main", "normal")} onClick={() => location.reload()}>
            Try again
          </button>
          <a href="/" className={buttonClass("plain", "normal")}>
            Go to the home page
          </a>
        </>
      }
    >
      <p role="status">
        Check that it is running and that this computer is on the same network. The console will open
        automatically when the server is back.
      </p>
    </MessagePage>
  );
}
