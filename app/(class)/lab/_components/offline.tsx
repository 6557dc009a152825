import { type ReactNode, useState } from "react";
import { unitOfTask } from "@/app/_shared/results/result-text";
import { clockTime } from "@/app/_shared/ui/format";
import { lazyComponent } from "@/app/_shared/ui/lazy-component";
import { useTicking } from "@/app/_shared/ui/use-store";
import { everySiteWrites } from "@/lib/protocol/deciders";
import type { ActTask } from "@/lib/protocol/lab/lesson";
import type { RunningSeat, SeatVoting } from "@/lib/tab/view-model";
import { isTaskOpen } from "@/lib/teaching/lesson/task-actions";
import { blockerLine } from "./blocker-line";
import { shownAct } from "./scene";

type Offline = NonNullable<RunningSeat["offline"]>;

/** Whether this device can acknowledge the task's writes without a network. */
export function acceptsWritesOffline(view: RunningSeat, task: ActTask): boolean {
  return (
    view.part === "site" &&
    task.by === "site" &&
    view.cannotWrite === null &&
    view.engine.role === "primary" &&
    view.engine.view?.cluster.mode !== "consensus"
  );
}

export function OfflineFor({ sinceMs }: Pick<Offline, "sinceMs">) {
  const [shownAtMs] = useState(() => performance.now());
  return `Offline for ${clockTime(useTicking(shownAtMs, true) - sinceMs)}`;
}

/** `text` is null if the student has to ask the lab to reconnect the site. */
type Advice = { readonly headline: string; readonly text: string | null };

export const howToReconnect = "Rejoin the same network. Keep this page open.";

function adviceOnVoting(view: RunningSeat, { is }: SeatVoting): Advice {
  const isConnected = view.server === "connected";
  const isHeld = isConnected && view.snapshot?.lesson?.act?.heldOffline?.includes(view.site);
  const status = isHeld ? "Still cut off." : "You’re offline.";
  const held = "The lab will reconnect your site automatically.";
  if (is === "opening" || is === "open" || is === "extended")
    return {
      headline: `${status}\n${is === "opening" ? "Get ready." : "Vote now."}`,
      text: isHeld ? held : "Your data centre still accepts writes. Keep this page open.",
    };
  if (isConnected && view.prompt !== "reconnect") return { headline: status, text: held };
  return { headline: `${status}\nReconnect now.`, text: isConnected ? null : howToReconnect };
}

export function offlineAdvice(view: RunningSeat, task: ActTask): Advice {
  if (view.act?.voting !== undefined) return adviceOnVoting(view, view.act.voting);
  const { offlineForMs, heldOffline } = view.snapshot?.lesson?.act ?? {};
  const isConnected = view.server === "connected";
  if (view.act !== null && !isTaskOpen(view.act))
    return isConnected
      ? { headline: "Still cut off.", text: "Watch the projector." }
      : { headline: "You’re offline.\nReconnect now.", text: howToReconnect };
  const isRequested =
    view.part === "site" && (offlineForMs !== undefined || view.podSnapshot?.byHand?.do === "isolate");
  const canSave = acceptsWritesOffline(view, task);
  const mustWrite = isRequested && canSave && hasNothingToMerge(view, task);
  const [verb, keepGoing] = task.do === "vote" ? ["Vote", "Keep voting."] : ["Write", "Keep writing."];
  const blocker = blockerLine(view);
  const secondLine =
    canSave && task.do !== "none" ? `\n${mustWrite && blocker !== null ? `${verb} now.` : keepGoing}` : "";
  if (isConnected && heldOffline?.includes(view.site))
    return {
      headline: `Still cut off.${secondLine}`,
      text: `${blocker?.detail ?? "You are back online, but the lab still has your site cut off."} It will reconnect you automatically.`,
    };
  if (view.prompt === "reconnect")
    return {
      headline: mustWrite ? `${verb} first.\nThen reconnect.` : "You’re offline.\nReconnect now.",
      text: isConnected
        ? null
        : mustWrite
          ? "Otherwise your site will have nothing to merge."
          : howToReconnect,
    };
  const status = canSave
    ? "Your data centre still accepts writes."
    : "This system needs a connection to accept writes.";
  const next = isRequested
    ? "Keep this page open, and reconnect when the projector says so."
    : "Keep this page open: it reconnects as soon as it can reach the lab server.";
  return {
    headline: `You’re offline.${secondLine}`,
    text: blocker?.detail ?? `${mustWrite ? `${verb} at least once while offline.` : status} ${next}`,
  };
}

/** The lab cannot tell an offline phone that its side has not written, so the phone has to notice. */
export function hasNothingToMerge({ offline, podSnapshot, act }: RunningSeat, task: ActTask): boolean {
  return (
    offline?.saved === 0 &&
    act?.voting === undefined &&
    task.do !== "none" &&
    podSnapshot !== null &&
    everySiteWrites(podSnapshot.view.cluster.mode)
  );
}

export function SavedHereOnly({ saved, task }: Pick<Offline, "saved"> & { readonly task: ActTask }) {
  return (
    <p role="status" className="shrink-0 text-xl leading-tight font-[550]">
      <b className="font-[650]">{saved}</b> {unitOfTask(task.do)}
      {saved === 1 ? "" : "s"} saved on this device only
    </p>
  );
}

const ClassHeadline = lazyComponent(async () => (await import("./class-figures")).ClassHeadline);

/** The result of an act about merging or load. */
export function comparisonOf(view: RunningSeat): ReactNode {
  const act = shownAct(view);
  const isCompared =
    act?.shows === "load" ? act.result?.load : act?.shows === "merge" && act.result?.merge?.votes;
  return isCompared ? <ClassHeadline view={view} /> : null;
}
