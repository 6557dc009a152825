import { expect, test } from "vitest";
import { must } from "@/lib/kernel/assert";
import { lessonNamed } from "@/lib/teaching/lesson/bundled/all";
import { runCommand } from "@/server/lab/commands";
import { inOpenLab, type OpenLab } from "./open-lab";

/** The refusal, or else the phones that were asked just now. */
async function find(lab: OpenLab, site: string, group?: string) {
  await lab.time.sleep(100);
  const sinceMs = lab.time.now();
  const answer = await runCommand(lab.lab(), { do: "find", site, group });
  const foundAt = lab.phones.map((phone) => phone.tab()?.view()?.foundAtMs ?? -1);
  return answer.ok ? foundAt.flatMap((atMs, index) => (atMs >= sinceMs ? index : [])) : answer.error.message;
}

test("only the city's own phone is asked, whether it runs a site, is a client or has crashed", () =>
  inOpenLab({ preset: "oracle-data-guard", students: 4 }, async (lab) => {
    expect(lab.views().map(({ part }) => part)).toEqual(["site", "site", "customer", "customer"]);
    await lab.command({ do: "crash", site: lab.phone(1).site });
    for (const [index, { site }] of lab.phones.entries()) expect(await find(lab, site)).toEqual([index]);
  }));

test("the teacher is told why no phone shows it", () =>
  inOpenLab({ preset: "yjs", students: 3 }, async (lab) => {
    await lab.command({ do: "addBots", count: 1 });
    lab.phone(1).close(true);
    lab.phone(2).setLocked(true);
    expect(await find(lab, "frankfurt")).toMatch(/^Frankfurt’s phone cannot show it/);
    expect(await find(lab, "virginia")).toMatch(/^Virginia’s phone cannot show it/);
    expect(await find(lab, "tokyo")).toBe("Tokyo is a bot, so it has no phone.");
    expect(await find(lab, "lima")).toBe("Nobody is in Lima.");
    expect(await find(lab, "atlantis")).toBe("Nobody is in Atlantis.");
  }));

test("a student can be found in a lesson's lobby and in its acts", () =>
  inOpenLab({ lesson: must(lessonNamed("taster"), "a lesson"), students: 3 }, async (lab) => {
    expect(await find(lab, lab.phone(2).site)).toEqual([2]);
    await lab.command({ do: "next" });
    expect(await find(lab, lab.phone(0).site)).toEqual([0]);
  }));

test("with separate groups, the group says which of two cities of one name is meant", () =>
  inOpenLab({ preset: "yjs", students: 4, groupsOf: 2 }, async (lab) => {
    expect(await find(lab, "mumbai")).toMatch(/^group: several groups/);
    const index = lab.views().findIndex(({ site, pod }) => site === "mumbai" && pod === "pod-2");
    expect(await find(lab, "mumbai", "pod-2")).toEqual([index]);
  }));
