import { ratio, round } from "../results";
import { acknowledged, describeAnswers } from "./ledger";
import { hallSize, voteEveryMs } from "./lesson";
import { baselineCommit, buildBaseline, buildCurrent, type Programs } from "./programs";
import { describeLoad, readUsage, withServer } from "./room";
import { emitRow } from "./rows";
import { inSlowMotion, pause } from "./slow-motion";

const slowdown = 5;
const baselineSlowdown = 3;

type Cost = { readonly msPerVote: number | null; readonly votes: number; readonly notes: string };

export async function benchSitesCpu(): Promise<void> {
  const programs = await buildCurrent();
  const five = await inSlowMotion(slowdown, () => measureCost(programs, hallSize, "five-sites"));
  const forty = await inSlowMotion(slowdown, () => measureCost(programs, hallSize, "forty-sites"));
  emitCosts(
    `server CPU per vote, 40 active sites against 5 (clocks slowed ${slowdown} times)`,
    forty,
    five,
    2,
  );
}

export async function benchBaselineCpu(): Promise<void> {
  const programs = await buildBaseline();
  const measure = (of: Programs) => inSlowMotion(baselineSlowdown, () => measureCost(of, 40, "forty-sites"));
  const before = programs && (await measure(programs));
  const now = await measure(await buildCurrent());
  emitCosts(
    `server CPU per vote, 40 voting sites against ${baselineCommit} (clocks slowed ${baselineSlowdown} times)`,
    now,
    before,
  );
}

/** All the server's CPU time per acknowledged vote, heartbeats included, in a healthy active-active cluster. Votes are not paced. */
function measureCost(programs: Programs, students: number, act: string): Promise<Cost> {
  // A hall casts enough votes in less time, and each of its seconds takes several.
  const [warmUpMs, measureMs] = students === hallSize ? [3_000, 4_000] : [8_000, 10_000];
  return withServer(programs, async (openRoom) => {
    const room = await openRoom();
    await room.seat(students);
    await room.startAct(act);
    await room.students("startVoting", voteEveryMs, false);
    await pause(warmUpMs);
    const from = await readUsage(room);
    await pause(measureMs);
    const to = await readUsage(room);
    const taps = (await room.students("takeTaps"))
      .flat()
      .filter(({ atMs }) => atMs >= from.atMs && atMs < to.atMs);
    const votes = acknowledged(taps).length;
    const perVote = (field: keyof typeof to) => (to[field] - from[field]) / votes;
    const notes = [
      `${students} students at ${room.snapshot().pods[0]?.sites.length} sites`,
      `${describeAnswers([taps])} in ${round((to.atMs - from.atMs) / 1000)} s`,
      `${round(perVote("relayFrames"))} relayed frames and ${round(perVote("traceEvents"))} trace events per vote`,
      describeLoad(from, to),
    ];
    const hasKeptUp = votes >= (0.9 * students * (to.atMs - from.atMs)) / voteEveryMs;
    if (!hasKeptUp) notes.push("invalid: the machine did not sustain the vote rate");
    return { msPerVote: hasKeptUp ? 1000 * perVote("cpuSeconds") : null, votes, notes: notes.join(", ") };
  });
}

function emitCosts(metric: string, cost: Cost, baseline: Cost | null, atMost?: number): void {
  const baselineMs = baseline?.msPerVote ?? null;
  emitRow(
    {
      metric,
      value: round(cost.msPerVote, 2),
      unit: "ms",
      baseline: round(baselineMs, 2),
      ratio: ratio(cost.msPerVote, baselineMs),
      n: cost.votes,
      notes: `${cost.notes}; baseline: ${baseline?.notes ?? "not in this clone's history (try git fetch --unshallow)"}`,
    },
    atMost,
  );
}
