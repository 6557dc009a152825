"use client";

import { Pause, WifiOff } from "lucide-react";
import { type CSSProperties, useEffect, useRef, useState } from "react";
import { everySiteWrites } from "@/lib/protocol/deciders";
import type { PodSiteSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { textWidth } from "../map/labels";
import { mayBeWriting } from "../site/presence";
import { SiteIcon } from "../site/site-mark";
import { describeSite, markVariantOf } from "../site/site-state";
import { cx } from "../ui/cx";
import { awaitedClass, markStateOf } from "./row";
import { newestPrimaryOf } from "./rows";

type Props = {
  readonly site: PodSiteSnapshot;
  readonly pod: PodSnapshot;
  /** The index of its side of the partition, whose colour it lights up in. */
  readonly side: number | null;
  readonly isIsolated: boolean;
  readonly isAwaited: boolean;
  /** Its own figure, where no bar can stand for a whole side. */
  readonly note: string | undefined;
  readonly onChoose: (() => void) | undefined;
};

/** Longer than the interval between a site's uploads, so that steady voting does not flash. */
const litMs = 1_100;

/** True for a moment after `count` has grown. */
function useHasGrown(count: number): boolean {
  const [hasGrown, setHasGrown] = useState(false);
  const previous = useRef(count);
  useEffect(() => {
    setHasGrown(count > previous.current);
    previous.current = count;
    const timer = setTimeout(() => setHasGrown(false), litMs);
    return () => clearTimeout(timer);
  }, [count]);
  return hasGrown;
}

/** On a filled tile, a mark in its usual colour would vanish. */
const invertedMark =
  "[--primary-ink:var(--text)] [--primary:var(--canvas)] [--replica-ink:var(--text)] [--replica:var(--canvas)]";
const litLooks = ["bg-ice-cliff text-canvas", "bg-sand-cliff text-canvas", "bg-heath-cliff text-canvas"];

/** A site in a large class: its city, its role and its state. */
export function Tile({ site, pod, side, isIsolated, isAwaited, note, onChoose }: Props) {
  const isLit = useHasGrown(site.saved ?? 0);
  const state = markStateOf(site, pod);
  const isOffline = isIsolated || mayBeWriting(site, pod);
  const isReplaced = site.presence === "silent" && newestPrimaryOf(pod.sites) !== undefined;
  const isPrimary = state === "primary" && !isReplaced && !everySiteWrites(pod.view.cluster.mode);
  function look(): string {
    if (isPrimary)
      return cx("bg-primary font-strong text-primary-ink", isLit && "ring-[0.18em] ring-replica");
    if (isLit) return litLooks[side ?? -1] ?? "bg-replica text-replica-ink";
    if (isOffline) return "outline-[0.08em] -outline-offset-[0.08em] outline-dashed outline-outline";
    return state === "dead" && !isAwaited
      ? "text-muted in-[.stage]:text-outline inset-ring-[0.08em] inset-ring-line"
      : "bg-[light-dark(var(--surface),var(--line))]";
  }
  const Icon = isOffline ? WifiOff : site.presence === "paused" && Pause;
  const Tag = onChoose ? "button" : "div";
  return (
    <li data-tile={site.id} data-lit={isLit || undefined} className="@container grid grid-cols-1">
      <Tag
        {...(onChoose && { type: "button", onClick: onChoose })}
        style={{ "--name": textWidth(site.city) } as CSSProperties}
        className={cx(
          "relative flex min-h-[max(1.5em,24px)] items-center gap-[0.1em] rounded-[0.38em] px-[0.15em] text-left text-[length:min(var(--tile),15.4cqw)] transition-colors print-exact",
          look(),
          isAwaited && `${awaitedClass} font-strong`,
          onChoose && "cursor-pointer hover:underline",
        )}
      >
        {Icon ? (
          <Icon aria-hidden="true" strokeWidth={2.5} className="size-[1.15em] shrink-0 p-[0.12em]" />
        ) : (
          <SiteIcon
            state={site.presence === "silent" ? "suspect" : state}
            variant={markVariantOf(pod.view)}
            className={cx("size-[1.15em] shrink-0", (isPrimary || isLit) && invertedMark)}
          />
        )}
        <span className="sr-only">
          {describeSite(site, pod)}
          {isAwaited && ", awaited"}.{" "}
        </span>
        <span className="min-w-0">
          {/* A long name is set smaller, because a student must be able to read all of it. */}
          <span
            aria-hidden="true"
            className="block text-[length:min(1em,(100cqw-1.6em)/var(--name)*1.06)] tracking-[-0.03em] whitespace-nowrap"
          >
            {site.city}
          </span>{" "}
          {note && (
            <b className="block overflow-x-clip font-strong text-ellipsis whitespace-nowrap">{note} </b>
          )}
        </span>
      </Tag>
    </li>
  );
}
