import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { ClusterBoard } from "@/app/(learn)/challenges/_components/play/cluster-board";
import { MoveButtons } from "@/app/(learn)/challenges/_components/play/move-buttons";
import { freshState } from "@/app/(learn)/challenges/_components/play/play-state";
import { repairedRunOf } from "@/app/(learn)/challenges/_components/play/repaired-run";
import { must } from "@/lib/kernel/assert";
import type { SiteId } from "@/lib/protocol/ids";
import { createSoloRun, soloReport } from "@/lib/simulator/playback/solo";
import { type Attempt, moveAtMs, movesOf, scenarioOf } from "@/lib/teaching/challenge/attempt";
import { challenges, findChallenge } from "@/lib/teaching/challenge/bundled/all";
import { framesOf } from "@/lib/teaching/challenge/frames";
import { runAttempt } from "@/lib/teaching/challenge/run";
import { endingOf } from "@/tests/oracle/in-simulator";
import { judge } from "@/tests/oracle/oracle";

function attemptOf(id: string, moves?: readonly string[]): Attempt {
  const challenge = must(findChallenge(id), id);
  return { challenge, moves: movesOf(challenge, moves ?? challenge.solution ?? []), fix: null };
}

/** The board after `turns` moves, or at the end. */
function draw(attempt: Attempt, turns?: number) {
  const { challenge } = attempt;
  const untilMs = turns === undefined ? Infinity : moveAtMs(challenge, turns);
  const frame = must(
    framesOf(attempt).findLast(({ atMs }) => atMs <= untilMs),
    "a frame",
  );
  const html = renderToStaticMarkup(
    createElement(ClusterBoard, { challenge, frame, renderMoves: () => null }),
  );
  const lostBySite = html
    .split("data-site=")
    .map((row) => [...row.matchAll(/data-part="lost" data-count="(\d+)"/g)])
    .map((blocks) => blocks.reduce((sum, [, count]) => sum + Number(count), 0));
  return { lost: Math.max(...lostBySite), text: html.replace(/<[^>]+>/g, "") };
}

const solutions = challenges.flatMap(({ id, solution }) => (solution ? { id, moves: solution } : []));
const detours = [
  { id: "async-data-loss", moves: ["cut-virginia-london", "wait", "wait", "crash-virginia"] },
  { id: "async-data-loss", moves: ["cut-virginia-london", "heal", "crash-virginia"] },
  { id: "async-data-loss", moves: ["crash-london", "crash-virginia", "restart-london"] },
  { id: "lost-update", moves: ["cut-virginia-london", "like-virginia", "like-virginia", "like-london"] },
  { id: "raft-durability", moves: ["isolate-virginia", "wait", "heal"] },
];

test.each([...solutions, ...detours])(
  "$id ends with its verdict's lost writes after $moves",
  ({ id, moves }) => {
    const attempt = attemptOf(id, moves);
    expect(draw(attempt).lost).toBe(runAttempt(attempt).report.metrics.lostWrites);
  },
);

test.each(["async-data-loss", "semi-sync-fallback", "split-brain"])(
  "%s draws the writes that clients were told were saved, and that the new primary lacks",
  (id) => {
    const attempt = attemptOf(id);
    const ending = endingOf(scenarioOf(attempt));
    const saved = ending.requests.filter(({ end }) => end?.outcome.status === "ok");
    const survivor = must(
      ending.engines.find(({ role }) => role === "primary"),
      "a primary",
    );
    // Each entry of its log is one acknowledged write.
    const missing = saved.length - survivor.position.lsn;
    expect(missing).toBeGreaterThan(0);
    expect(draw(attempt).lost).toBe(missing);
  },
);

test("the write that a fast clock overwrites is named, and is the one that no engine holds", () => {
  const attempt = attemptOf("clock-skew");
  const { fates } = must(judge(endingOf(scenarioOf(attempt))), "a verdict");
  expect([...fates].flatMap(([{ session }, fate]) => (fate === "lost" ? session : []))).toEqual(["alice"]);
  expect(draw(attempt).text).toMatch(/Bob: 20\s+Alice: 10, lost/);
});

test("a cut link counts the writes that the replica's engine lacks", () => {
  const attempt = attemptOf("async-data-loss");
  const [primary = 0, replica = 0] =
    runAttempt(attempt).checkpoints[1]?.sites.map(({ position }) => position.lsn) ?? [];
  expect(draw(attempt, 0).text).not.toContain("cut");
  expect(draw(attempt, 1).text).toContain(`is cut ${primary - replica} writes from Virginia stopped here`);
});

test.each(challenges)("every move of $id has exactly one button", (challenge) => {
  const game = { challenge, state: freshState, play: () => {}, playback: { simulation: null } };
  const renderMoves = (...sites: readonly SiteId[]) =>
    createElement(MoveButtons, { game, sites, className: "" });
  const frame = must(framesOf({ challenge, moves: [], fix: null })[0], "a frame");
  const html = renderToStaticMarkup([
    createElement(ClusterBoard, { challenge, frame, renderMoves }),
    renderMoves(),
  ]);
  const labels = [...html.matchAll(/<button.*?<\/button>/g)].map(([button]) =>
    button.replace(/<[^>]+>/g, "").replaceAll("&#x27;", "'"),
  );
  expect(labels.toSorted()).toEqual(challenge.moves.map(({ label }) => label).toSorted());
});

test("a site that is down cannot be crashed, and one that is running cannot be restarted", () => {
  const disabledAfter = (...moves: readonly string[]) => {
    const attempt = attemptOf("async-data-loss", moves);
    const playback = { simulation: { frames: framesOf(attempt) } };
    const game = { challenge: attempt.challenge, state: { ...freshState, moves }, play: () => {}, playback };
    const sites = ["london" as SiteId];
    const html = renderToStaticMarkup(createElement(MoveButtons, { game, sites, className: "" }));
    return [...html.matchAll(/aria-disabled="true"[^>]*>(\w+)/g)].map(([, label]) => label);
  };
  expect(disabledAfter()).toEqual(["Restart"]);
  expect(disabledAfter("crash-london")).toEqual(["Crash"]);
});

test("a split brain shows both primaries, both cuts and every write that only the old primary has", () => {
  const attempt = attemptOf("split-brain");
  const { text, lost } = draw(attempt, 2);
  expect(text).toMatch(/Virginia, primary.*No link to the coordinator.*link is cut.*London, primary/);
  const [atCut, , now] = runAttempt(attempt).checkpoints.map(({ sites }) => sites[0]?.position.lsn ?? 0);
  expect(lost).toBe(Number(now) - Number(atCut));
});

test.each(["async-data-loss", "semi-sync-fallback", "lost-update"])(
  "the diagram of %s has every write that the verdict counts as lost",
  (id) => {
    const attempt = attemptOf(id);
    const { scenario } = must(repairedRunOf(attempt), "a diagram");
    const { losses } = createSoloRun(scenario, scenario.durationMs).stops();
    expect(losses.reduce((sum, { count }) => sum + count, 0)).toBe(
      soloReport(scenarioOf(attempt)).metrics.lostWrites,
    );
  },
);
