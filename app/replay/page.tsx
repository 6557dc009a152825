import type { Metadata } from "next";
import { ReplayEntry } from "../_replay/replay-entry";

export const metadata: Metadata = { title: "Replay a run" };

/** A recorded run from a file, which stays in this tab. */
export default function ReplayPage() {
  return <ReplayEntry />;
}
