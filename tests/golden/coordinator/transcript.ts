import { resolveCluster } from "../../../lib/cluster/presets/cluster";
import { assert, must, unreachable } from "../../../lib/kernel/assert";
import { clusterPatchSchema } from "../../../lib/protocol/cluster";
import type { SiteId } from "../../../lib/protocol/ids";
import { createPod, type PodEvent, type TestPod } from "../../unit/cluster/coordinator/pod";

/**
 * Runs a golden file's commands against a coordinator and returns the file with the actual output. Each block has
 * commands, a `----` line and their output; `#` starts a comment.
 */
export function replay(text: string): string {
  const player = createPlayer();
  const blocks = text.trimEnd().split(/\n\n+/);
  const played = blocks.map((block) => {
    const [commands = ""] = block.split(/^----$/m);
    const lines = commands.trimEnd().split("\n");
    if (lines.every((line) => line.startsWith("#"))) return lines.join("\n");
    const output = lines.filter((line) => !line.startsWith("#")).flatMap((line) => player(line));
    return [...lines, "----", ...output].join("\n");
  });
  return `${played.join("\n\n")}\n`;
}

type Player = (line: string) => string[];

function createPlayer(): Player {
  let pod: TestPod | null = null;
  let shown = 0;
  return (line) => {
    const json = line.includes("{") ? line.slice(line.indexOf("{")) : "{}";
    const words = line.replace(json, "").trim().split(" ");
    const [command = "", ...args] = words;
    if (command === "pod") pod = createPod({ sites: args, cluster: clusterOf(json, null) });
    const currentPod = must(pod, "the first command is pod");
    const answers = command === "pod" ? [] : perform(currentPod, command, args, json);
    const newLines = currentPod.happenings().slice(shown).flatMap(describe);
    shown = currentPod.happenings().length;
    return [...newLines, ...answers];
  };
}

function clusterOf(json: string, running: TestPod | null) {
  const result = resolveCluster(clusterPatchSchema.parse(JSON.parse(json)), running?.view().cluster);
  assert(result.ok, `no such cluster: ${json}`);
  return result.value;
}

function perform(pod: TestPod, command: string, args: readonly string[], json: string): string[] {
  const [first = "", second = ""] = args;
  switch (command) {
    case "join":
      for (const site of args) pod.join(site);
      return [];
    case "crash":
    case "close":
    case "forget":
    case "mend":
      for (const site of args) pod[command](site);
      pod.run(0);
      return [];
    case "run":
      pod.run(Number(first));
      return [];
    case "suspend":
      pod.suspend(Number(first));
      pod.run(1);
      return [];
    case "stop":
    case "start":
      pod[command]();
      return [];
    case "promote":
      pod.promote(first);
      return answer(pod);
    case "configure":
      pod.configure(clusterOf(json, pod), first === "force");
      return answer(pod);
    case "reset":
      pod.reset();
      return answer(pod);
    // `log mumbai 1/7`: Mumbai's log ends at epoch 1, LSN 7.
    case "log": {
      const [epoch = 0, lsn = 0] = second.split("/").map(Number);
      pod.life(first).position = { epoch, lsn };
      return [];
    }
    case "seen":
      pod.life(first).seenDigest = second;
      return [];
    case "propose":
      pod.life(first).syncSet = args.slice(1) as SiteId[];
      return [];
    case "cut":
      for (const site of args) pod.life(site).cut = true;
      return [];
    case "hide":
      pod.life(first).hidden = true;
      return [];
    // `stream pune mumbai ok`: Pune's replication stream from Mumbai is healthy.
    case "stream":
      pod.life(first).upstream = { site: second as SiteId, ok: args[2] === "ok" };
      return [];
    case "apply":
      pod.life(first).appliedLsn = Number(second);
      return [];
    case "stopped":
      pod.fenced(first, Number(second));
      return [];
    case "claim":
      pod.life(first).claim = Number(second);
      pod.life(first).role = "primary";
      return [];
    case "rebuild":
      pod.life(first).role = "rebuilding";
      return [];
    case "status":
      return status(pod);
    default:
      throw new Error(`no such command: ${command}`);
  }
}

function answer(pod: TestPod): string[] {
  const refused = pod.refused();
  return refused === null ? ["accepted"] : [`refused: ${refused}`];
}

function describe(happening: PodEvent): string[] {
  if (happening.what !== "record") return [];
  const { event, atMs } = happening;
  const at = `${(atMs / 1000).toFixed(3)}`.padStart(7);
  switch (event.kind) {
    case "view": {
      const phase = event.phase === "draining" ? " draining" : "";
      return [
        `${at} view ${event.number}, epoch ${event.epoch}, primary ${event.primary ?? "-"}${phase}: ${event.reason}`,
      ];
    }
    case "detect":
      return [`${at} ${event.target} is ${event.state}: ${event.evidence}`];
    case "note":
      return [`${at} ${event.text}`];
    default:
      return unreachable(event as never);
  }
}

function status(pod: TestPod): string[] {
  const { sites, syncSet, view, waitingFor } = pod.snapshot();
  const rows = sites.map(({ site, status: siteStatus, position, silentMs }) => {
    const life = pod.lives().findLast((one) => one.site === site);
    const leaseMs = life === undefined || life.gone ? 0 : Math.max(0, life.leaseUntil - pod.now());
    const lease = leaseMs > 0 ? `, lease ${leaseMs} ms` : "";
    return `${site}: ${siteStatus}, ${position.epoch}/${position.lsn}, silent ${silentMs ?? "-"} ms${lease}`;
  });
  const set = view.cluster.ack === "sync" ? [`sync set: ${syncSet.join(" ") || "-"}`] : [];
  return [...rows, ...set, `members: ${view.members.join(" ")}; waiting for: ${waitingFor ?? "nothing"}`];
}
