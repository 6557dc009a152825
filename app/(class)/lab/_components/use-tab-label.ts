import { useEffect } from "react";
import { everySiteWrites } from "@/lib/protocol/deciders";
import { roleTerm } from "@/lib/protocol/primary-term";
import type { RunningSeat, SeatView } from "@/lib/tab/view-model";
import { useSecondsLeft } from "./use-seconds-left";

const requests = {
  "close-tab": "Close this tab",
  "go-offline": "Go offline",
  reconnect: "Reconnect",
  promote: "Promote a replica",
  op: "Your turn",
  resolve: "Resolve the conflict",
} as const;

/** A data URL, because a page that is offline has to show it too. */
const requestIcon = `data:image/svg+xml,${encodeURIComponent(
  '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 32 32"><circle cx="16" cy="16" r="16" fill="#ffc829"/><path d="M16 7v11m0 6.5v.1" stroke="#0b0e13" stroke-width="5" stroke-linecap="round"/></svg>',
)}`;

/** Sets the tab's title and icon, which are all that can be seen of a tab in the background. */
export function useTabLabel(view: SeatView): void {
  const running = view.phase === "running" ? view : null;
  const prompt = running?.prompt ?? null;
  const secondsLeft = useSecondsLeft(running);
  // A crowded tab strip shows only the first few words.
  const request =
    prompt === null ? "" : `${requests[prompt]}${secondsLeft === null ? "" : ` (${secondsLeft} s)`} · `;
  const status =
    running !== null
      ? `${running.city}, ${statusOf(running)}`
      : view.phase === "shut-down"
        ? `${view.city}, down`
        : view.phase === "storage-failed"
          ? "Stopped"
          : "Joining";
  useEffect(() => {
    document.title = `${request}${status} · Faultline`;
  }, [request, status]);
  const isAsked = prompt !== null;
  useEffect(() => {
    const icon = document.querySelector<HTMLLinkElement>("link[rel=icon]");
    if (!isAsked || icon === null) return;
    const usual = icon.href;
    icon.href = requestIcon;
    return () => {
      icon.href = usual;
    };
  }, [isAsked]);
}

function statusOf(view: RunningSeat): string {
  if (view.part === "site" && view.state === "crashed") return "down";
  if (view.offline !== null) return "offline";
  if (view.part !== "site") return view.part === "customer" ? "client" : "waiting";
  const { role, view: current } = view.engine;
  if (current === null) return role;
  const { mode } = current.cluster;
  return role === "primary" && everySiteWrites(mode) ? "active" : roleTerm(role, mode);
}
