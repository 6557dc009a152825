import { useEffect, useState } from "react";
import type { FrameRef } from "@/app/_shared/framed-seats/seat-frame";
import { scriptIn } from "@/app/_shared/framed-seats/seat-frame";
import { votesKey } from "@/lib/protocol/lab/holding";
import { tabMemory } from "@/lib/tab/disk/tab-memory";
import type { SeatScript } from "@/lib/tab/scripting";
import type { LabClient } from "@/lib/tab/view-model";
import { withoutFencing } from "./steps";

const firstVotes = 3;
const pollMs = 100;

/** Turns off a new lab's fencing and casts a few votes, so that there is something to lose. True once done. */
export function useFirstVotes(code: string, client: LabClient, frames: readonly FrameRef[]): boolean {
  const slot = `voted:${code}`;
  const [isDone, setDone] = useState(() => tabMemory.find(slot) !== null);
  useEffect(() => {
    if (isDone) return;
    let isBusy = false;
    let configured: Promise<unknown> | undefined;
    async function advance(): Promise<void> {
      const scripts = frames.flatMap((frame) => scriptIn(frame) ?? []);
      await Promise.all(scripts.map(({ ready }) => ready));
      const hasVotes = (script: SeatScript) => Number(script.state().keys[votesKey]) >= firstVotes;
      const primary = scripts.find((script) => script.state().role === "primary");
      if (primary === undefined) return;
      configured ??= client.command({ do: "configure", cluster: withoutFencing });
      await configured;
      if (!hasVotes(primary))
        await client.command({
          do: "op",
          session: "first-votes",
          site: primary.site,
          op: { f: "increment", key: votesKey, by: 1 },
        });
      if (scripts.filter(hasVotes).length < frames.length) return;
      tabMemory.save(slot, "true");
      setDone(true);
    }
    const timer = setInterval(() => {
      if (isBusy) return;
      isBusy = true;
      // If a seat is refused, its own page says why.
      advance()
        .catch(() => setDone(true))
        .finally(() => {
          isBusy = false;
        });
    }, pollMs);
    return () => clearInterval(timer);
  }, [slot, client, frames, isDone]);
  return isDone;
}
