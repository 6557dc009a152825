import { type ReactNode, useContext } from "react";
import { displayUrl } from "@/app/_shared/join/join-url";
import { QrCode } from "@/app/_shared/join/qr-code";
import { describeAsleep } from "@/app/_shared/results/disruption-text";
import { describeUnreachable } from "@/app/_shared/results/result-text";
import { cx } from "@/app/_shared/ui/cx";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import { JoinContext, JoinHint } from "./joining";

/** QR code and address for students who have closed their tab. */
export function RejoinCode({ className }: { readonly className: string }) {
  const { origin, code } = useContext(JoinContext);
  return (
    <section aria-label="How to rejoin" className={`shrink-0 text-center ${className}`}>
      <QrCode text={`${origin}/lab/${code}`} quiet={2} className="mx-auto size-84" />
      <p translate="no" className="mt-3 font-mono text-[4.75rem] leading-none font-strong">
        {code}
      </p>
      <p translate="no" className="mt-2 text-[2.25rem] leading-tight tracking-tight wrap-anywhere">
        {displayUrl(origin)}
      </p>
    </section>
  );
}

/** A one-line banner that counts sleeping phones, or else names unreachable cities, and says how to rejoin. */
export function RejoinBar({
  lab,
  namesCities,
}: {
  readonly lab: LabSnapshot;
  readonly namesCities: boolean;
}) {
  const sites = lab.pods.flatMap((pod) => pod.sites).filter(({ isUnreachable }) => isUnreachable);
  // An unlocked lab shows its code in the footer, which is enough for a student without a site.
  const others = lab.locked ? lab.cities.filter(({ isHere, isBot }) => !isHere && !isBot) : [];
  const names = [...new Set([...sites, ...others].map(({ city }) => city))];
  const text = describeAsleep(lab) ?? (namesCities && names.length > 0 ? describeUnreachable(names) : null);
  if (text === null) return null;
  return (
    <aside
      aria-label="How to rejoin"
      className="fixed inset-x-0 top-0 z-10 flex flex-wrap justify-between gap-x-10 bg-sand px-24 text-[2.25rem] leading-[3rem] font-medium text-text portrait:static portrait:px-10"
    >
      <span>{text}</span>
      <JoinHint />
    </aside>
  );
}

/** While some sites' traces are missing, shrinks the result and adds a panel that asks those students to reconnect. */
export function Provisional({
  missing,
  children,
}: {
  readonly missing: readonly string[];
  readonly children: ReactNode;
}) {
  return (
    <>
      <div className={cx(missing.length > 0 && "origin-left landscape:scale-78")}>{children}</div>
      {missing.length > 0 && (
        <aside className="inset-y-0 right-0 flex flex-col justify-center gap-8 bg-sand px-6 py-10 text-[2.25rem] leading-tight font-medium text-text landscape:fixed landscape:w-[22%]">
          <h2 className="font-strong text-[3.75rem] tracking-[-0.04em]">Provisional</h2>
          <p>{describeUnreachable(missing)}. Reconnect now, or scan the code again.</p>
          <RejoinCode className="w-full" />
        </aside>
      )}
    </>
  );
}
