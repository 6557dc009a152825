import type { Metadata } from "next";
import { normaliseLabCode } from "@/app/_shared/join/join-url";
import { InlineScript } from "@/app/_shared/server/inline-script";
import { loadWatchdogScript } from "../_components/load-watchdog";
import { SeatEntry } from "../_components/seat-page";

type Params = { readonly params: Promise<{ readonly code: string }> };

export async function generateMetadata({ params }: Params): Promise<Metadata> {
  return { title: `Lab ${normaliseLabCode((await params).code)}` };
}

/** The student's page. Each tab runs one site. */
export default async function LabPage({ params }: Params) {
  const code = normaliseLabCode((await params).code);
  return (
    <div data-seat>
      <InlineScript code={loadWatchdogScript} />
      <SeatEntry code={code} />
    </div>
  );
}
