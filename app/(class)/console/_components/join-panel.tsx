"use client";
import { type ReactNode, useState } from "react";
import { joinOrigin, useJoinOrigins } from "@/app/_shared/join/join-origins";
import { displayUrl, isLoopback, originOf } from "@/app/_shared/join/join-url";
import { Address, QrCode } from "@/app/_shared/join/qr-code";
import { buttonClass } from "@/app/_shared/ui/button";
import { copyText } from "@/app/_shared/ui/clipboard";
import { SelectField, TextField } from "@/app/_shared/ui/field";

const otherAddress = "other";

/** State of the picker for the server address that students use. */
export type JoinAddress = {
  /** Origin for the QR code and join links. */
  readonly origin: string;
  /** The teacher has not chosen an address, so `origin` follows the network. */
  readonly isAutomatic: boolean;
  readonly warning?: string | undefined;
  readonly tunnelConnections?: number | undefined;
  readonly isTunnelDown?: boolean | undefined;
  readonly known: readonly { readonly value: string; readonly text: string }[];
  readonly picked: string;
  readonly typed: string;
  readonly pick: (choice: string) => void;
  readonly type: (address: string) => void;
};

/**
 * Lists the server's addresses, most likely first, and tracks the teacher's choice. On `localhost` it defaults to the
 * first address that other devices can reach.
 */
export function useJoinAddress(code: string): JoinAddress {
  const origins = useJoinOrigins(code);
  const [choice, setChoice] = useState<string | null>(null);
  const [typed, setTyped] = useState("");
  const best = joinOrigin(origins, null);
  const known = [...new Set([best, ...origins.current, location.origin])];
  const picked = choice === otherAddress ? choice : joinOrigin(origins, choice);
  const typedOrigin = originOf(typed.includes("://") ? typed : `http://${typed}`);
  return {
    origin: picked === otherAddress ? (typedOrigin ?? best) : picked,
    isAutomatic: picked !== choice,
    warning: origins.warning,
    tunnelConnections: origins.tunnelConnections,
    isTunnelDown: origins.isTunnelDown,
    known: known.map((value) => ({ value, text: addressText(value, origins.adapters?.[value]) })),
    picked,
    typed,
    pick: setChoice,
    type: setTyped,
  };
}

type JoinProps = { readonly code: string; readonly address: JoinAddress };

/** How to join, followed by the offer of bots in `children`. */
export function JoinCard({
  className,
  children,
  ...join
}: JoinProps & { readonly className: string; readonly children: ReactNode }) {
  return (
    <div
      className={`grid h-fit justify-items-start gap-4 rounded-2xl border border-line bg-surface p-5 ${className}`}
    >
      <JoinPanel {...join} />
      {children}
    </div>
  );
}

/** The lab code, join link and QR code, with an address picker. */
export function JoinPanel({ code, address }: JoinProps) {
  const joinUrl = `${address.origin}/lab/${code}`;
  if (address.isTunnelDown) return <p>Students cannot join while the tunnel is down.</p>;
  return (
    <section aria-label="How to join" className="w-full max-w-[27rem]">
      <div className="flex items-center gap-4">
        <QrCode text={joinUrl} className="size-29 shrink-0 rounded-xl border border-line" />
        <div className="min-w-0">
          <p translate="no" className="font-mono text-section font-strong tracking-[0.05em]">
            {code}
          </p>
          <Address url={joinUrl} className="mt-1 text-note text-muted" />
          <CopyButton key={joinUrl} text={joinUrl} />
        </div>
      </div>
      <StudentTabLink code={code} address={address} className={`mt-3 ${buttonClass("plain", "normal")}`} />
      {address.warning && <p className="mt-3 text-note font-strong wrap-anywhere">{address.warning}</p>}
      {isLoopback(address.origin) && (
        <p className="mt-3 text-note">
          This address only works on this computer. Choose one that students can reach.
        </p>
      )}
      <details className="mt-3" open={isLoopback(address.origin)}>
        <summary className="w-fit text-note text-muted">Use another address</summary>
        <div className="mt-2 grid gap-3">
          <SelectField
            label="Address for students"
            value={address.picked}
            onChange={(event) => address.pick(event.target.value)}
            options={[...address.known, { value: otherAddress, text: "another address…" }]}
          />
          {address.picked === otherAddress && (
            <TextField
              label="Address students can reach"
              mono
              placeholder="192.168.1.20:3000"
              value={address.typed}
              onChange={(event) => address.type(event.target.value)}
            />
          )}
          <p className="text-caption text-muted">
            If phones cannot open the link, check that they are on the same network and that this computer's
            firewall allows Node.js. Docker and VPN addresses will not work.{" "}
            <a href="/check" target="_blank" rel="noreferrer" className="text-text underline">
              Run the room check
            </a>
          </p>
          <p className="text-caption text-muted">
            On Android, allow “Nearby devices” and turn off mobile data. In Safari, continue past the Not
            Secure Connection Warning.{" "}
            <a
              href="/docs/joining#troubleshooting"
              target="_blank"
              rel="noreferrer"
              className="text-text underline"
            >
              Troubleshooting
            </a>
          </p>
        </div>
      </details>
    </section>
  );
}

/** Uses the students' address: a browser stores seats by origin, and the join link must bring a closed tab back. */
export function StudentTabLink({ code, address, className }: JoinProps & { readonly className: string }) {
  return (
    <a href={`${address.origin}/lab/${code}#new`} target="_blank" rel="noreferrer" className={className}>
      Open a student tab
    </a>
  );
}

function addressText(origin: string, adapter: string | undefined): string {
  const note = isLoopback(origin) ? "this computer only" : adapter;
  return note === undefined ? displayUrl(origin) : `${displayUrl(origin)} (${note})`;
}

function CopyButton({ text }: { readonly text: string }) {
  const [label, setLabel] = useState("Copy link");
  async function copy(): Promise<void> {
    setLabel((await copyText(text)) ? "Copied" : "Copy the address above by hand");
  }
  return (
    <button type="button" className="mt-1 text-note font-city underline" onClick={() => void copy()}>
      <span aria-live="polite">{label}</span>
    </button>
  );
}
