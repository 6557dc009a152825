import { type ReactNode, useContext } from "react";
import { Address, QrCode } from "@/app/_shared/join/qr-code";
import { describeAsleep } from "@/app/_shared/results/disruption-text";
import { describeUnreachable } from "@/app/_shared/results/result-text";
import { isUnreachable } from "@/app/_shared/site/presence";
import { cx } from "@/app/_shared/ui/cx";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import { studentsHere } from "../../_shared/lab/attendance";
import { JoinContext, JoinHint } from "./joining";
import { headlinedCities } from "./live-map";
import { lastPrimaryOf } from "./outage";
import { isAwaitingStudents, type Scene } from "./scene";
import { ShrinkToFit } from "./shrink-to-fit";

/** QR code and address for students who have closed their tab. */
export function RejoinCode({ className }: { readonly className: string }) {
  const { origin, code } = useContext(JoinContext);
  if (origin === null) return null;
  return (
    <section aria-label="How to rejoin" className={`shrink-0 text-center ${className}`}>
      <QrCode text={`${origin}/lab/${code}`} quiet={2} className="mx-auto size-84" />
      <p translate="no" className="mt-3 font-mono text-[4.75rem] leading-none font-strong">
        {code}
      </p>
      <Address url={origin} className="mt-2 font-sans text-[2.25rem] leading-[1.1] tracking-tight" />
    </section>
  );
}

/** Counts sleeping phones, or else names the unreachable cities, unless the scene names them all. Null if nobody is away. */
export function describeAbsences(lab: LabSnapshot, scene: Scene): string | null {
  const pods = "pod" in scene && scene.pod !== null ? [scene.pod] : lab.pods;
  const sites = pods.flatMap((pod) => pod.sites).filter(isUnreachable);
  // An unlocked lab shows its code in the footer, which is enough for a student without a site.
  const others = lab.locked ? lab.cities.filter(({ isHere, isBot }) => !isHere && !isBot) : [];
  const names = [...new Set([...sites, ...others].map(({ city }) => city))];
  const asleep = describeAsleep(lab);
  if (asleep !== null || names.length === 0 || scene.show === "by-hand" || scene.show === "editing")
    return asleep;
  const named = lab.lesson?.act?.voting === undefined ? citiesNamedIn(scene) : [];
  if (names.some((name) => !named.includes(name))) return describeUnreachable(names);
  return showsAddress(lab, scene) ? null : "Need to rejoin?";
}

function citiesNamedIn(scene: Scene): readonly string[] {
  if (scene.show === "connected") return headlinedCities(scene.pod);
  if (scene.show !== "outage" || scene.outage.replaced !== undefined) return [];
  const failed = lastPrimaryOf(scene.pod);
  return scene.pod.sites.flatMap(({ id, city }) => (id === failed ? city : []));
}

function showsAddress(lab: LabSnapshot, scene: Scene): boolean {
  if (scene.show === "by-hand") return scene.step.do === "restart" || scene.step.do === "heal";
  return scene.show === "lobby" || (scene.show === "connected" && isAwaitingStudents(lab));
}

type RejoinBarProps = { readonly lab: LabSnapshot; readonly scene: Scene; readonly text: string };

/** A one-line banner that says who is away and how to rejoin. Live scenes fill the screen, so they move down for it. */
export function RejoinBar({ lab, scene, text }: RejoinBarProps) {
  const isLive =
    !("act" in scene) &&
    !["lobby", "by-hand", "systems", "opening", "terms", "recap", "conclusion"].includes(scene.show);
  return (
    <aside
      aria-label="How to rejoin"
      className={cx(
        "fixed inset-x-0 top-0 z-10 flex flex-col bg-line px-24 text-[2.25rem] leading-[3rem] font-medium text-text portrait:static portrait:px-10 landscape:h-12",
        isLive && "landscape:[&+div_.stage]:pt-12",
      )}
    >
      <ShrinkToFit className="flex flex-wrap items-center justify-between gap-x-10">
        <span>{text}</span>
        {!showsAddress(lab, scene) && <JoinHint />}
      </ShrinkToFit>
    </aside>
  );
}

type RejoinRequest = { readonly title: string; readonly text: string };

/**
 * The side panel's text, or null for no panel. A result waits for the sites whose traces are `missing`. A pause lets
 * the teacher bring students back in any scene, for example after the server's address has changed.
 */
export function rejoinRequestOf(
  lab: LabSnapshot,
  scene: Scene,
  missing: readonly string[],
  origin: string | null,
): RejoinRequest | null {
  if (missing.length > 0)
    return {
      title: "Provisional",
      text: `${describeUnreachable(missing)}.${origin === null ? "" : " Reconnect now, or scan the code again."}`,
    };
  const isAnyoneAway = studentsHere(lab) < (lab.students?.joined ?? 0);
  if (!lab.frozen || !isAnyoneAway || origin === null || showsAddress(lab, scene)) return null;
  return { title: "Rejoin", text: "Disconnected? Scan this code." };
}

/** Shrinks the scene to make room for a request. */
export function RejoinPanel({
  request,
  children,
}: {
  readonly request: RejoinRequest | null;
  readonly children: ReactNode;
}) {
  return (
    <>
      <div className={cx(request !== null && "origin-left landscape:scale-78")}>{children}</div>
      {request !== null && (
        <aside className="inset-y-0 right-0 flex flex-col justify-center gap-8 bg-line px-6 py-10 text-[2.25rem] leading-tight font-medium text-text landscape:fixed landscape:w-[22%] landscape:pt-0 landscape:pb-24">
          <h2 className="font-strong text-[3.75rem] tracking-[-0.04em]">{request.title}</h2>
          <p>{request.text}</p>
          <RejoinCode className="w-full" />
        </aside>
      )}
    </>
  );
}
