import { expect, test } from "vitest";
import { sidePaletteOf } from "@/app/_shared/map/side";
import { usualFaults } from "@/app/(class)/console/_components/usual-faults";
import { feedbackLines } from "@/app/(class)/lab/_components/feedback-lines";
import { must } from "@/lib/kernel/assert";
import type { RunningSeat } from "@/lib/tab/view-model";
import { lessonSchema } from "@/lib/teaching/lesson/schema";
import { sideOfStudent } from "../soak/class/seating";
import { inOpenLab, type OpenLab } from "./open-lab";
import { phonePageOf } from "./phone-page";

const left = ["mumbai", "frankfurt"];

/** Votes one at a time, and notes who was told "saved" by which site. */
async function voteInTurn(lab: OpenLab, key: string, voters: readonly number[]) {
  const saved: { voter: number; by: string }[] = [];
  for (const voter of voters) {
    const outcome = await lab.phone(voter).tab()?.run({ f: "increment", key, by: 1 });
    if (outcome?.status === "ok") saved.push({ voter, by: outcome.servedBy });
    await lab.time.sleep(1000);
  }
  await lab.time.sleep(3000);
  return saved;
}

/** Whether the seat is on the side of `left`, and the colour of its land on the projector's map. */
function sideOnProjector(lab: OpenLab, { site }: RunningSeat) {
  const { sides } = lab.pod();
  const index = sides.findIndex(({ cities }) => cities.includes(site));
  const isLeft = must(sides[index], "a side").cities.some((city) => left.includes(city));
  return { isLeft, colour: sidePaletteOf(index, true).land.replace("fill-", "") };
}

/** Has both sides vote, and says what each phone should then show. */
async function voteApart(lab: OpenLab, key: string, before: number) {
  const saved = await voteInTurn(lab, key, [0, 0, 1, 3, 4, 5, 6, 6]);
  expect(saved.length).toBeGreaterThan(2);
  return lab.views().map((view, index) => {
    const { isLeft, colour } = sideOnProjector(lab, view);
    const total = before + saved.filter(({ by }) => left.includes(by) === isLeft).length;
    const own = saved.filter(({ voter }) => voter === index).length + (index === 2 ? before : 0);
    return { view, colour, total, own };
  });
}

async function expectOnPhones(phones: Awaited<ReturnType<typeof voteApart>>): Promise<void> {
  expect(phones.filter(({ view }) => view.part === "customer").length).toBeGreaterThanOrEqual(2);
  expect(new Set(phones.map(({ colour }) => colour)).size).toBe(2);
  for (const { view, colour, total, own } of phones) {
    const text = new RegExp(` ${total} votes? on your side\\..* You have saved ${own} votes?\\.`);
    expect(await phonePageOf(view), view.city).toEqual({ colour, text: expect.stringMatching(text) });
  }
}

const systems = ["postgres-async", "etcd-raft", "yjs", "dynamodb-global-tables"];

test.for(systems)("without a lesson, each phone shows its side's colour and total (%s)", async (preset) => {
  const phones = await inOpenLab({ preset, students: 5 }, async (lab) => {
    await voteInTurn(lab, "votes", [2, 2]);
    await lab.command({ do: "partition", groups: [left] }, 10_000);
    // A student who joins during a partition is a client.
    await lab.join(2);
    return voteApart(lab, "votes", 2);
  });
  await expectOnPhones(phones);
});

test.for(systems)("in a lesson, each phone shows its side's colour and total (%s)", async (preset) => {
  const act = {
    id: "split",
    title: "A split",
    minutes: 5,
    cities: 5,
    cluster: { preset },
    task: { do: "vote", ask: "Pizza?", by: "site" },
    say: { predict: "Guess.", break: "Vote.", see: "Keep voting.", explain: "That is all." },
    seeMs: 120_000,
    result: "failover",
  };
  const lesson = lessonSchema.parse({ name: "One split", minutes: 5, acts: [act] });
  const phones = await inOpenLab({ lesson, students: 7 }, async (lab) => {
    await lab.command({ do: "act", id: "split", step: "break", maxSites: 5 }, 10_000);
    const { key } = must(lab.views()[0]?.act, "an act").task;
    await voteInTurn(lab, key, [2, 2]);
    await lab.command({ do: "partition", groups: [left] }, 10_000);
    return voteApart(lab, key, 2);
  });
  await expectOnPhones(phones);
});

test("in a room of 45, neighbours have one colour and one total, whether they run a site or not", async () => {
  const isLeft = (index: number) => sideOfStudent(index, "uneven") === "left";
  const voters = [0, 1, 2, 3, 4, 40, 41, 42, 43, 44];
  const views = await inOpenLab({ preset: "yjs", students: 45, seating: "uneven" }, async (lab) => {
    const button = usualFaults(lab.pod()).find(({ label }) => label === "Split the class in two");
    await lab.command(must(button?.commandFor(lab.pod()), "a split"));
    expect(await voteInTurn(lab, "votes", voters)).toHaveLength(voters.length);
    return lab.views();
  });
  for (const [index, view] of views.entries()) {
    const total = voters.filter((voter) => isLeft(voter) === isLeft(index)).length;
    const [colour, other] = isLeft(index) ? ["ice-land", "right"] : ["sand-land", "left"];
    const text = expect.stringContaining(`You cannot reach the ${other} side. ${total} votes on your side.`);
    expect(await phonePageOf(view), view.city).toEqual({ colour, text });
  }
});

test("under quorums, a site that does not store the votes shows those of a site on its side", async () => {
  const { views, pair } = await inOpenLab(
    { preset: "cassandra-one", students: 8, groupsOf: 8 },
    async (lab) => {
      await voteInTurn(lab, "votes", [0, 1]);
      const holds = lab.views().map((view) => view.part === "site" && "votes" in view.engine.keys);
      const holder = holds.indexOf(true);
      const pair = [holder, holds.indexOf(false)].map((index) => lab.phone(index).site);
      await lab.command({ do: "partition", groups: [pair] }, 10_000);
      await voteInTurn(lab, "votes", [holder, holder, holder]);
      return { views: lab.views(), pair };
    },
  );
  for (const view of views)
    expect((await phonePageOf(view)).text).toContain(
      ` ${pair.includes(view.site) ? 5 : 2} votes on your side`,
    );
});

test("a student's own count outlasts the log of operations, and says when a reload has restarted it", () =>
  inOpenLab({ preset: "postgres-async", students: 2 }, async (lab) => {
    const count = () =>
      feedbackLines(must(lab.views()[1], "a view"), { nameOf: String, cut: null, cutSince: null })[0]?.detail;
    await lab.vote(...Array(123).fill(1));
    expect(count()).toBe("Your 123rd vote");
    await lab.command({ do: "reset" });
    await lab.vote(1, 1);
    expect(count()).toBe("Your 2nd vote");
    lab.phone(1).close(true);
    await lab.time.sleep(1000);
    await lab.phone(1).reopen();
    await lab.time.sleep(5000);
    await lab.vote(1);
    expect(count()).toBe("Your 1st vote since you came back");
  }));
