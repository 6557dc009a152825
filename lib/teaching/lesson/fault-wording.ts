import { isDisruptive } from "../../cluster/faults/all";
import type { FaultName, NameOf } from "../../cluster/faults/fault";
import { presetLabel } from "../../cluster/presets/all";
import type { Json } from "../../kernel/json";
import { formatCount, listOf } from "../../protocol/format";

type Fields = { readonly [key: string]: Json };

/** Describes a fault event. Its fields come from a trace and may have any shape. */
export function faultSentence(verb: string, raw: Json, nameOf: NameOf): string {
  const fields: Fields =
    typeof raw === "object" && raw !== null && !Array.isArray(raw) ? (raw as Fields) : {};
  const name = (field: string) => nameOf(String(fields[field] ?? "?"));
  const pair = () => `${name("from")} ${fields.oneWay === true ? "→" : "↔"} ${name("to")}`;
  const sentences: Record<FaultName, () => string> & Record<string, () => string> = {
    crash: () =>
      fields.isServerRestart === true
        ? `${name("site")} is a bot, and lost its disk when the lab server restarted`
        : `${name("site")} crashed${fields.disk === "lost" ? " and lost its disk" : " with its disk intact"}`,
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
    recover: () => "Manual recovery from the best surviving site",
    configure: () => describeReconfiguration(fields),
    repair: () => "Injected faults are cleared at every connected site",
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

function describeClock({ skewMs, jumpMs, driftPpm }: Fields): string {
  if (typeof jumpMs === "number") return `jumped ${describeSkew(jumpMs)}`;
  if (typeof skewMs === "number" && skewMs !== 0) return `is ${describeSkew(skewMs)} from now on`;
  if (driftPpm) return "drifts";
  return skewMs === 0 ? "is correct again" : "no longer drifts";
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

/** "2 s ahead", "0.5 s behind". */
function describeSkew(ms: number): string {
  return `${Math.abs(ms) / 1000} s ${ms < 0 ? "behind" : "ahead"}`;
}
