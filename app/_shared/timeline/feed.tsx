import { isDisruptive } from "@/lib/faults/all";
import { unreachable } from "@/lib/kernel/assert";
import type { Json } from "@/lib/kernel/json";
import { presetLabel } from "@/lib/lesson/system-label";
import type { ClusterMode } from "@/lib/protocol/cluster";
import { describeWrite, formatCount, listOf } from "@/lib/protocol/format";
import { epochTerm, roleTerm } from "@/lib/protocol/primary-term";
import type { TraceEvent } from "@/lib/protocol/trace";
import type { NameOf } from "../site/names";
import { clockTime } from "../ui/format";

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

/** The first `count` events that have a description, without consecutive duplicates. */
export function describedEvents(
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
      return `${faultSentence(event.verb, event.fields, nameOf)}${event.cause === "reaction" ? " (powered off by fencing)" : ""}`;
    case "discard":
      return `${site} discarded ${describeWrite(event.op)} (key ${event.key}). ${event.why}`;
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

type Fields = { readonly [key: string]: Json };

/** Describes a fault event. Its fields come from a trace and may have any shape. */
export function faultSentence(verb: string, raw: Json, nameOf: NameOf): string {
  const fields: Fields =
    typeof raw === "object" && raw !== null && !Array.isArray(raw) ? (raw as Fields) : {};
  const name = (field: string) => nameOf(String(fields[field] ?? "?"));
  const pair = () => `${name("from")} ${fields.oneWay === true ? "→" : "↔"} ${name("to")}`;
  const sentences: Readonly<Record<string, () => string>> = {
    crash: () =>
      `${name("site")} crashed${fields.disk === "lost" ? " and lost its disk" : " with its disk intact"}`,
    restart: () => `${name("site")} restarted`,
    pause: () => `${name("site")} is paused`,
    resume: () => `${name("site")} is no longer paused`,
    partition: () => `The network is partitioned: ${describeGroups(fields.groups, nameOf)}`,
    cut: () => `Link cut: ${pair()}`,
    mend: () => `Link restored: ${pair()}`,
    pull: () => `Cable pulled: ${pair()}`,
    plug: () => `Cable plugged in: ${pair()}`,
    isolate: () => `${name("site")} is isolated`,
    reconnect: () => `${name("site")} reconnected`,
    crashBalancer: () => "A load balancer crashed",
    heal: () => "The network is healed",
    link: () => `${pair()}: ${describeLinkCondition(fields)}`,
    clock: () => `${name("site")}’s clock ${describeClock(fields)}`,
    disk: () => `${name("site")}’s disk ${describeDisk(fields.delayMs)}`,
    apply: () => `${name("site")} ${describeApplyRate(fields.opsPerSec)}`,
    promote: () => `Manual promotion of ${name("site")}`,
    failback: () => `Manual failback to ${name("site")}`,
    rejoin: () => `Manual rejoin of ${name("site")}`,
    configure: () => describeReconfiguration(fields),
    reset: () => "All data and faults are reset",
  };
  // The server gives a reason only for a connection that it lost, and then it does not know what happened.
  if (isDisruptive(verb) && "reason" in fields) return `${name("site")} is unreachable`;
  return sentences[verb]?.() ?? `${verb} ${"site" in fields ? name("site") : ""}`.trim();
}

function describeGroups(groups: Json | undefined, nameOf: NameOf): string {
  if (!Array.isArray(groups)) return "in groups";
  const sides = groups.map((group) =>
    Array.isArray(group) ? listOf(group.map((node) => nameOf(String(node)))) : String(group),
  );
  return sides.length === 1 ? `${sides[0]} | everybody else` : sides.join(" | ");
}

function describeLinkCondition(fields: Fields): string {
  const parts = [
    typeof fields.delayMs === "number" && `${fields.delayMs} ms delay`,
    typeof fields.jitterMs === "number" && `± ${fields.jitterMs} ms`,
    typeof fields.lossPct === "number" && `${fields.lossPct} % loss`,
    typeof fields.duplicatePct === "number" && `${fields.duplicatePct} % duplicated`,
    typeof fields.reorderPct === "number" && `${fields.reorderPct} % reordered`,
    typeof fields.bandwidthOps === "number" && `at most ${fields.bandwidthOps} messages per second`,
  ].filter((part) => typeof part === "string");
  return parts.length === 0 ? "unchanged" : parts.join(", ");
}

function describeClock(fields: Fields): string {
  const skew = fields.skewMs;
  if (typeof skew === "number") return skew === 0 ? "is correct again" : `${describeSkew(skew)} from now on`;
  const jump = fields.jumpMs;
  return typeof jump === "number" ? `jumped and ${describeSkew(jump)}` : "drifts";
}

function describeDisk(delayMs: Json | undefined): string {
  return typeof delayMs === "number" && delayMs > 0
    ? `takes ${delayMs} ms per write`
    : "is back to full speed";
}

function describeApplyRate(opsPerSec: Json | undefined): string {
  return typeof opsPerSec === "number"
    ? `applies at most ${formatCount(opsPerSec, "write")} per second`
    : "applies writes at full speed again";
}

/** Names the preset and any changed settings. The view event that follows describes the effect. */
function describeReconfiguration({ preset, ...axes }: Fields): string {
  const hasChanges = Object.keys(axes).length > 0;
  const changed = listOf(Object.entries(axes).map(([axis, value]) => describeAxis(axis, value)));
  if (typeof preset !== "string") return `The cluster is reconfigured${hasChanges ? `: ${changed}` : ""}`;
  return `The cluster is reconfigured: ${presetLabel(preset)}${hasChanges ? `, with changes to ${changed}` : ""}`;
}

/** `merge: siblings`, or just the name if the value is an object. */
function describeAxis(axis: string, value: Json): string {
  return typeof value === "object" ? axis : `${axis}: ${value}`;
}

/** "is 2 s ahead", "is 0.5 s behind". */
function describeSkew(ms: number): string {
  return `is ${Math.abs(ms) / 1000} s ${ms < 0 ? "behind" : "ahead"}`;
}
