import { expect } from "@playwright/test";
import { loadSandboxIfNeeded } from "../../lib/cluster/quickjs/for-rules";
import { must } from "../../lib/kernel/assert";
import { mergeTestCount } from "../../lib/protocol/lab/lesson";
import { clusterWith } from "../../lib/teaching/exercise/cluster";
import { runMergeTest } from "../../lib/teaching/exercise/exercise-judge";
import { exercises } from "../../lib/teaching/exercise/exercises";
import { generateTestCase } from "../../lib/teaching/exercise/test-cases";
import { exerciseWorkloads } from "../../lib/teaching/exercise/workloads";
import { primaryCrashes } from "../../lib/teaching/lesson/acts/data-loss";
import { hasProgram } from "../support/programs";
import { type Firefox, type FirefoxPage, findFirefox, startFirefox } from "./firefox";
import { test } from "./fixtures";
import { command, createLab } from "./lab-server";

const program = findFirefox();
let firefox: Firefox;
test.skip(!hasProgram("firefox", program), "no Firefox on this machine");
test.beforeAll(async () => {
  firefox = await startFirefox(program ?? "");
});
test.afterAll(() => firefox.close());

/**
 * Injects no fault, because the bundled acts crash the leader on a timer that a slow browser could miss. Raft loses
 * no acknowledged vote, so no receipt replaces the vote button.
 */
const lesson = {
  name: "The leader goes home",
  minutes: 5,
  acts: [
    {
      id: "goes-home",
      title: "The leader goes home",
      minutes: 5,
      cluster: { preset: "etcd-raft" },
      task: { do: "vote", ask: "Pizza on Friday?", by: "route" },
      say: { predict: "Guess.", break: "Vote.", see: "Vote on.", explain: "Two of three are enough." },
      predict: primaryCrashes.predict,
      seeMs: 120_000,
    },
  ],
};

test("Firefox: a class predicts, votes, and keeps voting after the leader's tab is closed", async ({
  page,
  server,
}) => {
  const lab = await createLab(server, { lesson });
  const seats: FirefoxPage[] = [];
  for (let n = 0; n < 3; n += 1) seats.push(await firefox.open(`${server.origin}/lab/${lab.code}`));
  await page.goto(`${server.origin}/screen/${lab.code}`);
  const headline = page.getByRole("heading", { level: 1 });
  await expect(headline).toHaveText(/^3 sites/);

  const heading = (seat: FirefoxPage) => seat.read("document.querySelector('h1')?.textContent");
  await command(server, lab, { do: "next" });
  for (const seat of seats) {
    await expect.poll(() => heading(seat)).toContain("saved vote");
    await seat.press("A: Yes, saved is saved");
  }
  await expect(page.getByText("of 3 have answered")).toBeVisible();
  await command(server, lab, { do: "next" });
  for (const seat of seats) {
    await expect.poll(() => heading(seat)).not.toContain("saved vote");
    await voteUntilSaved(seat);
  }

  const sites = await Promise.all(seats.map((seat) => seat.read("faultline.site")));
  const primary = async () => {
    const answer = await fetch(`${server.origin}/api/labs/${lab.code}`);
    const { pods } = (await answer.json()) as { pods: { primary: string | null }[] };
    return pods[0]?.primary ?? null;
  };
  let leader: string | null = null;
  await expect.poll(async () => (leader = await primary())).not.toBeNull();
  await must(seats[sites.indexOf(leader)], "the leader's tab").close();
  const others = sites.filter((site) => site !== leader);
  await expect.poll(async () => others.includes(await primary())).toBe(true);
  await voteUntilSaved(must(seats[sites.indexOf(others[0])], "a tab that is left"));
});

/** Retries, because a vote can time out when a lease expires on a busy machine. */
async function voteUntilSaved(seat: FirefoxPage): Promise<void> {
  const text = () => seat.read("document.body.innerText");
  await expect(async () => {
    await seat.press("Vote");
    await expect.poll(text).not.toContain("Sending…");
    expect(await text()).toMatch(/Saved (here|by \w+) in/);
  }).toPass({ timeout: 40_000 });
}

test("a merge function has the same result in Firefox, Chromium and Node", async ({ page, server }) => {
  const { id, start } = must(exercises[1], "an exercise of which some accidents go well");
  const address = `${server.origin}/merge?exercise=${id}`;
  const other = await firefox.open(address);
  await page.goto(address);
  await other.press("Run tests");
  await page.getByRole("button", { name: "Run tests" }).click();

  const cluster = clusterWith(start);
  await loadSandboxIfNeeded(cluster.app?.rules);
  const goesWrong = (seed: number) =>
    runMergeTest(must(exerciseWorkloads[id], id), generateTestCase(seed), cluster).wrong !== null;
  const wrong = Array.from({ length: mergeTestCount }, (_, n) => n + 1).filter(goesWrong);
  const marks = `[...document.querySelectorAll("[data-seed]")].map((mark) => mark.dataset.seed).join()`;
  const slow = { timeout: 100_000 };
  await expect.poll(() => other.read(marks), slow).toBe(wrong.join());
  await expect.poll(() => page.evaluate(marks), slow).toBe(wrong.join());
});
