"use client";
import { useEffect, useState } from "react";
import { watchStorage } from "@/app/_shared/drafts/watch-storage";
import { formatExpiry } from "@/app/_shared/lab/expiry";
import {
  forgetIfEnded,
  forgetLab,
  type RememberedLab,
  rememberedLabs,
} from "@/app/_shared/lab/remembered-labs";
import { ConfirmButton } from "@/app/_shared/ui/confirm";
import { cx } from "@/app/_shared/ui/cx";

/** Links back to the consoles that this browser has opened. Renders nothing if there are none. */
export function RunningLabs({ className }: { readonly className?: string }) {
  const { labs, forget } = useRunningLabs();
  if (labs.length === 0) return null;
  return (
    <section
      aria-label="Your running labs"
      className={cx("rounded-2xl border border-line bg-surface px-4 pt-3 pb-1 text-base", className)}
    >
      <h2 className="font-strong">Your running labs</h2>
      <ul className="-mx-1 max-h-39 overflow-y-auto px-1">
        {labs.map(({ code, title, expiresAt }) => (
          <li key={code} className="flex items-center gap-2 py-1">
            <a href={`/console/${code}`} className="flex min-h-11 min-w-0 flex-1 items-center gap-3">
              <span translate="no" className="font-mono font-strong">
                {code}
              </span>
              <span className="min-w-0">
                <span className="block truncate underline underline-offset-4">
                  {title || "Open the console"}
                </span>
                <span className="block text-note text-muted">Expires {formatExpiry(expiresAt)}</span>
              </span>
            </a>
            <ConfirmButton
              tone="quiet"
              text="Forget"
              label={`Forget lab ${code}`}
              question="Forget this lab in this browser?"
              explain="The lab keeps running, but you will need its console link to control it. On a shared computer, also close the console."
              confirm="Forget it"
              onConfirm={() => forget(code)}
            />
          </li>
        ))}
      </ul>
    </section>
  );
}

function useRunningLabs() {
  const [labs, setLabs] = useState<readonly RememberedLab[]>([]);
  useEffect(() => {
    const refresh = () => setLabs(rememberedLabs());
    void Promise.all(rememberedLabs().map(forgetIfEnded)).then(refresh);
    return watchStorage(refresh);
  }, []);
  function forget(code: string): void {
    forgetLab(code);
    setLabs(rememberedLabs());
  }
  return { labs, forget };
}
