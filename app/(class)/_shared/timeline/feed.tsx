import type { NameOf } from "@/app/_shared/site/names";
import { clockTime } from "@/app/_shared/ui/format";
import { faultIn, lostDiskOf } from "@/lib/analysis/history/cluster/faults";
import { announceFault } from "@/lib/cluster/faults/announce";
import { unreachable } from "@/lib/kernel/assert";
import type { ClusterMode } from "@/lib/protocol/cluster";
import { describeWrite } from "@/lib/protocol/format";
import { noteIn } from "@/lib/protocol/note";
import { epochTerm, roleTerm } from "@/lib/protocol/primary-term";
import type { TraceEvent } from "@/lib/protocol/trace";

/** A timestamped list of events as sentences, in the order given. */
export function Feed({
  events,
  nameOf,
  mode,
  count = 40,
}: {
  readonly events: readonly TraceEvent[];
  readonly nameOf: NameOf;
  readonly mode: ClusterMode | undefined;
  readonly count?: number;
}) {
  const entries = describedEvents(events, nameOf, count, mode);
  if (entries.length === 0) return <p className="text-muted">No events yet.</p>;
  return (
    <ol
      // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling list must be reachable by keyboard.
      tabIndex={0}
      aria-label="Events, newest first"
      className="-mx-1 max-h-96 overflow-y-auto px-1 text-note"
    >
      {entries.map(({ event, sentence }) => (
        <li key={`${event.site}:${event.e}:${event.atMs}`} className="flex gap-3 py-1">
          <span className="w-11 shrink-0 text-right font-mono text-caption leading-[1.6rem] text-muted">
            {clockTime(event.atMs)}
          </span>
          <span className="min-w-0">{sentence}</span>
        </li>
      ))}
    </ol>
  );
}

/** The last event, for screen readers. Reports of availability are left to the status line, which they would lag behind. */
export function announcementOf(
  events: readonly TraceEvent[],
  nameOf: NameOf,
  mode?: ClusterMode,
): string | null {
  const news = events.filter((event) => noteIn(event)?.is !== "availability");
  return describedEvents(news.reverse(), nameOf, 1, mode)[0]?.sentence ?? null;
}

/** The first `count` events that have a description, without consecutive duplicates. */
function describedEvents(
  events: readonly TraceEvent[],
  nameOf: NameOf,
  count: number,
  mode?: ClusterMode,
): { readonly event: TraceEvent; readonly sentence: string }[] {
  const entries: { event: TraceEvent; sentence: string }[] = [];
  for (const event of events) {
    if (entries.length === count) break;
    const sentence = describeEvent(event, nameOf, mode);
    if (sentence !== null && sentence !== entries.at(-1)?.sentence) entries.push({ event, sentence });
  }
  return entries;
}

/** Describes cluster-level events. Operations, messages and storage events return null. */
function describeEvent(event: TraceEvent, nameOf: NameOf, mode: ClusterMode | undefined): string | null {
  const site = nameOf(event.site);
  switch (event.kind) {
    case "role":
      return `${site} is ${roleLabels[roleTerm(event.role, mode)]} in ${epochTerm(mode)} ${event.epoch}. ${event.reason}`;
    case "view":
      return event.reason === "" ? null : event.reason;
    case "detect":
      return `${event.site === "coordinator" ? "The coordinator" : site} ${verdictOn(nameOf(event.target))[event.state]}. ${event.evidence}`;
    case "fault":
      return `${announceFault(event.verb, event.fields, nameOf)}${event.cause === "reaction" && event.verb === "crash" && lostDiskOf(faultIn(event)) === null ? " (powered off by fencing)" : ""}`;
    case "discard":
      return `${site} discarded ${describeWrite(event.op).replace(`${site}'s`, "its own")} (key ${event.key}). ${event.why}`;
    case "note":
      return event.text;
    case "invoke":
    case "ok":
    case "fail":
    case "unknown":
    case "send":
    case "recv":
    case "drop":
    case "duplicate":
    case "append":
    case "apply":
    case "persist":
    case "load":
      return null;
    default:
      return unreachable(event);
  }
}

const roleLabels = {
  primary: "primary",
  "active site": "an active site",
  replica: "a replica",
  leader: "the leader",
  follower: "a follower",
  candidate: "a candidate",
  fenced: "fenced",
  rebuilding: "rebuilding",
} as const;

/** A detector's verdict is its own opinion, which may be wrong. */
const verdictOn = (target: string) => ({
  alive: `hears from ${target}`,
  suspect: `suspects that ${target} is down`,
  dead: `declares ${target} dead`,
  asleep: `marks ${target} as asleep`,
});
