import type { Metadata } from "next";
import { normaliseLabCode } from "../../_join/join-url";
import { loadWatchdogScript } from "../../_seat/load-watchdog";
import { SeatEntry } from "../../_seat/seat-page";
import { InlineScript } from "../../_server/inline-script";

type Params = { readonly params: Promise<{ readonly code: string }> };

export async function generateMetadata({ params }: Params): Promise<Metadata> {
  return { title: `Lab ${normaliseLabCode((await params).code)}` };
}

/** The student's page. Each tab runs one site. */
export default async function LabPage({ params }: Params) {
  const code = normaliseLabCode((await params).code);
  return (
    <>
      <InlineScript code={loadWatchdogScript} />
      <SeatEntry code={code} />
    </>
  );
}
