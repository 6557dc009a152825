import { ScreenView } from "@/app/(class)/screen/_components/screen-view";
import { summaryOf } from "@/lib/analysis/watch/experiments/summary";
import { cityOf } from "@/lib/protocol/format";
import type { Experiment } from "@/lib/protocol/lab/experiment";
import { notMeasured, type SideService } from "@/lib/protocol/lab/result/parts";
import { aLab, aPod, aSite, fourteenSites } from "./lab-builders";
import type { PageState } from "./page-state";

const pod = aPod(fourteenSites.slice(0, 5).map((id) => aSite(id)));
const [from, to] = pod.sites.map(({ id }) => id);

function aSideThat(name: string, service: Partial<SideService>) {
  const idle = { role: null, hasMajority: null, saved: 0, savedLate: 0, lost: 0, failed: 0, blockedMs: 0 };
  return { name, sites: [], canSave: true, service: { ...idle, ...service } };
}

export function anExperiment(parts: Partial<Experiment["result"]>, lost = 0): Experiment {
  const writes = {
    saved: 84,
    failed: 61,
    lost,
    lostBy: [],
    lostWithBots: 0,
    mayHaveSaved: [],
    undelivered: [],
  };
  return {
    id: 2,
    pod: pod.id,
    system: "PostgreSQL, asynchronous",
    kind: parts.partition ? "partition" : "fault",
    fromMs: 0,
    isInjected: true,
    faults: parts.partition ? [] : ["Frankfurt crashes", "Virginia pauses"],
    unit: "vote",
    droppedBefore: 0,
    hadSavedWrites: true,
    mechanisms: [],
    result: { untilMs: 21_000, missing: [], writes, ...parts },
  };
}

const experiments = {
  "screen-partition-result": anExperiment({
    partition: {
      sides: [
        aSideThat("West", { role: "primary", saved: 84 }),
        aSideThat("East", { role: "replicas", failed: 61, blockedMs: 21_000 }),
      ],
    },
  }),
  "screen-partition-result-failover": anExperiment(
    {
      ...(from && to && { failover: { from, to, tookMs: notMeasured, trigger: "timeout" } }),
      partition: {
        sides: [
          aSideThat("The Johannesburg side", {
            role: "deposed",
            saved: 12,
            lost: 11,
            failed: 140,
            savedLate: 4,
            blockedMs: 17_000,
          }),
          aSideThat("The Frankfurt side", { role: "promoted", saved: 120, failed: 9, blockedMs: 3200 }),
          ...["Lima", "Tokyo", "Lagos"].map((name) => aSideThat(name, { role: "replicas" })),
        ],
      },
    },
    11,
  ),
  "screen-fault-result": anExperiment({}),
};

/** The results that have bars instead of a diagram. */
export const experimentStates = Object.entries(experiments).map(([name, experiment]): PageState => {
  const { id, kind } = experiment;
  const result = { id, kind, slide: "result" as const, ...summaryOf(experiment, cityOf) };
  const lab = aLab({ cities: [], oneCluster: {}, experiments: [experiment], pods: [{ ...pod, result }] });
  return {
    name,
    on: ["wall", "phone"],
    draw: () => <ScreenView lab={lab} server="connected" origin="http://lab.example.edu" />,
  };
});
