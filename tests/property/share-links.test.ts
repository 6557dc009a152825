import fc from "fast-check";
import { expect, test } from "vitest";
import { decodeRunLink } from "@/app/_shared/player/decode-run-link";
import { describeVersionMismatch, encodeRunLink, sharedWriteCountsOf } from "@/app/_shared/player/run-link";
import type { SessionId, SiteId } from "@/lib/protocol/ids";
import type { Verb } from "@/lib/protocol/verb";
import {
  createSoloController,
  type SoloCommand,
  type SoloController,
} from "@/lib/simulator/playback/controller";
import { firstRun } from "@/lib/simulator/playback/first-run";
import { type Script, underPreset } from "@/lib/simulator/playback/scripts";
import { createSoloRun } from "@/lib/simulator/playback/solo";
import { whatIf } from "@/lib/simulator/playback/what-if";
import { findBundledScenario } from "@/lib/simulator/scenario/bundled/all";
import { planOf } from "@/lib/simulator/scenario/plan";
import { sampleSize, seedCount } from "../support/seeds";

const numRuns = seedCount ?? sampleSize(60);

/** The default solo run, and bundled scenarios whose timelines are still pending when opened. */
const initialScenarioIds = ["", "a1-acknowledged-write-lost", "a2-split-brain", "cart-by-rules"] as const;
const initialScenario = (id: string) => (findBundledScenario(id)?.scenario ?? firstRun) as Script;

/** User actions on one or two cities. Some are invalid and must be rejected with a message. */
const userActions: readonly ((site: SiteId, other: SiteId) => Verb)[] = [
  (site) => ({ do: "crash", site, disk: "kept" }),
  (site) => ({ do: "restart", site }),
  (site) => ({ do: "isolate", site }),
  (site) => ({ do: "partition", groups: [[site]] }),
  (from, to) => ({ do: "cut", from, to, oneWay: false }),
  (site) => ({ do: "pause", site, forMs: 700 }),
  () => ({ do: "heal" }),
  () => ({ do: "configure", cluster: { preset: "postgres-sync" } }),
  () => ({ do: "configure", cluster: { sync: { rule: "any", count: 3 } } }),
  (site) => ({ do: "op", session: "ann" as SessionId, site, op: { f: "put", key: "k", value: "v" } }),
  () => ({ do: "crash", site: "atlantis" as SiteId, disk: "kept" }),
];

type Act =
  | { readonly act: "wait"; readonly ms: number }
  | { readonly act: "deed"; readonly deed: number; readonly sites: readonly [number, number] }
  | { readonly act: "go"; readonly part: number }
  | { readonly act: "system"; readonly preset: string }
  | { readonly act: "undo" | "return" | "step" | "reopen" };

const act: fc.Arbitrary<Act> = fc.oneof(
  {
    weight: 5,
    arbitrary: fc.record({
      act: fc.constant("wait" as const),
      ms: fc.double({ min: 0, max: 4000, noNaN: true }),
    }),
  },
  {
    weight: 6,
    arbitrary: fc.record({
      act: fc.constant("deed" as const),
      deed: fc.nat(userActions.length - 1),
      sites: fc.tuple(fc.nat(4), fc.nat(4)),
    }),
  },
  {
    weight: 3,
    arbitrary: fc.record({
      act: fc.constant("go" as const),
      part: fc.double({ min: 0, max: 1, noNaN: true }),
    }),
  },
  {
    weight: 1,
    arbitrary: fc.record({
      act: fc.constant("system" as const),
      preset: fc.constantFrom("postgres-sync", "etcd-raft", "yjs"),
    }),
  },
  {
    weight: 2,
    arbitrary: fc.record({
      act: fc.constantFrom("undo" as const, "return" as const, "step" as const, "reopen" as const),
    }),
  },
);

function commandOf(each: Act, controller: SoloController): SoloCommand | null {
  const { headMs, snapshot } = controller.state();
  switch (each.act) {
    case "wait":
    case "reopen":
      return null;
    case "deed": {
      const [site, other] = each.sites.map((i) => snapshot.sites[i % snapshot.sites.length]?.id as SiteId);
      const verb = userActions[each.deed]?.(site as SiteId, other as SiteId);
      return verb === undefined ? null : { do: "perform", verbs: [verb] };
    }
    case "go":
      return { do: "go", atMs: headMs * each.part };
    case "system":
      return { do: "open", scenario: underPreset(controller.run().scenario(), each.preset), atMs: 0 };
    case "return":
      return { do: "return", run: 0 };
    default:
      return { do: each.act };
  }
}

/** Round-trips the current run through a share link. */
async function roundTripLink(controller: SoloController) {
  const { figures, ...moment } = controller.position();
  const place = await decodeRunLink(await encodeRunLink({ ...moment, seen: sharedWriteCountsOf(figures) }));
  if (!place.ok) throw new Error(place.error);
  return place.value;
}

const linesOf = (run: ReturnType<typeof createSoloRun>, untilMs: number) =>
  run.events().flatMap((event) => (event.atMs < untilMs ? [JSON.stringify(event)] : []));

test("a run shared after any actions reopens with the same trace and supports what-if comparison", async () => {
  const testCase = fc.tuple(
    fc.constantFrom(...initialScenarioIds),
    fc.array(act, { minLength: 1, maxLength: 10 }),
  );
  await fc.assert(
    fc.asyncProperty(testCase, async ([id, acts]) => {
      let controller = createSoloController(initialScenario(id));
      for (const each of acts) {
        const command = commandOf(each, controller);
        if (each.act === "wait") controller.tick(each.ms);
        else if (each.act === "reopen") {
          const { scenario, atMs } = await roundTripLink(controller);
          controller = createSoloController(scenario, atMs);
        } else if (command !== null) {
          try {
            controller.perform(command);
          } catch (refused) {
            expect(String(refused)).toMatch(/expected /);
          }
          if (command.do === "open" || command.do === "go") controller.perform({ do: "play", speed: 1 });
        }
      }
      const { scenario, atMs, seen } = await roundTripLink(controller);
      const again = createSoloRun(scenario, atMs);
      const metrics = again.moments().at(-1)?.snapshot.figures;
      expect(metrics && seen && describeVersionMismatch(seen, metrics)).toBeNull();
      const headMs = controller.run().nowMs();
      again.advance(headMs);
      const [theirs, own] = [linesOf(again, headMs), linesOf(controller.run(), headMs)];
      const firstDifference = own.findIndex((line, i) => line !== theirs[i]);
      expect([own[firstDifference], own.length]).toEqual([theirs[firstDifference], theirs.length]);
      // Saved scenarios must be valid as they are, because files are not repaired on load.
      for (const run of [controller.run(), again]) expect(planOf(run.scenario()).ok).toBe(true);
      expect(whatIf(underPreset(scenario, "etcd-raft"), "etcd-raft").ok).toBe(true);
      expect(controller.run().report().scenario).toBe(scenario.name);
    }),
    { numRuns },
  );
});
