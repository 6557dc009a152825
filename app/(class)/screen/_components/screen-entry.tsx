"use client";
import { useEffect, useState } from "react";
import { joinOrigin, useJoinOrigins } from "@/app/_shared/join/join-origins";
import { findTabKey } from "@/app/_shared/lab/console-key";
import { rememberTheme, screenThemeCookie } from "@/app/_shared/theme/theme";
import { lazyComponent } from "@/app/_shared/ui/lazy-component";
import { MessagePage } from "@/app/_shared/ui/message-page";
import { shortcutOf } from "@/app/_shared/ui/shortcut";
import { openOnce } from "@/app/(class)/_shared/lab/open-once";
import { isFramed } from "@/lib/tab/seat/page-lifecycle";
import { createLabClient } from "@/lib/tab/server/lab-client";
import { chosenOrigin } from "./chosen-origin";

const ScreenPage = lazyComponent(
  async () => (await import("./screen-page")).ScreenPage,
  <MessagePage title="Opening the projector">
    <p role="status">Loading the map.</p>
  </MessagePage>,
);

const Clicker = lazyComponent(async () => (await import("./clicker")).Clicker);

/** Only a window that the console opened has the key. The practice page has a Next button of its own. */
const openScreen = openOnce((code) => {
  const key = isFramed() ? null : findTabKey(code);
  return {
    client: createLabClient({ code }),
    teacher: key === null ? null : createLabClient({ code, key }),
    at: chosenOrigin(location.search),
  };
});

/** The projector's page. `?at=` is the join address, if the teacher chose one in the console. */
export function ScreenEntry({ code }: { readonly code: string }) {
  useThemeKey();
  const origins = useJoinOrigins(code);
  const [opened, setOpened] = useState<ReturnType<typeof openScreen> | null>(null);
  useEffect(() => setOpened(openScreen(code)), [code]);
  if (opened !== null)
    return (
      <>
        <ScreenPage
          client={opened.client}
          code={code}
          joinOrigin={origins.isTunnelDown ? null : joinOrigin(origins, opened.at)}
        />
        {opened.teacher !== null && <Clicker client={opened.teacher} />}
      </>
    );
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
      if (shortcutOf(event) !== "t" || event.ctrlKey || event.metaKey || event.altKey) return;
      const root = document.documentElement;
      const next = root.dataset.theme === "projector" ? "projector-dark" : "projector";
      root.dataset.theme = next;
      rememberTheme(screenThemeCookie, next);
    }
    window.addEventListener("keydown", onKey);
    return () => window.removeEventListener("keydown", onKey);
  }, []);
}
