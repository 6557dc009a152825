"use client";
import { useEffect, useState } from "react";
import { joinOrigin, useJoinOrigins } from "@/app/_shared/join/join-origins";
import { openOnce } from "@/app/_shared/lab/open-once";
import { rememberTheme, screenThemeCookie } from "@/app/_shared/theme/theme";
import { lazyComponent } from "@/app/_shared/ui/lazy-component";
import { MessagePage } from "@/app/_shared/ui/message-page";
import { createLabClient } from "@/lib/session/server/lab-client";
import type { LabClient } from "@/lib/session/view-model";
import { chosenOrigin } from "./chosen-origin";

const ScreenPage = lazyComponent(
  async () => (await import("./screen-page")).ScreenPage,
  <MessagePage title="Opening the projector">
    <p role="status">Loading the map.</p>
  </MessagePage>,
);

const openScreen = openOnce((code) => createLabClient({ code }));

/** The projector's page. `?at=` is the join address, if the teacher chose one in the console. */
export function ScreenEntry({ code }: { readonly code: string }) {
  useThemeKey();
  const origins = useJoinOrigins(code);
  const [opened, setOpened] = useState<{ readonly client: LabClient; readonly at: string | null } | null>(
    null,
  );
  useEffect(() => {
    const requestedOrigin = chosenOrigin(location.search);
    setOpened({ client: openScreen(code), at: requestedOrigin });
  }, [code]);
  if (opened !== null)
    return <ScreenPage client={opened.client} code={code} joinOrigin={joinOrigin(origins, opened.at)} />;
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
}

/** The T key toggles between the light and dark themes, because the projector has no buttons. */
function useThemeKey(): void {
  useEffect(() => {
    function onKey(event: KeyboardEvent): void {
      if (event.key.toLowerCase() !== "t" || event.ctrlKey || event.metaKey || event.altKey) return;
      const root = document.documentElement;
      const next = root.dataset.theme === "projector" ? "projector-dark" : "projector";
      root.dataset.theme = next;
      rememberTheme(screenThemeCookie, next);
    }
    window.addEventListener("keydown", onKey);
    return () => window.removeEventListener("keydown", onKey);
  }, []);
}
