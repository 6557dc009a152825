import { X } from "lucide-react";
import { type MouseEvent, useEffect, useRef, useState } from "react";
import type { RunCommands } from "@/app/_shared/fault-controls/commands";
import { SiteIcon } from "@/app/_shared/site/site-mark";
import { markVariantOf, type SiteState, siteStateIn } from "@/app/_shared/site/site-state";
import { cx } from "@/app/_shared/ui/cx";
import { useSettled } from "@/app/_shared/ui/use-settled";
import type { HandStep } from "@/lib/protocol/lab/hand-step";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import { disklessSlotOf, tabMemory } from "@/lib/tab/disk/tab-memory";
import type { Student } from "./roster";
import { type FrameRef, SeatFrame, scriptIn } from "./seat-frame";

/** How long a closed tab's frame is kept if the server never confirms that its seat has left. */
const farewellMs = 1_000;

export type Control = HandStep["do"] | "vote";

type Props = {
  readonly lab: LabSnapshot;
  readonly frame: FrameRef;
  /** Undefined until the frame has a seat. */
  readonly student: Student | undefined;
  /** What the lesson or the guide is asking this student to do. */
  readonly request: Control | undefined;
  readonly run: RunCommands;
  readonly onChange: (student: Student) => void;
};

/** One student's browser tab: the seat in a frame, below a close button and a Wi-Fi switch. */
export function StudentTab({ lab, frame, student, request, run, onChange }: Props) {
  const city = lab.cities.find(({ site }) => site === student?.site);
  const name = city?.city ?? "Joining…";
  const isClosed = student?.isClosed === true;
  // Destroying a frame drops what its sockets have not sent, and with it the release of the lease.
  const isOverdue = useSettled(String(isClosed), farewellMs);
  const [isLeaving, setLeaving] = useState(false);
  // A tab that is reopened while its old frame lingers needs a new one.
  const [frameKey, setFrameKey] = useState(0);
  if (isLeaving && (!isClosed || !city?.isHere || isOverdue)) {
    setLeaving(false);
    setFrameKey(frameKey + 1);
  }
  const [isUnplugged, setUnplugged] = useState(false);
  const keyboard = useFocusHandOver(isClosed);
  // The Vote button is in the frame, whose document is replaced when the tab is reopened.
  useEffect(() => {
    frame.current?.contentDocument?.documentElement?.toggleAttribute("data-wants-vote", request === "vote");
  });

  function setClosed(event: MouseEvent, shouldClose: boolean): void {
    if (student === undefined) return;
    keyboard.note(event);
    if (shouldClose) scriptIn(frame)?.shutDown();
    setLeaving(shouldClose);
    setUnplugged(false);
    onChange({ ...student, isClosed: shouldClose });
  }

  const isIsolated = lab.pods.some(({ faults }) => faults.isolated.some((site) => site === city?.site));
  const { voting, heldOffline, step } = lab.lesson?.act ?? {};
  const isHeld = heldOffline?.some((site) => site === city?.site) === true;
  const isOnline = (!isIsolated || isHeld) && !isUnplugged;
  function toggleWifi(): void {
    if (city === undefined) return;
    // Like a real phone, it stays cut off until every Vote button has closed.
    if (isIsolated && voting?.offline.includes(city.site) && (voting.is !== "closed" || step === "break")) {
      scriptIn(frame)?.assist();
      return;
    }
    // The fault layer lies between sites. A seat without one has only its connection to the server.
    const needsFaultLayer = isOnline ? city.part === "site" : isIsolated;
    if (needsFaultLayer) void run("", { do: isOnline ? "isolate" : "reconnect", site: city.site });
    const shouldUnplug = isOnline && !needsFaultLayer;
    scriptIn(frame)?.setConnected(!shouldUnplug);
    setUnplugged(shouldUnplug);
  }

  return (
    <section
      aria-label={name}
      data-node={student?.site}
      className={cx(
        "@container flex size-full min-h-0 flex-col overflow-hidden rounded-2xl border border-outline bg-surface",
        lab.lesson !== null && request !== undefined && "ring-4 ring-text",
        lab.lesson === null &&
          !isClosed &&
          lab.pods[0]?.situation.primary === student?.site &&
          "ring-3 ring-primary",
      )}
    >
      <div className="flex h-11 @max-[13rem]:pl-0.5 shrink-0 items-center bg-sunken pr-1 pl-2">
        <SiteIcon
          state={isClosed ? "dead" : markOf(lab, student)}
          variant={lab.pods[0] && markVariantOf(lab.pods[0].view)}
          className="size-6 shrink-0 @max-[13rem]:hidden"
        />
        <h2 className="ml-1.5 min-w-0 flex-1 truncate text-base @max-[13rem]:text-note font-strong">
          {name}
        </h2>
        {city !== undefined && !isClosed && (
          <>
            <WifiSwitch
              city={name}
              isOn={isOnline}
              isWanted={request === "isolate" || request === "heal"}
              onToggle={toggleWifi}
            />
            <button
              ref={keyboard.target}
              type="button"
              aria-label={`Close ${name}`}
              title={`Close ${name}`}
              data-wanted={request === "crash" || undefined}
              className={`${controlClass} w-9 justify-center`}
              onClick={(event) => setClosed(event, true)}
            >
              <X aria-hidden="true" className="size-4.5" />
            </button>
          </>
        )}
      </div>
      {(!isClosed || isLeaving) && (
        <div hidden={isClosed} className="min-h-0 flex-1">
          <SeatFrame
            key={frameKey}
            frame={frame}
            code={lab.code}
            seatId={student?.seatId}
            title={city === undefined ? "A student’s tab" : `${name}’s tab`}
            onSeated={(seated) => onChange({ ...seated, isClosed })}
          />
        </div>
      )}
      {isClosed && (
        <div className="flex flex-1 flex-col items-center justify-center gap-2 bg-sunken p-2 text-center">
          <p className="text-base text-muted @max-[13rem]:text-note">
            This tab is closed.{" "}
            {tabMemory.find(disklessSlotOf(student.seatId))
              ? "This browser kept no disk for it."
              : "Its disk is kept."}
          </p>
          <button
            ref={keyboard.target}
            type="button"
            data-wanted={request === "restart" || request === "heal" || undefined}
            className="min-h-12 rounded-2xl border-2 border-text bg-surface px-5 text-words font-strong data-wanted:bg-text data-wanted:text-canvas @max-[13rem]:px-2 @max-[13rem]:text-note"
            onClick={(event) => !isLeaving && setClosed(event, false)}
          >
            Reopen {name}
          </button>
        </div>
      )}
    </section>
  );
}

const controlClass =
  "flex h-9 shrink-0 items-center rounded-full hover:bg-line data-wanted:bg-surface data-wanted:ring-3";

function WifiSwitch({
  city,
  isOn,
  isWanted,
  onToggle,
}: {
  readonly city: string;
  readonly isOn: boolean;
  readonly isWanted: boolean;
  readonly onToggle: () => void;
}) {
  return (
    <button
      type="button"
      role="switch"
      aria-checked={isOn}
      aria-label={`Wi-Fi ${city}`}
      data-wanted={isWanted || undefined}
      className={`${controlClass} gap-x-1 px-2 text-base @max-[13rem]:flex-col @max-[13rem]:text-xs`}
      onClick={onToggle}
    >
      Wi-Fi
      <svg viewBox="0 0 30 18" aria-hidden="true" className="h-4.5 stroke-current" strokeWidth="2">
        <rect
          x="1"
          y="1"
          width="28"
          height="16"
          rx="8"
          className={isOn ? "fill-replica stroke-replica" : "fill-none"}
        />
        <circle
          cx={isOn ? 21 : 9}
          cy="9"
          r="5.5"
          className={cx("stroke-none", isOn ? "fill-replica-ink" : "fill-current")}
        />
      </svg>
    </button>
  );
}

/** The same symbol as on the projector's map. */
function markOf({ cities, pods: [pod] }: LabSnapshot, student: Student | undefined): SiteState {
  const site = pod?.sites.find(({ id }) => id === student?.site);
  if (pod !== undefined && site !== undefined) return siteStateIn(site, pod.view);
  const city = cities.find((each) => each.site === student?.site);
  return !city?.isHere ? "empty" : city.part === "customer" ? "customer" : "learner";
}

/** Close and Reopen replace each other, so the keyboard's focus has to be passed from one to the other. */
function useFocusHandOver(isClosed: boolean) {
  const target = useRef<HTMLButtonElement>(null);
  const wasKeyboard = useRef(false);
  // biome-ignore lint/correctness/useExhaustiveDependencies: `target` is the other button whenever this changes.
  useEffect(() => {
    if (wasKeyboard.current) target.current?.focus();
  }, [isClosed]);
  return {
    target,
    note(event: MouseEvent): void {
      wasKeyboard.current = event.detail === 0;
    },
  };
}
