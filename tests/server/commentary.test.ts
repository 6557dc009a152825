/** What the pages say while a cluster is still changing. `claims.test.ts` reads them once it has settled. */

import { createElement } from "react";
import { expect, test } from "vitest";
import { MechanismDiagrams } from "@/app/_shared/mechanisms/mechanism-diagram";
import { describeSite } from "@/app/_shared/site/site-state";
import {
  describeOthers,
  describeTakeover,
  updateSeatHistory,
} from "@/app/(class)/lab/_components/seat-history";
import { describeLiveLosses } from "@/app/(class)/screen/_components/live-map";
import { ScreenView } from "@/app/(class)/screen/_components/screen-view";
import { cityName } from "@/lib/cluster/presets/cities";
import { must } from "@/lib/kernel/assert";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import { verbSchema } from "@/lib/protocol/verb";
import { runCommand } from "@/server/lab/commands";
import { parseCase } from "../soak/claims/case";
import { playInLab, teacherTexts, textOf } from "../soak/claims/lab";

const after = (text: string) =>
  playInLab(parseCase(text), ({ lab }) => ({ ...lab.snapshot(), experiments: lab.allExperiments() }));
const podOf = ({ pods }: LabSnapshot) => must(pods[0], "a pod");
const pageOf = (lab: LabSnapshot, name: string) => teacherTexts(lab).find(({ page }) => page === name)?.text;
const whyOf = (lab: LabSnapshot) =>
  textOf(
    createElement(MechanismDiagrams, {
      all: lab.experiments?.flatMap(({ mechanisms }) => mechanisms) ?? [],
      nameOf: cityName,
      className: "",
    }),
  ).replace(/\s+/g, " ");
const put = (site: string) =>
  verbSchema.parse({
    do: "op",
    session: `at-${site}`,
    site,
    op: { f: "put", key: "seat", value: `from-${site}` },
  });

test.each(["crash", "isolate"])(
  "a write that was replicated before the last %s does not end the outage",
  (verb) =>
    playInLab(parseCase(`postgres-sync 3 | ${verb} B | 0.9s | ${verb} C | 1s`), async ({ lab, time }) => {
      const ends = new Set<number | null>();
      for (let i = 0; i < 40; i++) {
        await time.sleep(200);
        ends.add(podOf(lab.snapshot()).outage?.firstOkMs ?? null);
      }
      expect([...ends]).toEqual([null]);
      expect(pageOf(lab.snapshot(), "projector")).toBe("Nobody can write.");
    }),
);

test("a write is not called gone while its primary may still win", () =>
  playInLab(parseCase("keepalived-pair 2 quiet | partition A"), async ({ lab, time }) => {
    await runCommand(lab, put("mumbai"));
    await time.sleep(6000);
    const split = lab.snapshot();
    expect(describeLiveLosses(split, podOf(split))).toBe("1 saved write is lost or at risk.");
    await runCommand(lab, { do: "heal" });
    await time.sleep(4000);
    expect(podOf(lab.snapshot()).figures.lostWrites).toBe(0);
  }));

test("a deposed Sentinel primary took over from nobody, and the console reports both primaries", () =>
  playInLab(parseCase("redis-sentinel 3 | partition A | 15s | heal | 3s"), ({ lab, phones }) => {
    expect(pageOf(lab.snapshot(), "console")).toContain("Two primaries at once.");
    const view = phones[0]?.tab()?.view();
    if (view?.part !== "site") throw new Error("Mumbai runs a site");
    const past = updateSeatHistory({ ...updateSeatHistory(null, view), leader: view.site }, view);
    expect(past.before).toBe("mumbai");
    expect(describeTakeover(past, view, cityName)).toBeNull();
    expect(describeOthers(past, view, cityName)).toBeNull();
  }));

test("a failover's picture includes the wait for an eligible replica", async () => {
  const lab = await after("postgres-async 2 | pause B | crash A | 15s | resume B | 4s");
  expect(whyOf(lab)).toMatch(/timeout, but at first no replica could be promoted/);
});

test("the projector drops the pictures of the previous failover", async () => {
  const lab = await after("keepalived-pair 2 | partition A | 8s | heal | 4s | close A | 10s");
  const text = textOf(createElement(ScreenView, { lab, server: "connected", origin: "http://lab.test" }));
  expect(text).toContain("Frankfurt declared Mumbai dead");
  expect(text).not.toContain("Writes at Frankfurt");
});

test.each([
  ["rds-multi-az 2 | pause A | 10s", "fenced (powered off)", "fenced (powered off)"],
  ["postgres-async 2 | pause A | crash A | 10s", "down", "dead"],
])("a site that has stopped is no longer paused: %s", async (text, absence, status) => {
  const lab = await after(text);
  expect(pageOf(lab, "console")).toContain(`Mumbai is ${absence}.`);
  expect(describeSite(must(podOf(lab).sites[0], "Mumbai"), podOf(lab))).toContain(status);
});

test.each([
  ["couchdb", "hidden"],
  ["dynamodb-global-tables", "discarded"],
])("%s: a heal's picture shows the key that people wrote", (preset, fate) =>
  playInLab(parseCase(`${preset} 3 | partition A | 1s`), async ({ lab, time }) => {
    for (const site of ["mumbai", "frankfurt"]) await runCommand(lab, put(site));
    await time.sleep(6000);
    await runCommand(lab, { do: "heal" });
    await time.sleep(5000);
    for (const part of ["Key “seat”", "from-mumbai", "from-frankfurt", fate])
      expect(whyOf(lab.snapshot())).toContain(part);
    expect(
      podOf(lab.snapshot())
        .conflicts.map(({ plain }) => plain)
        .join(),
    ).not.toContain("rejected");
  }),
);

test("the console and projector give one grouped reason, which calls no stopped site unreachable", async () => {
  const lab = await after("postgres-async 3 | crash C | crash B | crash A | 8s");
  for (const page of ["console", "outage screen"])
    expect(pageOf(lab, page)).toContain(
      "No site can be promoted. Mumbai, Frankfurt and Virginia are not responding.",
    );
});

test("a site's refusal is quoted as a sentence", async () => {
  expect(pageOf(await after("postgres-sync 2 | crash B | 2.2s"), "outage screen")).toContain(
    "A write needs a replica",
  );
});

test("two elections are shown with their times", async () => {
  expect(whyOf(await after("etcd-raft 3 | crash A | 8s | isolate B | 8s | heal | 8s"))).toMatch(
    /At 0:\d\d .*could be elected.*At 0:\d\d /,
  );
});

test("a primary that the order to power off cannot reach is not called fenced, and serves after its return", () =>
  playInLab(parseCase("rds-multi-az 2 | lose-server A | lose-server B | 10s | heal | 8s"), ({ lab }) => {
    const events = lab.pods().flatMap(({ timeline }) => timeline.recent("operators"));
    expect(events.filter((event) => event.kind === "fault" && event.cause === "reaction")).toEqual([]);
    expect(pageOf(lab.snapshot(), "projector")).toMatch(/is the primary/);
  }));

test("a refused restart leaves the site running", () =>
  playInLab(parseCase("postgres-async 2 | restart A | 5s"), ({ lab }) => {
    expect(podOf(lab.snapshot())).toMatchObject({ view: { epoch: 1 }, outage: null });
  }));
