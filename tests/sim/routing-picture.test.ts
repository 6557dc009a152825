/** The picture is drawn from the clients' side. These tests hold it against the sites' own logs. */

import { describe, expect, test } from "vitest";
import { captionOf, countOf, type Routing } from "@/app/_shared/mechanisms/routing-text";
import { must } from "@/lib/kernel/assert";
import { actResultSchema } from "@/lib/protocol/lab/lesson";
import { authorOf } from "@/lib/protocol/seat-name";
import { lessonNamed } from "@/lib/teaching/lesson/bundled/all";
import type { Act } from "@/lib/teaching/lesson/schema";
import { playAct } from "@/lib/teaching/rehearsal/play";

const lesson = must(lessonNamed("routing"), "the lesson");

function play(id: string, students: number, change: Partial<Act> = {}, everyTicks = 20) {
  const act = must(
    lesson.acts.find((each) => each.id === id),
    id,
  );
  const live: Routing[] = [];
  let ticks = 0;
  const played = playAct({ ...lesson, acts: [{ ...act, ...change }] }, 0, {
    seed: 1,
    students,
    isBrief: true,
    look(_state, snapshot) {
      ticks += 1;
      const routing = ticks % everyTicks === 0 ? snapshot().live?.routing : undefined;
      if (routing?.kind === "routing") live.push(routing);
    },
  });
  if (!played.ok) throw new Error(played.error);
  const result = actResultSchema.parse(played.value.report.result);
  const picture = result.notes.mechanism;
  if (picture?.kind !== "routing") throw new Error(`${id} has no routing picture`);
  const ledger = played.value.events.flatMap((event) => {
    const seat = event.kind === "append" ? authorOf(event.op.slice(0, event.op.lastIndexOf(":"))) : null;
    return seat === null ? [] : { seat, site: event.site, atMs: event.atMs };
  });
  /** How many students a site has saved a write for lately. A simulated student votes at least every 1.3 s. */
  const savedLately = (site: string, atMs: number, withinMs: number) =>
    new Set(
      ledger
        .filter((each) => each.site === site && each.atMs <= atMs && atMs - each.atMs < withinMs)
        .map(({ seat }) => seat),
    ).size;
  return { result, picture, live, ledger, savedLately };
}

describe.each([3, 13])("with %i students", (students) => {
  test.each([
    ["by-name", false, /^DNS already pointed to/],
    ["by-address", true, /^The address moved to Server 2/],
    ["by-proxy", true, /passed its health checks/],
    ["open-connection", false, /^Clients stayed connected/],
    ["one-balancer", false, /^With no load balancer/],
    ["two-balancers", true, /went through another/],
  ])("%s draws clients as served only where a site has logged their writes", (id, isServed, caption) => {
    const { picture, live, savedLately } = play(id, students);
    expect(live.length).toBeGreaterThan(5);
    for (const { atMs, sites, clients } of [...live, picture])
      for (const { site } of sites) {
        const served = clients.filter((group) => group.site === site && group.isServed);
        expect(countOf(served)).toBeLessThanOrEqual(savedLately(site, atMs, 2_500));
      }
    // The client in the offline primary's own city is left out.
    const count = id === "by-name" ? students - 1 : students;
    expect(picture.clients).toEqual([
      { site: picture.sites[isServed && id !== "two-balancers" ? 1 : 0]?.site, isServed, count },
    ]);
    const [group] = picture.clients;
    expect(savedLately(group?.site ?? "", picture.atMs, 2_500)).toBe(isServed ? students : 0);
    expect(captionOf(picture, String)).toMatch(caption);
  });

  test("clients-move loses nothing until clients move, and then follows a client that the sites know", () => {
    const { picture, live, ledger } = play("clients-move", students);
    const missing = (frames: readonly Routing[]) => frames.map(({ counter }) => counter?.missingInClass ?? 0);
    expect(new Set(missing(live.filter(({ moved }) => moved === 0)))).toEqual(new Set([0]));
    expect(missing(live).at(-1)).toBeGreaterThan(0);
    const { votes } = must(picture.counter, "a counter");
    expect(votes.some(({ isLost }) => isLost)).toBe(true);
    const paths = ledger.map(({ seat }) =>
      ledger.flatMap((each) => (each.seat === seat ? each.site : [])).join(),
    );
    expect(paths.some((path) => path.includes(votes.map(({ site }) => site).join()))).toBe(true);
  });
});

test.each(["rerouting", "last-client"] as const)("the former picture %s draws this one", (picture) => {
  expect(play("by-proxy", 3, { picture }).picture).toEqual(play("by-proxy", 3).picture);
});

test("an act's own change of settings does not count as another system", () => {
  expect(play("clients-move", 3).result.notes.system).toBeNull();
});

test("no client is served from the moment that the only load balancer is down", () => {
  const { live } = play("one-balancer", 3, {}, 1);
  const shut = live.filter(({ router }) => router.is === "balancers" && router.down === 1);
  expect(shut.length).toBeGreaterThan(100);
  expect(shut.flatMap(({ clients }) => clients.filter(({ isServed }) => isServed))).toEqual([]);
});
