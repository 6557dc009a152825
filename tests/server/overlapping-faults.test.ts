import { createElement } from "react";
import { expect, test } from "vitest";
import { boardSectionsOf } from "@/app/_shared/board/rows";
import { MechanismDiagram } from "@/app/_shared/mechanisms/mechanism-diagram";
import { feedbackLines } from "@/app/(class)/lab/_components/feedback-lines";
import { readingsOf } from "@/app/(class)/lab/_components/site-panel/readings";
import { citySituationOf, seatPartitionOf } from "@/app/(class)/lab/_components/situation";
import { SituationHeadline } from "@/app/(class)/lab/_components/situation-headline";
import { assert, must } from "@/lib/kernel/assert";
import { lessonNamed } from "@/lib/teaching/lesson/bundled/all";
import { playAct } from "@/lib/teaching/rehearsal/play";
import { runCommand } from "@/server/lab/commands";
import { localVote } from "../pictures/seat-habits";
import { parseCase } from "../soak/claims/case";
import { playInLab, teacherTexts, textOf, writeAt } from "../soak/claims/lab";

test("resuming a site that has crashed does not suggest that it is running", () =>
  playInLab(parseCase("postgres-async 3 | pause A | 1s | crash A | 1s"), async ({ lab }) => {
    expect(await runCommand(lab, { do: "resume", site: "mumbai" })).toMatchObject({
      value: { follows: "Mumbai is still down." },
    });
  }));

test("a primary without replicas hears of the outage, and is not the one called cut off", () =>
  playInLab(parseCase("postgres-sync 3 | crash B | isolate C | 6s"), ({ lab }) => {
    const pod = must(lab.snapshot().pods[0], "a pod");
    const situation = citySituationOf(pod, must(pod.view.primary, "a primary"), true);
    const headline = createElement(SituationHeadline, {
      situation,
      primary: "primary",
      before: null,
      nameOf: String,
    });
    expect(textOf(headline)).toContain("Nobody here can write.");
    expect(JSON.stringify(teacherTexts(lab.snapshot()))).not.toContain("Mumbai is cut off");
  }));

test("writes acknowledged after a promotion are not drawn as missing at the promotion", () =>
  playInLab(parseCase("mysql-semisync 3 | isolate A | 15s"), async ({ lab, phones, time }) => {
    writeAt(must(phones[0], "the old primary"), "late");
    await time.sleep(5000);
    await runCommand(lab, { do: "heal" });
    await time.sleep(8000);
    const { figures } = must(lab.snapshot().pods[0], "a pod");
    expect(figures.lostWrites).toBeGreaterThan(0);
    expect(lab.allExperiments()?.[0]?.mechanisms.map(({ kind }) => kind)).toEqual(["heartbeats", "timeline"]);
  }));

test("an act's logs tell apart the writes that an unfenced primary accepted after the promotion", () => {
  const lesson = must(lessonNamed("split-brain"), "a bundled lesson");
  const act = must(
    lesson.acts.find(({ id }) => id === "no-fencing"),
    "its act",
  );
  const played = playAct({ ...lesson, acts: [{ ...act, picture: "logs" }] }, 0, {
    seed: 1,
    students: 4,
    isBrief: true,
  });
  assert(played.ok, "the act plays");
  const data = played.value.report.result.notes.mechanism;
  assert(data?.kind === "logs", "the logs are drawn");
  const text = textOf(createElement(MechanismDiagram, { data, nameOf: String }));
  expect(text).not.toContain("had acknowledged");
  const countOf = (pattern: RegExp) => Number(pattern.exec(text)?.[1]);
  expect(countOf(/(\d+) behind/) + countOf(/accepted (\d+) more writes/)).toBe(data.missed);
});

test("a second partition is described with all three sides", () =>
  playInLab(parseCase("yjs 4 quiet | partition A"), async ({ lab }) => {
    expect(await runCommand(lab, { do: "partition", groups: [["virginia"]] })).toMatchObject({
      value: { follows: expect.stringMatching(/partitioned: .+ and .+ \| Mumbai \| Virginia\.$/) },
    });
  }));

test.each(["postgres-async", "etcd-raft", "yjs", "riak"])(
  "under %s, a phone forgets the votes that a reset erased",
  (preset) =>
    playInLab(parseCase(`${preset} 3 quiet`), async ({ lab, phones, time }) => {
      const tab = must(phones[0]?.tab(), "an open tab");
      const vote = () => tab.run({ f: "increment", key: "votes", by: 1 });
      const feedback = () =>
        feedbackLines(must(tab.view(), "a view"), { nameOf: String, cut: null, cutSince: null });
      await vote();
      expect(feedback()).toMatchObject([{ detail: "Your 1st vote" }]);
      await runCommand(lab, { do: "reset" });
      await time.sleep(8000);
      expect(feedback()).toEqual([]);
      await vote();
      expect(feedback()).toMatchObject([{ detail: "Your 1st vote" }]);
    }),
);

test("a restarted Raft site that has heard from no leader does not call committed entries uncommitted", () =>
  playInLab(parseCase("etcd-raft 3 | 2s | crash C | partition C | restart C | 2s"), ({ lab, phones }) => {
    const [log] = readingsOf(must(phones[2]?.tab()?.view(), "a view"), localVote, String);
    expect(log?.status).toBe("following nobody");
    const rows = boardSectionsOf(must(lab.snapshot().pods[0], "a pod"), []).flatMap(({ rows }) => rows);
    expect(rows.find(({ site }) => site.id === "virginia")?.lag).toMatch(/^\d+ not applied$/);
  }));

test("an old primary that has diverged is not said to follow the new one", () =>
  playInLab(parseCase("mysql-semisync 3 | isolate A | 15s | heal | 8s"), ({ phones }) => {
    const [log] = readingsOf(must(phones[0]?.tab()?.view(), "a view"), localVote, String);
    expect(log?.status).toBe("diverged");
  }));

test("a Raft leader does not call its log committed while an entry waits for the disks", () =>
  playInLab(parseCase("etcd-raft 3 quiet | 2s"), async ({ lab, phones, time }) => {
    for (const site of ["mumbai", "frankfurt", "virginia"])
      await runCommand(lab, { do: "disk", site, delayMs: 2000 });
    const tab = must(phones[0]?.tab(), "an open tab");
    void tab.run({ f: "increment", key: "votes", by: 1 });
    await time.sleep(500);
    const [log] = readingsOf(must(tab.view(), "a view"), localVote, String);
    expect(log?.status).toBe("1 not committed");
  }));

test("no phone shows an earlier “Saved” while nobody can write", () =>
  playInLab(parseCase("postgres-sync 3"), async ({ lab, phones, time }) => {
    const tabs = phones.map((phone) => must(phone.tab(), "an open tab"));
    const icons = () =>
      tabs.flatMap((tab) => {
        const view = must(tab.view(), "a view");
        const cut = seatPartitionOf(citySituationOf(view.podSnapshot, view.site, false));
        return feedbackLines(view, { nameOf: String, cut, cutSince: null }).map(({ icon }) => icon);
      });
    for (const tab of tabs) await tab.run({ f: "increment", key: "votes", by: 1 });
    expect(icons()).toContain("saved");
    await runCommand(lab, { do: "partition", groups: [["mumbai"]] });
    for (const waitMs of [1000, 7000]) {
      await time.sleep(waitMs);
      expect(icons()).not.toContain("saved");
    }
  }));
