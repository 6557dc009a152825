import { describe, expect, test } from "vitest";
import { readAttempt } from "../../../../lib/teaching/challenge/attempt";
import { judgeFix } from "../../../../lib/teaching/challenge/fix";
import { judgeAttempt, judgeHolds } from "../../../../lib/teaching/challenge/verdict";

function attempt(id: string, moves: string, fix?: string) {
  const read = readAttempt(id, moves.split(","), fix);
  if (!read.ok) throw new Error(read.error);
  return read.value;
}

describe("breaking a claim", () => {
  test("an attack that is stored nowhere wins, and loses as many writes as the replica lacked", () => {
    const verdict = judgeAttempt(attempt("async-data-loss", "cut-virginia-london,wait,crash-virginia"));
    expect(verdict).toMatchObject({ won: true, headline: "8 acknowledged writes were lost." });
    expect(verdict.changes[1]).toContain("London is 8 writes behind.");
    expect(verdict.ending).toContain("London became the primary.");
  });

  test("a later move does not rewrite what an earlier one changed", () => {
    const short = judgeAttempt(attempt("semi-sync-fallback", "cut-virginia-london,wait"));
    const long = judgeAttempt(attempt("semi-sync-fallback", "cut-virginia-london,wait,crash-virginia"));
    expect(long.changes.slice(0, 2)).toEqual(short.changes);
    expect(short.changes[0]).toContain("4 are still waiting");
    expect(short.changes[1]).toContain("Virginia fell back to asynchronous replication.");
  });

  test("a move without effect says so", () => {
    const { changes } = judgeAttempt(
      attempt("async-data-loss", "heal,restart-london,crash-london,crash-london"),
    );
    expect(changes.map((text) => text.includes("already"))).toEqual([true, true, false, true]);
  });

  test.each([
    ["async-data-loss", "cut-virginia-london", "Virginia remained the primary."],
    ["read-your-writes", "read-london,save", "No update had been acknowledged before that read."],
    ["split-brain", "cut-virginia-coordinator", "Virginia had stepped down"],
    ["lost-update", "cut-virginia-london,like-london,like-london", "by one site"],
    ["oversell", "buy-virginia,buy-virginia,buy-london", "Bob's purchase in London was refused"],
    ["quorum-overlap", "write-virginia", "None of your moves was a read"],
    ["stale-leader", "crash-virginia,read-virginia", "The site is down."],
  ])("a failed attempt at %s says what happened instead", (id, moves, text) => {
    expect(judgeAttempt(attempt(id, moves))).toMatchObject({
      won: false,
      detail: expect.stringContaining(text),
    });
  });

  test("an aside applies only to the original cluster", () => {
    expect(judgeAttempt(attempt("async-data-loss", "crash-virginia")).aside).toContain("caught up");
    expect(judgeAttempt(attempt("async-data-loss", "crash-virginia", "sync")).aside).toBeNull();
  });

  test("“The claim is true” is correct only where no sequence wins", () => {
    expect(judgeHolds(attempt("split-brain", "wait").challenge).isCorrect).toBe(false);
    expect(judgeHolds(attempt("raft-durability", "wait").challenge)).toEqual({
      isCorrect: true,
      text: expect.stringContaining("4,680"),
    });
  });
});

describe("fixing a cluster", () => {
  test("costs are measured on the student's attack, and an unfinished outage has no length", () => {
    const { costs } = judgeFix(attempt("async-data-loss", "cut-virginia-london,wait,crash-virginia", "sync"));
    expect(costs.map(({ before, after, change }) => [before, after, change])).toEqual([
      ["8", "0", "better"],
      ["1 of 36", "0 of 36", "better"],
      ["1 ms", "88 ms", "worse"],
      ["2.5 s", "until repaired", "worse"],
    ]);
  });

  test("a fix that stops only this attack is wrong, and the other attack is replayed", () => {
    expect(
      judgeFix(attempt("quorum-overlap", "isolate-frankfurt,write-virginia,read-frankfurt", "r2-w1")),
    ).toMatchObject({
      isCorrect: false,
      stopsAttack: true,
      counterexample: {
        moves: ["isolate-virginia", "write-virginia", "read-frankfurt"],
        verdict: { won: true },
      },
    });
  });

  test("the right fix is correct even if the student crashed both servers", () => {
    expect(
      judgeFix(attempt("single-point-of-failure", "crash-london,crash-virginia", "hot-vip")),
    ).toMatchObject({ isCorrect: true, stopsAttack: false, counterexample: null });
  });

  test("forwarded writes and an outage at one site show as costs", () => {
    const { costs } = judgeFix(
      attempt("lost-update", "cut-virginia-london,like-virginia,like-london", "single-primary"),
    );
    expect(costs.filter(({ change }) => change === "worse").map(({ label }) => label)).toEqual([
      "Write latency without faults (95th percentile)",
      "Downtime at the worst-affected site",
      "Bob's write in London (move 3)",
    ]);
  });

  test("manual failover is also measured under a real crash", () => {
    const { costs } = judgeFix(
      attempt("split-brain", "cut-virginia-london,cut-virginia-coordinator", "manual"),
    );
    expect(costs.at(-1)).toMatchObject({ label: "Downtime after “Crash Virginia”", after: "until repaired" });
  });
});
