"use client";
import { useEffect } from "react";
import { LabEnded, LabUnavailable } from "@/app/_shared/lab/lab-ended";
import { LessonLanguage } from "@/app/_shared/ui/lesson-language";
import { MessagePage } from "@/app/_shared/ui/message-page";
import { useStore } from "@/app/_shared/ui/use-store";
import { keepAwake } from "@/app/(class)/_shared/ui/keep-awake";
import { unreachable } from "@/lib/kernel/assert";
import type { LabClient } from "@/lib/tab/view-model";
import { ScreenView } from "./screen-view";

/** Renders the projector, or a status page while it is connecting, refused or over. Keeps the display awake. */
export function ScreenPage({
  client,
  code,
  joinOrigin,
}: {
  readonly client: LabClient;
  readonly code: string;
  readonly joinOrigin: string | null;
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
      return <LabUnavailable error={view.error} />;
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
