import { type CSSProperties, createContext, useContext } from "react";
import { displayUrl } from "@/app/_shared/join/join-url";
import { Address, QrCode } from "@/app/_shared/join/qr-code";

/** The origin at which phones reach this server, if any, the lab code, and whether a notice already shows them. */
export const JoinContext = createContext({ origin: null as string | null, code: "", hasRejoinNotice: false });

/**
 * The QR code, lab code and address. Sized in em: at 1 rem it fills the projector's height. A long address, such as a
 * tunnel's, shrinks first, and then takes room from the QR code.
 */
export function HowToJoin({ className }: { readonly className: string }) {
  const { origin, code } = useContext(JoinContext);
  if (origin === null) return null;
  return (
    <section
      aria-label="How to join"
      style={{ "--characters": displayUrl(origin).length } as CSSProperties}
      className={`flex w-[35em] shrink-0 flex-col ${className}`}
    >
      <QrCode text={`${origin}/lab/${code}`} quiet={2} className="-m-[2.375em] size-[39.75em] min-h-0" />
      <p
        translate="no"
        className="mt-[0.32em] -ml-[0.04em] font-mono text-[10.25em] leading-none font-strong tracking-tight whitespace-nowrap"
      >
        {code}
      </p>
      <Address
        url={origin}
        className="mt-[0.33em] font-sans text-[length:clamp(2.25rem,63em/var(--characters),3em)] leading-[1.1]"
      />
    </section>
  );
}

/** One-line joining instructions for latecomers. */
export function JoinHint() {
  const { origin, code } = useContext(JoinContext);
  if (origin === null) return null;
  return (
    <span className="wrap-anywhere">
      Join <span translate="no">{displayUrl(origin)}</span> with{" "}
      <b translate="no" className="ml-3 font-mono font-strong tracking-[0.06em]">
        {code}
      </b>
    </span>
  );
}
