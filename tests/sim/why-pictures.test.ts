/** Outside a lesson, every failover and lost write has a picture, and the trace bears out what it says. */

import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { MechanismDiagram } from "@/app/_shared/mechanisms/mechanism-diagram";
import type { Loss } from "@/lib/analysis/diagrams/space-time/losses";
import { faultIn } from "@/lib/analysis/history/cluster/faults";
import { createPodWatch } from "@/lib/analysis/watch/pod-watch";
import { presets } from "@/lib/cluster/presets/all";
import { cities, cityName } from "@/lib/cluster/presets/cities";
import { isArrival } from "@/lib/cluster/trace/outcomes";
import { must } from "@/lib/kernel/assert";
import { type Mechanism, type MechanismOf, mechanismSchema } from "@/lib/protocol/lab/mechanism";
import type { TraceEvent } from "@/lib/protocol/trace";
import type { Script } from "@/lib/simulator/playback/scripts";
import { createSoloRun, type SoloRun } from "@/lib/simulator/playback/solo";
import { sampleOf } from "../support/seeds";

const [a = "", b = "", c = ""] = cities.map(({ id }) => id);
const on = (verb: string, site: string) => ({ do: verb, site });
const heal = { do: "heal" };

function play(preset: string, size: number, steps: readonly object[], gapMs = 8_000): SoloRun {
  const sites = cities.slice(0, size).map(({ id }) => id);
  const timeline: readonly object[] = steps.map((step, i) => ({ ...step, atMs: 5_000 + i * gapMs }));
  const durationMs = 13_000 + (steps.length - 1) * gapMs;
  const traffic = sites.map((site, i) => ({
    session: site,
    site,
    everyMs: 900 + 70 * i,
    keys: ["votes"],
    mix: { increment: 1 },
  }));
  const script = {
    name: "why",
    seed: 1,
    durationMs,
    sites,
    cluster: { preset },
    network: { delayMs: 40 },
    traffic,
    timeline,
  };
  return createSoloRun(script as Script, durationMs);
}

/** What the console of a lab would make of the same trace. */
function inLab(run: SoloRun, events = run.events()) {
  const watch = createPodWatch(cities.slice(0, run.scenario().sites.length));
  for (const event of events) watch.add(event);
  const drawn = watch.experiments(run.nowMs()).flatMap(({ derive }) => derive()?.draw() ?? []);
  return { drawn, lost: watch.losses(run.nowMs()) };
}

function textOf(data: Mechanism | undefined): string {
  const diagram = createElement(MechanismDiagram, { data: must(data, "a picture"), nameOf: cityName });
  return renderToStaticMarkup(diagram).replace(/(<[^>]*>|\s)+/g, " ");
}

function isCrashed(events: readonly TraceEvent[], site: string, atMs: number): boolean {
  const own = events
    .filter((event) => event.kind === "fault")
    .filter((fault) => faultIn(fault)?.site === site && fault.atMs <= atMs);
  return own.findLast(({ verb }) => verb === "crash" || verb === "restart")?.verb === "crash";
}

function checkLanes({ lanes }: MechanismOf<"timeline">, events: readonly TraceEvent[]): void {
  const roles = events.filter((event) => event.kind === "role");
  for (const { site, spans } of lanes) {
    if (site === undefined) continue;
    for (const { fromMs, toMs, look, label } of spans) {
      const midMs = (fromMs + toMs) / 2;
      if (label !== "") expect(label === "down", label).toBe(isCrashed(events, site, midMs));
      const role = roles.findLast((each) => each.site === site && each.atMs <= midMs)?.role;
      if (look !== "idle") expect(look === "primary").toBe(role === "primary");
    }
  }
}

function checkLoss(
  picture: Mechanism | undefined,
  loss: Loss,
  events: readonly TraceEvent[],
  lost: ReadonlySet<string>,
): void {
  const acks = events.filter((event) => event.kind === "ok");
  if (picture?.kind === "versions") {
    const [loser, winner] = ["lost", "kept"].map((fate) =>
      picture.versions.find(({ outcome }) => outcome === fate),
    );
    expect(loser).toMatchObject({ site: loss.savedBy, value: acks.find(({ id }) => id === loss.op)?.value });
    const rivals = acks.filter(({ id, servedBy }) => id !== loss.op && servedBy === winner?.site);
    expect([...rivals.map(({ value }) => value), "+1"]).toContain(winner?.value);
  } else if (picture?.kind === "timeline") {
    const span = must(picture.lanes.at(-1)?.spans[0], "the lost writes");
    const accepted = events
      .filter(isArrival)
      .filter(({ kind, site, op }) => kind === "append" && site === loss.savedBy && lost.has(op));
    const ops = new Set<string>(
      accepted.filter(({ atMs }) => atMs >= span.fromMs && atMs <= span.toMs).map(({ op }) => op),
    );
    expect(ops).toContain(loss.op);
    const roles = events.filter((event) => event.kind === "role");
    const stillLeads = (site = "") =>
      roles.findLast((each) => each.site === site)?.role === "primary" && !isCrashed(events, site, Infinity);
    const isUndecided = picture.lanes.filter(({ site }) => stillLeads(site)).length > 1;
    expect(span.label).toBe(`${ops.size} saved, ${isUndecided ? "at risk" : "then lost"}`);
    for (const { op, site } of events.filter(isArrival))
      if (ops.has(op)) expect(picture.caption).not.toContain(`never reached ${cityName(site)}`);
  } else if (picture?.kind === "logs") {
    expect(picture.logs[0]?.site).toBe(loss.savedBy);
    expect(picture.missed).toBeGreaterThan(0);
  } else expect(picture?.kind).toMatch(/^lww/);
}

/** The old and the new primary, according to a picture. */
function primariesIn(picture: Mechanism | undefined) {
  if (picture?.kind === "heartbeats") return [picture.from, picture.to];
  if (picture?.kind === "raft") return [picture.oldLeader.site, picture.newLeader?.site];
  return picture?.kind === "timeline" ? picture.lanes.flatMap(({ site }) => site ?? []) : [];
}

function check(run: SoloRun): void {
  const events = run.events();
  const { losses, primaryChanges, pictures } = run.stops();
  const { drawn, lost } = inLab(run);
  if (primaryChanges.length > 0) expect(drawn, "the console's pictures").not.toEqual([]);
  for (const [i, { from, to }] of primaryChanges.entries())
    expect(pictures.primaryChanges[i]?.map(primariesIn)).toContainEqual([from, to]);
  for (const [i, loss] of losses.entries())
    checkLoss(
      pictures.losses[i]?.findLast(({ kind }) => !kind.startsWith("crdt")),
      loss,
      events,
      new Set(lost.map(({ op }) => op)),
    );
  for (const picture of [...drawn, ...pictures.losses.flat(), ...pictures.primaryChanges.flat()]) {
    expect(mechanismSchema.parse(picture)).toEqual(picture);
    if (picture.kind === "timeline") checkLanes(picture, events);
    if (picture.kind !== "raft") continue;
    for (const { site, isDown } of picture.voters)
      if (isCrashed(events, site, picture.atMs)) expect(isDown).toBe(true);
  }
}

const sequences = [
  [on("isolate", a), heal],
  [on("crash", a), on("restart", a), on("pause", b)],
  [on("isolate", a), { ...on("crash", a), disk: "lost" }],
];

test.each(sampleOf(presets, 2))(
  "$name: each failover and lost write has a true picture",
  ({ name, sites }) => {
    for (const steps of sequences) check(play(name, Math.max(3, sites), steps));
  },
);

test.each([
  ["redis-sentinel", /declared Mumbai dead.*never reached/],
  ["redis-cluster", /declared Mumbai dead.*never reached/],
  ["keepalived-pair", /two primaries.*never reached/],
  ["couchdb", /revision/],
  ["couchbase-xdcr", /update count/],
  ["active-directory", /update count/],
  ["cassandra-one", /latest timestamp/],
  ["riak", /siblings/],
])("%s: the pictures of a healed partition give its own reason", (preset, reason) => {
  const run = play(
    preset,
    preset === "riak" ? 4 : 3,
    [{ do: "partition", groups: [preset === "riak" ? [a, b] : [a]] }, heal],
    12_000,
  );
  const { primaryChanges, losses } = run.stops().pictures;
  expect([...primaryChanges, ...losses].flat().map(textOf).join()).toMatch(reason);
});

test.each([
  ["after another site's repair", [on("crash", b), on("crash", c), on("restart", c), on("crash", a)]],
  ["after a successful one", [on("crash", a), on("crash", b)]],
])("a failed election %s is drawn with every stopped site", (_, steps) => {
  const run = play("etcd-raft", 3, steps);
  const repaired = play("etcd-raft", 3, [...steps, on("restart", b)]);
  const inResult = inLab(repaired).drawn.findLast((each) => each.kind === "raft" && each.newLeader === null);
  for (const picture of [inResult, run.stops().mechanisms.at(-1)]) {
    expect(picture).toMatchObject({
      newLeader: null,
      voters: [{ isDown: true }, { isDown: true }, { site: c }],
    });
    expect(textOf(picture)).toContain("Every election failed");
  }
});

test.each([
  ["a deposed primary that restarts", "redis-sentinel", [on("crash", a), on("restart", a)]],
  ["a backup that loses the race", "keepalived-pair", [on("crash", a)]],
])("%s is not drawn as taking over", (_, preset, steps) => {
  expect(play(preset, 3, steps).stops().pictures.primaryChanges.flat().map(primariesIn)).toEqual([[a, b]]);
});

test("a result explains a conflict between the very first writes", () => {
  expect(inLab(play("cassandra-one", 2, [on("pause", a), on("resume", a)])).drawn).toMatchObject([
    { kind: "versions" },
  ]);
});

test("a leader whose phone is locked went silent, although the lab notices only after the election", () => {
  const run = play("etcd-raft", 4, [on("pause", a)]);
  const fields = { site: a, reason: "silent", sinceMs: 5_000 };
  const events = run
    .events()
    .map(
      (event): TraceEvent =>
        event.kind === "fault"
          ? { ...event, site: "coordinator", verb: "isolate", cause: "accident", fields, atMs: 12_000 }
          : event,
    );
  expect(textOf(inLab(run, events).drawn.find(({ kind }) => kind === "raft"))).toMatch(
    /led term \d+, then went silent/,
  );
});
