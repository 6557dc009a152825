/** What single acts tell a class of 13 agrees with what happened, and with the phones. */

import { expect, test } from "vitest";
import { storyboard } from "../storyboard/golden";
import type { Line } from "../storyboard/text";

async function play(lesson: string, act: string) {
  const { lines, status, stderr } = await storyboard(lesson, "--act", act, "--students", "13");
  expect(status, stderr).toBe(0);
  return (screens: RegExp, surface: Line["surface"] = "projector") =>
    lines
      .filter((line) => line.surface === surface && screens.test(line.screen))
      .map(({ text }) => text)
      .join("\n");
}

const live = /connected|partition|outage|by-hand/;

test("when half the room fails, the failover is timed and the projector names the phones' predecessor", async () => {
  const textOf = await play("hands-on", "half-the-room");
  expect(textOf(/result/)).toMatch(/^Failover took \d+ ms\./);
  const [takeover = "a takeover"] =
    textOf(live)
      .match(/\w+ took over from \w+/g)
      ?.slice(-1) ?? [];
  expect(textOf(live, "phone")).toContain(takeover);
  expect(textOf(live)).toMatch(/6 of 13 unreachable Votes \d+ Before Since the first site left/);
});

test("the result of synchronous replication says who saw “saved”, and what that cost", async () => {
  const textOf = await play("active-passive-or-active-active", "copy-first");
  expect(textOf(/result/)).toMatch(/Down for [\d.]+ s\. Nobody saw “saved” until the failover\./);
  expect(textOf(/result/)).not.toMatch(/\d+ of \d+ writes/);
});

test("two crashed Raft sites are both called unreachable, and return with their logs", async () => {
  const frames = (await play("consensus", "four-lose-two"))(live);
  expect(frames).toMatch(/^\w+ and \w+ are unreachable .* Nobody can write/m);
  expect(frames).not.toMatch(/follower (0 |\+\d+ committed)|not confirmed/);
});

test("GitLab's replica is shown with the votes from before replication stopped", async () => {
  const textOf = await play("they-made-the-news", "gitlab-2017");
  const [, total] =
    /You cannot reach Mumbai\..*? (\d+) votes on your side/.exec(textOf(/partition/, "phone")) ?? [];
  expect(textOf(/partition/)).toContain(`Frankfurt replica ${total} ${total}`);
});

test("GitHub's old primary ends with the new primary's votes", async () => {
  const frames = (await play("they-made-the-news", "github-2018"))(live).split("\n");
  expect(frames.at(-1)).toMatch(/replica \d+ \d+ lost (\+\d+ \d+) P \w+ new primary \d+ \1 /);
});

test("Stripe's takeaway is about the majority that its picture shows", async () => {
  const textOf = await play("they-made-the-news", "stripe-2019");
  expect(textOf(/takeaway/)).toMatch(/^Fault tolerance .*majority.* 3 of the 5 voting sites/);
});

test("stale reads are counted while the upstream replica is down", async () => {
  const textOf = await play("own-writes", "lost-upstream");
  expect(textOf(live)).toMatch(/[1-9]\d* stale reads so far\..* is down\./);
});
