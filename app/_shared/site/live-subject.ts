import { formatCount, formatDuration, formatSetting, seconds } from "@/lib/protocol/format";
import type { LiveReading } from "@/lib/protocol/lab/live";
import type { MechanismOf } from "@/lib/protocol/lab/mechanism";
import type { PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { describeRouting } from "../mechanisms/routing-text";
import { describeMerged } from "../results/value-text";
import { formatValueForDisplay, type NameOf } from "./names";
import { absenceOf } from "./presence";
import type { Fate } from "./write-mark";

/** What an act asks about, in words for the live map or board. */
type LiveSubject = {
  readonly headline: string;
  readonly footer?: string;
  /** Shown beside each city's name. */
  readonly byCity?: ReadonlyMap<string, string>;
};

/** Null until there is something to report. */
export function liveSubjectOf({ live = {}, sites }: PodSnapshot, nameOf: NameOf): LiveSubject | null {
  const { writeWaits, readWaits, routing, falseFailovers, lag } = live;
  const stopped = sites.find(({ presence }) => presence === "paused" || presence === "crashed");
  const queue = live.values?.waiting ? " A write is waiting." : "";
  const news = stopped && { headline: `${stopped.city} is ${absenceOf(stopped)}.${queue}` };
  const tally = tallyOf(live, nameOf);
  // Stale reads add up while the site is down, so their count stays the headline.
  if (tally && news && live.stale) return { headline: tally.headline, footer: news.headline };
  if (tally) return { ...tally, ...news };
  if (live.destroyed && stopped) return { headline: `${nameOf(live.destroyed)} and its disk are destroyed.` };
  if (writeWaits?.length) return describeWaits("writes", writeWaits);
  if (readWaits?.length) return describeWaits("reads", readWaits);
  if (lag?.kind === "lag") return { headline: describeLag(lag, nameOf) };
  if (falseFailovers) return { headline: `${formatCount(falseFailovers, "false failover")} so far.` };
  if (routing?.kind !== "routing") return null;
  const [footer, headline] = describeRouting(routing, nameOf);
  return { headline, footer };
}

/** The readings whose last value is the act's result. */
export function tallyOf(
  { values, versions, stale, refused }: LiveReading,
  nameOf: NameOf,
): LiveSubject | null {
  const merged = versions && describeMerged(versions, nameOf);
  if (merged) return { headline: merged };
  if (values?.shown.length) return describeValues(values, nameOf);
  if (stale) return describeStale(stale);
  if (refused === undefined) return null;
  return {
    headline: `${refused === 0 ? "No write was" : formatCount(refused, "write was", "writes were")} refused.`,
  };
}

export function describeLag({ site, points }: MechanismOf<"lag">, nameOf: NameOf): string {
  return `${nameOf(site)} is ${formatDuration(points.at(-1)?.lagMs ?? 0)} behind.`;
}

function describeStale({
  count,
  isOwn,
  others,
  failedReads,
  failedWrites,
}: NonNullable<LiveReading["stale"]>): LiveSubject {
  const failures = `${formatCount(failedReads, "read")} and ${formatCount(failedWrites, "write")} have failed.`;
  const own = `${formatCount(count, "read")} missed the reader’s own write.`;
  return {
    headline: isOwn ? own : `${formatCount(count, "stale read")} so far.`,
    ...(others &&
      count === 0 && {
        headline: `${formatCount(others, "read")} missed somebody else’s write.`,
        footer: own,
      }),
    ...(failedReads + failedWrites > 0 && { footer: failures }),
  };
}

const maxValueChars = 16;

/** The script's writes, oldest first, and what has become of each. */
export function scriptedWritesOf({ writes, waiting }: NonNullable<LiveReading["values"]>, nameOf: NameOf) {
  const mark = ({ site, value }: NonNullable<typeof waiting>, fate: Fate, state: string) => ({
    site,
    fate,
    text: `write of ${formatValueForDisplay(value, nameOf, maxValueChars)}: ${state}`,
  });
  const answered = writes.map((write) => {
    if (write.isRejected) return mark(write, "pending", "rejected");
    return write.isLost ? mark(write, "lost", "saved, then lost") : mark(write, "kept", "saved");
  });
  return waiting ? [...answered, mark(waiting, "pending", "waiting")] : answered;
}

function describeValues(
  { key, writes, shown }: NonNullable<LiveReading["values"]>,
  nameOf: NameOf,
): LiveSubject {
  const textOf = ({ value }: (typeof shown)[number]) => formatValueForDisplay(value, nameOf, maxValueChars);
  const distinct = [...new Set(shown.map(textOf))].sort();
  const rejected = writes.findLast(({ isRejected }) => isRejected);
  const latest = writes.at(-1);
  const missing = latest && !distinct.includes(textOf(latest)) ? `, not ${textOf(latest)}` : "";
  const current =
    distinct.length === 1
      ? `The ${key} is ${distinct[0]}${missing}.`
      : `Is the ${key} ${distinct.join(" or ")}?`;
  return {
    headline: rejected ? `${nameOf(rejected.site)}’s ${textOf(rejected)} was rejected.` : current,
    footer: writes.map((write) => `${nameOf(write.site)} wrote ${textOf(write)}.`).join(" "),
    byCity: new Map(shown.map((each) => [each.site, textOf(each)])),
  };
}

function describeWaits(requests: string, waits: NonNullable<LiveReading["writeWaits"]>): LiveSubject {
  const times = waits.map(({ ms }) => ms);
  const range = new Set([Math.min(...times), Math.max(...times)].map((ms) => formatDuration(ms)));
  return {
    headline: `At the sites, ${requests} take ${[...range].join(" to ")}.`,
    byCity: new Map(waits.map(({ site, ms }) => [site, formatDuration(ms)])),
  };
}

/** While nobody is writing there is no outage to show, but the timeout runs all the same. */
export function describeSilence({ countdown, view, nowMs, sites }: PodSnapshot): string | undefined {
  const primary = sites.find(({ id }) => id === view.primary);
  if (countdown === undefined || primary === undefined) return undefined;
  const { lastBeatMs, timeoutMs } = countdown;
  const silentMs = nowMs - lastBeatMs;
  // Ignore ordinary jitter, which would make the line flicker.
  if (silentMs < 1.5 * view.cluster.detector.heartbeatMs) return undefined;
  return `No heartbeat from ${primary.city} for ${seconds(silentMs)} (timeout: ${formatSetting(timeoutMs)})`;
}
