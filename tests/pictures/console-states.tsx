import { type ReactNode, useEffect } from "react";
import type { FromWorker, ToWorker } from "@/app/_shared/worker/serve";
import type { CostRequest } from "@/app/(class)/console/_components/cluster-editor/cost-worker";
import { ConsoleLayout } from "@/app/(class)/console/_components/console-layout";
import { ok } from "@/lib/kernel/result";
import type { SiteId } from "@/lib/protocol/ids";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import { type Cost, costOf } from "@/lib/simulator/playback/cost";
import type { LabClient } from "@/lib/tab/view-model";
import { aLab, aLesson, aPod, aResult, aSide, aSite, fourteenSites } from "./lab-builders";
import type { PageState } from "./page-state";

/** Replaces the Worker, which the gallery does not bundle, by simulating on the main thread. */
class PageWorker {
  onmessage: ((event: { data: FromWorker<Cost | null, never> }) => void) | null = null;
  postMessage({ id, request: { cluster, sites } }: ToWorker<CostRequest>): void {
    setTimeout(() => this.onmessage?.({ data: { id, result: ok(costOf(cluster, sites)) } }));
  }
  terminate(): void {
    this.onmessage = null;
  }
}

const client: LabClient = {
  store: { get: () => ({ phase: "connecting" }), subscribe: () => () => undefined },
  command: async () => ({ ok: true, tookMs: 1, unreached: [], follows: null }),
  close: () => undefined,
};

/** A set-up action: click the element with this label, or send a key to it. */
type SetupAction = { readonly press: string } | { readonly key: string; readonly on: string };

function findByLabel(name: string): HTMLElement | SVGElement | undefined {
  const all = document.querySelectorAll<HTMLElement>("button, [role=button], [role=slider], summary");
  return [...all].find((each) => (each.getAttribute("aria-label") ?? each.textContent ?? "").includes(name));
}

export function Console({
  lab,
  setup = [],
}: {
  readonly lab: LabSnapshot;
  readonly setup?: readonly SetupAction[];
}): ReactNode {
  useEffect(() => {
    let done = 0;
    const timer = setInterval(() => {
      const action = setup[done];
      if (action === undefined) return clearInterval(timer);
      const element = findByLabel("press" in action ? action.press : action.on);
      if (element === undefined) return;
      done += 1;
      if ("press" in action) element.dispatchEvent(new MouseEvent("click", { bubbles: true }));
      else element.dispatchEvent(new KeyboardEvent("keydown", { key: action.key, bubbles: true }));
    }, 40);
    return () => clearInterval(timer);
  }, [setup]);
  Object.assign(window, { Worker: PageWorker });
  return <ConsoleLayout client={client} lab={lab} labKey="" isKeyKept server="connected" timeline={{}} />;
}

const site = (id: string) => id as SiteId;
const pod = aPod(
  fourteenSites.map((id) => aSite(id, id === "london" ? { role: "primary" } : {})),
  { trafficPerSec: 5 },
);
const inAct = aLab({
  pods: [pod],
  lesson: aLesson(
    3,
    {
      step: "break",
      answered: 14,
      question: {
        ask: "What will the counter show?",
        answers: ["all votes kept", "half lost", "all lost"],
        soon: "In a moment we partition the network.",
      },
    },
    [
      { result: aResult({ outage: { downMs: 21_000 } }) },
      {
        result: aResult({
          writes: { lost: 3 },
          outage: { downMs: 2700, phases: { noticedMs: 2000, decidedMs: 200, savedMs: 500 } },
        }),
      },
      {
        result: aResult({
          outage: { downMs: 4800, phases: { noticedMs: 3000, decidedMs: 300, savedMs: 1500 } },
        }),
      },
    ],
  ),
  teacher: {
    say: "This is a network partition: the two halves cannot reach each other. Keep voting.",
    next: "Partition the network",
    counts: [9, 3, 2],
    backward: { do: "back", position: "" },
    quiet: [site("lima"), site("sydney")],
    forward: { do: "next", position: "" },
    isStopped: false,
  },
});
/** The primary is partitioned from all replicas but still acknowledges writes. */
const isolatedPrimary: LabSnapshot = {
  ...inAct,
  pods: [
    {
      ...pod,
      sides: [
        aSide("London", [site("london")]),
        aSide(
          "The rest",
          fourteenSites.filter((id) => id !== "london"),
          { leaders: [], canWrite: false },
        ),
      ],
      cutSinceMs: 55_000,
    },
  ],
};
const blocked: LabSnapshot = {
  ...inAct,
  students: { here: 11, joined: 14, asleep: 3 },
  lesson: aLesson(3, { step: "break", blockedBy: "needs-writes" }),
};
const slowNetwork: LabSnapshot = {
  ...inAct,
  teacher: inAct.teacher && {
    ...inAct.teacher,
    slowNetwork: { sites: [site("london"), site("sydney")], maxSites: 5 },
  },
};
const inconclusive: LabSnapshot = {
  ...inAct,
  lesson: aLesson(0, { step: "explain", isReview: true }, [
    {
      result: aResult({
        verdict: { inconclusive: "nothing-to-merge" },
        writes: { undelivered: [{ site: site("lima"), count: 24 }] },
      }),
    },
  ]),
};
const unusual: LabSnapshot = {
  ...inAct,
  lesson: aLesson(0, { step: "explain" }, [
    { result: aResult({ outage: { downMs: 2100 }, verdict: { truth: null, inconclusive: "unexpected" } }) },
  ]),
};
const lobby = aLab({
  lesson: aLesson(null),
  teacher: {
    say: "Take out your phones. Each of you is a site.",
    next: "Start act 1: One server",
    counts: [],
    quiet: [],
    forward: { do: "next", position: "" },
    isStopped: false,
  },
});
const small = aPod(
  ["mumbai", "london", "tokyo", "lagos", "lima"].map((id, i) =>
    aSite(site(id), i === 0 ? { role: "primary" } : {}),
  ),
);
const plain = aLab({ cities: [], pods: [small] });

/** Console states: during an act, in the lobby, without a lesson and in Details. */
export const consoleStates: readonly PageState[] = [
  {
    name: "console",
    on: ["window", "phone"],
    draw: () => (
      <Console
        lab={inAct}
        setup={[
          { press: "Show the map" },
          { key: "ArrowDown", on: "Partition line" },
          { press: "Mumbai, replica" },
        ]}
      />
    ),
  },
  {
    name: "console-leader-alone",
    on: ["window", "phone"],
    draw: () => <Console lab={isolatedPrimary} setup={[{ press: "Show the map" }]} />,
  },
  { name: "console-disrupted-blocked", on: ["window", "phone"], draw: () => <Console lab={blocked} /> },
  { name: "console-disrupted-review", on: ["window"], draw: () => <Console lab={inconclusive} /> },
  { name: "console-unusual", on: ["window", "phone"], draw: () => <Console lab={unusual} /> },
  { name: "console-slow-network", on: ["window", "phone"], draw: () => <Console lab={slowNetwork} /> },
  { name: "console-lobby", on: ["window", "phone"], draw: () => <Console lab={lobby} /> },
  {
    name: "console-plain-cut",
    on: ["window", "phone"],
    draw: () => <Console lab={{ ...isolatedPrimary, lesson: null, teacher: null }} />,
  },
  { name: "console-plain", on: ["window", "phone"], draw: () => <Console lab={plain} /> },
  {
    name: "console-plain-empty",
    on: ["window"],
    draw: () => <Console lab={{ ...plain, pods: [{ ...small, sites: [] }] }} />,
  },
  {
    name: "console-link",
    on: ["window"],
    draw: () => <Console lab={plain} setup={[{ press: "Lagos to" }]} />,
  },
  {
    name: "workbench",
    on: ["window", "phone"],
    draw: () => (
      <Console
        lab={plain}
        setup={[
          { press: "Details" },
          { press: "the primary has it (async)" },
          { press: "one replica has it (sync)" },
        ]}
      />
    ),
  },
  ...["Sites", "Network", "Traffic", "Timeline", "This lab"].map(
    (section): PageState => ({
      name: `details-${section.toLowerCase().replaceAll(" ", "-")}`,
      on: ["window"],
      draw: () => <Console lab={plain} setup={[{ press: "Details" }, { press: section }]} />,
    }),
  ),
];
