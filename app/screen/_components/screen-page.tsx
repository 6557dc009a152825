"use client";
import { useEffect } from "react";
import { LabEnded } from "@/app/_shared/lab/lab-ended";
import { RefusedPage } from "@/app/_shared/lab/refused-page";
import { LessonLanguage } from "@/app/_shared/ui/lesson-language";
import { MessagePage } from "@/app/_shared/ui/message-page";
import { useStore } from "@/app/_shared/ui/use-store";
import { unreachable } from "@/lib/kernel/assert";
import type { LabClient } from "@/lib/session/view-model";
import { ScreenView } from "./screen-view";

/** Renders the projector, or a status page while it is connecting, refused or over. Keeps the display awake. */
export function ScreenPage({
  client,
  code,
  joinOrigin,
}: {
  readonly client: LabClient;
  readonly code: string;
  readonly joinOrigin: string;
}) {
  const view = useStore(client.store);
  useEffect(keepAwake, []);
  switch (view.phase) {
    case "connecting":
      return (
        <MessagePage
          title={
            <>
              Lab <span translate="no">{code}</span>
            </>
          }
        >
          <p role="status">Connecting the projector…</p>
        </MessagePage>
      );
    case "refused":
      return <RefusedPage error={view.error} code={code} page="screen" />;
    case "over":
      return <LabEnded />;
    case "open":
      return (
        <LessonLanguage lang={view.snapshot.lesson?.lang}>
          <ScreenView lab={view.snapshot} server={view.server} origin={joinOrigin} />
        </LessonLanguage>
      );
    default:
      return unreachable(view);
  }
}

/**
 * Holds a screen wake lock while the page is visible. Does nothing over plain HTTP, where the API is unavailable.
 * Returns a clean-up function.
 */
function keepAwake(): () => void {
  if (!("wakeLock" in navigator)) return () => undefined;
  let stopped = false;
  let release: (() => void) | undefined;
  async function acquire(): Promise<void> {
    if (stopped || document.hidden) return;
    try {
      const lock = await navigator.wakeLock.request("screen");
      release = () => void lock.release();
      if (stopped) release();
    } catch {
      // Denied, for example on low battery. The page works without it.
    }
  }
  const requestLock = () => void acquire();
  document.addEventListener("visibilitychange", requestLock);
  requestLock();
  return () => {
    stopped = true;
    document.removeEventListener("visibilitychange", requestLock);
    release?.();
  };
}
