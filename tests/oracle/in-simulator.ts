/** Plays a scenario in the simulator, with the oracle listening to its clients. */

import { createPodWatch } from "@/lib/analysis/watch/pod-watch";
import type { Engine } from "@/lib/cluster/engine/types";
import { must } from "@/lib/kernel/assert";
import type { Script } from "@/lib/simulator/playback/scripts";
import type { ScenarioInput } from "@/lib/simulator/scenario/schema";
import { productionMachines, type SimOptions } from "@/lib/simulator/sim/pod";
import { healedHosts } from "@/lib/simulator/sim/settle";
import type { World } from "@/lib/simulator/sim/world";
import type { Property } from "@/lib/simulator/verify/invariants";
import { verifyScenario } from "@/tests/swarm/verify";
import { checkClaims } from "./claims";
import type { Promotion, Request } from "./oracle";

/** As `verifyScenario`, and `finding` is the oracle's. It judges by the settings that the cluster began with. */
export function judgeScenario(
  scenario: ScenarioInput,
  properties: readonly Property[] = [],
  options: SimOptions = {},
) {
  const requests: Request[] = [];
  const promotions: Promotion[] = [];
  let started: World | undefined;
  const onPromotion = (engine: Engine) =>
    promotions.push({ atMs: started?.schedule.nowMs() ?? 0, engine: engine.snapshot() });
  const machines = {
    ...productionMachines,
    createEngine: (identity) => watchPromotions(productionMachines.createEngine(identity), onPromotion),
  } satisfies SimOptions["machines"];
  const verified = verifyScenario(scenario, properties, { ...options, machines }, (world) => {
    started = world;
    listenToClients(world, requests);
  });
  const { plan, run } = verified;
  const world = must(started, "the run has started");
  const engines = healedHosts(plan, world).flatMap((host) => (host.isUp() ? host.snapshot() : []));
  const ending = {
    cluster: plan.cluster,
    requests,
    engines,
    promotions,
    hasAbsentSite: engines.length < plan.sites.length,
    hasOneSplit:
      String(plan.timeline.flatMap((verb) => (verb.do === "op" ? [] : verb.do))) === "partition,heal",
    hasLostDisk: plan.timeline.some((verb) => verb.do === "crash" && verb.disk === "lost"),
  };
  const watch = createPodWatch(plan.sites);
  for (const event of run.events) watch.add(event);
  const nowMs = run.report.virtualMs;
  const lost = [...watch.losses(nowMs), ...watch.unlocatedLosses(nowMs)].map(({ op }) => op);
  const claims = {
    live: { count: watch.figures().lostWrites, lost },
    isExcused: () => false,
    report: run.report,
    experiments: watch.experiments(nowMs).flatMap(({ derive }) => derive()?.figures ?? []),
  };
  return { ...verified, claims, ending, finding: checkClaims(claims, ending) };
}

/** What the clients were told and what the engines hold, at the end of a sandbox run or a challenge. */
export const endingOf = ({ timeline = [], ...script }: Script) =>
  judgeScenario({ ...script, timeline: [...timeline] }).ending;

function listenToClients({ clients, schedule }: World, requests: Request[]): void {
  const { invoke } = clients;
  const listening: typeof invoke = (session, at, make) => {
    let request: Request | undefined;
    const note = (n: number) => {
      request = { session, site: at.site, op: make(n), callMs: schedule.nowMs(), end: null };
      requests.push(request);
      return request.op;
    };
    invoke(session, at, note, (outcome) => {
      must(request, "a request comes before its answer").end = { atMs: schedule.nowMs(), outcome };
    });
  };
  Object.assign(clients, { invoke: listening });
}

function watchPromotions(engine: Engine, onPromotion: (engine: Engine) => void): Engine {
  return {
    ...engine,
    step(input) {
      const outputs = engine.step(input);
      const isPromoted = outputs.some(
        (output) =>
          output.type === "record" && output.event.kind === "role" && output.event.role === "primary",
      );
      if (isPromoted) onPromotion(engine);
      return outputs;
    },
  };
}
