import { useEffect, useState } from "react";
import type { OpenedLab } from "@/app/_shared/framed-seats/own-lab";
import type { PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { tabMemory } from "@/lib/tab/disk/tab-memory";
import { guideOf } from "./guide";
import { dropsAfter, noDrops } from "./story";

/** The guide, with what it has to remember. The steps that are done survive a reload. */
export function useGuide(
  { snapshot: lab, server }: OpenedLab["view"],
  pod: PodSnapshot,
  tabs: { readonly isReady: boolean; readonly areAllClosed: boolean },
) {
  const slot = `tried:${lab.code}`;
  const [done, setDone] = useState<readonly string[]>(() => tabMemory.find(slot)?.split("\n") ?? []);
  useEffect(() => void tabMemory.save(slot, done.join("\n")), [slot, done]);
  const [read, setRead] = useState<string | null>(null);
  const [lastDrops, setDrops] = useState(noDrops);
  const drops = dropsAfter(lastDrops, lab, pod);
  if (drops !== lastDrops) setDrops(drops);
  const guide = guideOf(lab, pod, { isServerAway: server === "away", ...tabs, drops, done, read });
  if (guide.done.length > done.length) setDone(guide.done);
  return { guide, moveOn: () => setRead(guide.outcome ?? null) };
}
