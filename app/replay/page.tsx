import type { Metadata } from "next";
import { ReplayEntry } from "./_components/replay-entry";

export const metadata: Metadata = { title: "Replay a run" };

/** Replays a local file without uploading it. */
export default function ReplayPage() {
  return <ReplayEntry />;
}
