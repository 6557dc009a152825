import { expect, test } from "vitest";
import { linesOf, quorumPageOf } from "@/app/(class)/lab/_components/tasks/lines";
import { createPageReads } from "@/app/(class)/lab/_components/tasks/page-reads";
import type { ActTask } from "@/lib/protocol/lab/lesson";
import type { OpLine, RunningSeat } from "@/lib/tab/view-model";
import { aClientSeat, lab, op, pod } from "../../../../pictures/seat-fixtures";
import { createFakeTiming } from "../../../cluster/runtime/fake-timing";

const key = "page-tokyo";
const task: ActTask = { do: "write", ask: "", by: "site", key };
const quorumTask: ActTask = { ...task, readsNeighbour: true, isQuorumPage: true };
const client = aClientSeat("tokyo", lab([pod("cassandra-one", null)]));
const takingTurns = (turnMs?: number) =>
  ({ ...client, snapshot: { lesson: { act: { turnMs } } } }) as RunningSeat;
const write = (outcome: string) => op(1, { f: "put", key, value: ["Apples"] }, outcome);

function openPage(shown: ActTask, view = takingTurns(10_000)) {
  const timing = createFakeTiming();
  const keys: string[] = [];
  const reads = createPageReads(timing, (read) => keys.push(read.key));
  reads.update(view, shown);
  return {
    ...timing,
    stop: reads.stop,
    show: (...ops: readonly OpLine[]) => reads.update({ ...view, ops }, shown),
    ownReads: () => keys.filter((each) => each === key).length,
    otherReads: () => keys.filter((each) => each !== key).length,
  };
}

test.each([
  ["a saved quorum page", 0, quorumTask, "lima"],
  ["a quorum page that timed out", 1, quorumTask, "unknown"],
  ["a line that a replica may still lack", 1, task, "lima"],
])("in a hall, %s is read back %i times", (_, count, shown, outcome) => {
  const page = openPage(shown);
  page.show(write("waiting"));
  page.show(write(outcome));
  page.show(write(outcome));
  expect(page.ownReads()).toBe(1 + count);
});

test("a small class reads back every write, which keeps its share of stale reads below the next answer's", () => {
  const page = openPage(quorumTask, client);
  page.show(write("lima"));
  expect(page.ownReads()).toBe(2);
});

test("a page that opens again reads at once, even after a saved write", () => {
  expect(openPage(quorumTask, { ...takingTurns(10_000), ops: [write("lima")] }).ownReads()).toBe(1);
});

test.each([
  [undefined, 8],
  [2_000, 8],
  [10_000, 4],
])(
  "with turns of %s ms, a client reads its neighbour %i times in 40 s, and not once closed",
  (turnMs, count) => {
    const page = openPage(quorumTask, takingTurns(turnMs));
    page.advance(40_000);
    page.stop();
    page.advance(60_000);
    expect([page.otherReads(), page.ownReads()]).toEqual([count, 1]);
  },
);

test("a quorum page shows its saved lines, until a later read lacks them", () => {
  function linesAfterRead(startedAt: number) {
    const { outcome, ...read } = op(2, { f: "get", key }, "lima");
    const ops = [{ ...read, startedAt, outcome: outcome && { ...outcome, value: [] } }, write("lima")];
    return linesOf(quorumPageOf({ ...client, ops }, key)).map(({ text }) => text);
  }
  expect(linesAfterRead(40)).toEqual(["Apples"]);
  expect(linesAfterRead(41)).toEqual([]);
});
