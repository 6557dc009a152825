import { Pause, Play } from "lucide-react";
import type { PropsWithChildren } from "react";
import type { RunCommands } from "@/app/_shared/fault-controls/commands";
import { TeacherLink } from "@/app/_shared/lab/teacher-link";
import { cx } from "@/app/_shared/ui/cx";
import { Wordmark } from "@/app/_shared/ui/wordmark";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import { isSiteRunning } from "@/lib/protocol/view";

export function Brand({ code, onCode }: { readonly code: string; readonly onCode: () => void }) {
  return (
    <div className="flex items-center justify-between gap-4">
      <Wordmark />
      <button
        type="button"
        title="Join link and lab settings"
        className="font-mono text-words font-strong tracking-[0.05em]"
        onClick={onCode}
      >
        <span translate="no">{code}</span>
      </button>
    </div>
  );
}

const buttonShape =
  "inline-flex min-h-11 items-center justify-center gap-2 rounded-[0.875rem] bg-surface px-4 text-base font-city whitespace-nowrap";
export const toolbarButtonClass = `${buttonShape} inset-ring-[1.5px] inset-ring-outline`;

/** On a phone, pins Heal to the bottom of the screen beside Next. */
const besideNextClass =
  "max-lg:fixed max-lg:bottom-4 max-lg:left-4 max-lg:z-20 max-lg:min-h-18 max-lg:w-26 max-lg:rounded-[1.625rem] max-lg:px-2 max-lg:leading-tight max-lg:whitespace-normal";

type Props = {
  readonly lab: LabSnapshot;
  readonly screenUrl: string;
  readonly run: RunCommands;
  readonly onHeal: () => void;
};

/** The projector needs a copy of this tab's storage, which has its clicker's key. */
const withKey = { target: "_blank", rel: "opener" };

/** Before the first act there is nothing to pause or heal. `isNext`: the projector has yet to be opened. */
export function LobbyToolbar({
  lab,
  labKey,
  screenUrl,
  isNext,
  onOpen,
}: Props & { readonly labKey: string; readonly isNext: boolean; readonly onOpen: () => void }) {
  return (
    <div className="flex flex-wrap items-center gap-2.5">
      <a
        href={screenUrl}
        {...withKey}
        className={
          isNext
            ? "inline-flex min-h-18 items-center rounded-[1.625rem] bg-text px-6 text-xl font-strong tracking-[-0.03em] text-canvas lg:min-h-21 lg:px-8 lg:text-[2.125rem]"
            : toolbarButtonClass
        }
        onClick={onOpen}
      >
        Open the projector
      </a>
      <TeacherLink
        href={`/practice?from=${lab.code}`}
        lab={lab}
        labKey={labKey}
        title="Teach it to four students in one window"
        className={toolbarButtonClass}
      >
        Rehearse
      </TeacherLink>
    </div>
  );
}

/** Controls that affect the whole class. */
export function Toolbar({ lab, screenUrl, run, onHeal, children }: PropsWithChildren<Props>) {
  const isBroken =
    !lab.lesson?.act?.isForming &&
    lab.pods.some(({ situation, sites }) => situation.is !== "healthy" && sites.some(isSiteRunning));
  return (
    <div className="flex flex-wrap items-center gap-2.5 max-lg:order-3 max-lg:mt-3">
      <a href={screenUrl} {...withKey} className={toolbarButtonClass}>
        Open the projector
      </a>
      <button
        type="button"
        data-paused={lab.frozen || undefined}
        className={`${toolbarButtonClass} data-paused:bg-text data-paused:text-canvas`}
        onClick={() =>
          void (lab.frozen
            ? run("The class has resumed", { do: "unfreeze" })
            : run("The class is paused", { do: "freeze" }))
        }
      >
        {lab.frozen ? (
          <Play aria-hidden="true" className="size-4.5" />
        ) : (
          <Pause aria-hidden="true" className="size-4.5" />
        )}
        {lab.frozen ? "Resume class" : "Pause the class"}
      </button>
      <button
        type="button"
        className={cx(
          isBroken ? `${buttonShape} font-strong inset-ring-3 inset-ring-text` : toolbarButtonClass,
          lab.lesson !== null && besideNextClass,
        )}
        onClick={onHeal}
      >
        Heal everything
      </button>
      {children}
    </div>
  );
}
