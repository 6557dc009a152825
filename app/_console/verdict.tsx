"use client";
import { useState } from "react";
import { whyAllWait } from "@/lib/picture/hints";
import { siteCondition } from "@/lib/protocol/faults";
import type { LabPicture, PodPicture, SitePicture } from "@/lib/protocol/lab/picture";
import { riftHeadline } from "../_screen/words";
import { primaryTerm } from "../_site/names";
import type { Action } from "./commands";

type VerdictProps = {
  readonly lab: LabPicture;
  readonly pod: PodPicture | null;
  readonly server: "connected" | "away";
  readonly latest: Action | undefined;
};

/**
 * The status line above the map. Shows the outcome of the teacher's last action until a new primary takes over, and
 * otherwise the cluster's state or a usage hint.
 */
export function Verdict({ lab, pod, server, latest }: VerdictProps) {
  const leader = pod?.sites.find(({ id }) => id === pod.view.primary);
  const { lesson, teacher } = lab;
  const away = lab.cities.filter(({ isHere }) => !isHere).length;
  const at = `${pod?.id} ${lesson?.act?.step} ${teacher?.next} ${away}`;
  const [told, setTold] = useState({ id: latest?.id, leader: leader?.id, at });
  if (told.id !== latest?.id) setTold({ id: latest?.id, leader: leader?.id, at });
  // The last action is out of date once the lesson advances or injects a fault, or a tab leaves or returns.
  const isPast = told.at !== at;
  const news = !isPast && latest?.state === "done" && leader !== undefined && leader.id !== told.leader;
  return (
    <p role="status" className="text-[1.625rem] leading-tight font-strong tracking-[-0.03em] text-balance">
      {news && server === "connected"
        ? `${leader.city} is the new ${primaryTerm(pod)}.`
        : sentence({ lab, pod, server, latest: isPast ? undefined : latest })}
    </p>
  );
}

function sentence({ lab, pod, server, latest }: VerdictProps): string {
  if (server === "away") return "The lab server is unreachable. Reconnecting…";
  if (latest?.state === "refused") return `That did not work. ${latest.note}`;
  if (lab.frozen) return "The class is paused.";
  // Lesson commands have no text, because the lesson plan already shows their effect.
  const isTold = latest !== undefined && latest.text !== "";
  if (isTold && latest.state === "pending") return `${latest.text}…`;
  const stuck = pod === null ? null : whyAllWait(pod);
  if (stuck !== null) return stuck;
  if (isTold) return [latest.follows ?? `${latest.text}.`, latest.note].filter(Boolean).join(" ");
  if (lab.lesson?.isOver === true) return "The class report is ready.";
  if (pod === null) return "Cities light up as students join.";
  if (pod.sites.every(({ status }) => status === "empty")) return "Nobody is here yet.";
  if (pod.outage !== null && pod.outage.firstOkMs === null) return "Nobody can write.";
  if (pod.sides.length > 0) return riftHeadline(pod.sides);
  // Sites that are still connecting are not down.
  const isForming = lab.lesson?.act?.isForming === true;
  return (isForming ? null : brokenWords(pod)) ?? "Drag across the map to partition it";
}

/** Beyond this many faults, only the first is described and the rest are counted. */
const mostTold = 2;

/**
 * Describes the active site faults, or returns null. Covers faults that this console did not see being injected:
 * before a reload, from a second console or by the lesson.
 */
function brokenWords(pod: PodPicture): string | null {
  const sentences = pod.sites.flatMap((site) => wordsOf(pod, site) ?? []);
  if (sentences.length === 0) return null;
  const leader = pod.sites.find(({ id }) => id === pod.view.primary);
  // There is space to name the primary too, unless it is the faulty site.
  if (sentences.length === 1 && leader !== undefined && wordsOf(pod, leader) === null)
    return `${sentences[0]} ${leader.city} is the ${primaryTerm(pod)}.`;
  return sentences.length <= mostTold
    ? sentences.join(" ")
    : `${sentences[0]} ${sentences.length - 1} more cities have faults.`;
}

function wordsOf({ faults }: PodPicture, { id, city, status, isUnreachable }: SitePicture): string | null {
  const { paused, skewMs } = siteCondition(faults, id);
  if (isUnreachable) return `${city} is unreachable.`;
  if (status === "dead") return `${city} is down.`;
  if (paused) return `${city} is paused.`;
  if (skewMs === 0) return null;
  return `${city}'s clock is ${Math.abs(skewMs) / 1000} s ${skewMs > 0 ? "fast" : "slow"}.`;
}
