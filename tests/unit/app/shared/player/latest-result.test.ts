import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { LatestResult } from "@/app/_shared/player/latest-result";
import { must } from "@/lib/kernel/assert";
import { siteIdSchema } from "@/lib/protocol/ids";
import { type Verb, verbSchema } from "@/lib/protocol/verb";
import { createSoloController, type SoloController } from "@/lib/simulator/playback/controller";
import { firstRun } from "@/lib/simulator/playback/first-run";
import type { Script } from "@/lib/simulator/playback/scripts";
import { endingOf } from "@/tests/oracle/in-simulator";

const cutOffFrankfurt = verbSchema.parse({ do: "partition", groups: [["frankfurt"]] });
const crashFrankfurt = verbSchema.parse({ do: "crash", site: "frankfurt" });

function play(script: Script, ...steps: readonly (number | Verb)[]): SoloController {
  const controller = createSoloController(script);
  for (const step of steps)
    controller.perform(
      typeof step === "number" ? { do: "go", atMs: step } : { do: "perform", verbs: [step] },
    );
  return controller;
}

function drawnBy({ state }: SoloController): string {
  const experiment = must(state().experiment, "a result");
  return renderToStaticMarkup(createElement(LatestResult, { experiment }));
}

/** The votes that clients were told were saved, less the total that the engines end with. */
function missingVotesIn({ run }: SoloController): number {
  const { requests, engines } = endingOf(run().scenario());
  const saved = requests.filter(({ end }) => end?.outcome.status === "ok");
  return saved.length - Number(engines[0]?.keys.votes?.value);
}

test("a failover's result appears at the promotion, and draws each vote that it lost", () => {
  const sandbox = play(firstRun, 5000, cutOffFrankfurt, 6500, crashFrankfurt);
  expect(sandbox.state().experiment).toBeNull();
  sandbox.perform({ do: "go", atMs: 20_000 });
  const missing = missingVotesIn(sandbox);
  expect(drawnBy(sandbox)).toContain(`It never received ${missing} saved votes.`);
  expect(drawnBy(sandbox).match(/acknowledged and lost/g)).toHaveLength(missing);
  sandbox.perform({ do: "go", atMs: 7000 });
  expect(sandbox.state().experiment).toBeNull();
});

test("a merge's result draws the votes that last-write-wins dropped", () => {
  const client = (site: "frankfurt" | "tokyo", everyMs: number) => ({
    session: `${site}.1`,
    site: siteIdSchema.parse(site),
    everyMs,
    fromMs: 3000,
    toMs: 7000,
    mix: { increment: 1 },
    keys: ["votes"],
  });
  const script: Script = {
    ...firstRun,
    cluster: { mode: "active-active", merge: "lww" },
    traffic: [client("frankfurt", 500), client("tokyo", 700)],
  };
  const sandbox = play(script, 2000, cutOffFrankfurt, 8000, { do: "heal" }, 20_000);
  const missing = missingVotesIn(sandbox);
  expect(missing).toBeGreaterThan(0);
  expect(drawnBy(sandbox).match(/\d+ lost/g)).toEqual([`${missing} lost`]);
});
