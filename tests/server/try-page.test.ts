import { expect, test } from "vitest";
import { switchCommand } from "@/app/_shared/fault-controls/architecture";
import { guideOf } from "@/app/(sandbox)/try/_components/guide";
import { steps, withoutFencing } from "@/app/(sandbox)/try/_components/steps";
import { dropsAfter, noDrops, tellStory } from "@/app/(sandbox)/try/_components/story";
import { checkBoardAtEveryTick } from "./board-check";
import { inOpenLab, type OpenLab } from "./open-lab";

/** Returns a reader of the page, which remembers what has been done and read as the page does. */
function openPage(lab: OpenLab) {
  let done: readonly string[] = [];
  let read: string | null = null;
  function page(state = { isServerAway: false, isReady: true }) {
    const areAllClosed = lab.phones.every((phone) => phone.tab() === null);
    const memory = { drops: noDrops, done, read };
    const guide = guideOf(lab.lab().snapshot(), lab.pod(), { ...state, areAllClosed, ...memory });
    done = guide.done;
    return { ...guide, done: steps.flatMap(({ title }, i) => (done.includes(title) ? i + 1 : [])) };
  }
  function next() {
    read = page().outcome ?? null;
    return page();
  }
  return Object.assign(page, { next });
}

const inTryLab = (play: (lab: OpenLab, page: ReturnType<typeof openPage>) => Promise<void>) =>
  inOpenLab({ preset: "postgres-async", students: 4, latencyMs: 400 }, async (lab) => {
    await lab.command({ do: "configure", cluster: withoutFencing });
    await play(lab, openPage(lab));
  });

test("with every tab closed, the headline no longer tells of the last failover", () =>
  inTryLab(async (lab, page) => {
    for (const phone of lab.phones) {
      phone.close(true);
      await lab.time.sleep(2000);
    }
    expect(page().headline).toBe("Nobody can write.");
    // After a reload, the page has opened its tabs before the server has seen any.
    const reloaded = {
      isServerAway: false,
      isReady: true,
      areAllClosed: false,
      drops: noDrops,
      done: [],
      read: null,
    };
    expect(guideOf(lab.lab().snapshot(), lab.pod(), reloaded).headline).toBe("Opening the tabs…");
  }));

test("the headline leads a visitor through a failover and a merge, and each outcome waits to be read", () =>
  inTryLab(async (lab, page) => {
    checkBoardAtEveryTick(lab);
    expect(page()).toMatchObject({
      done: [],
      context: "Step 1 of 4 · Mumbai is the primary.",
      headline: "Close Mumbai’s tab.",
      press: { site: "mumbai", control: "crash" },
    });
    lab.phone(0).close(true);
    for (let ms = 0; ms < 30_000; ms += 100) {
      await lab.time.sleep(100);
      expect(page().headline).not.toBe("Close Frankfurt’s tab.");
    }
    expect(page()).toMatchObject({ done: [1], headline: expect.stringMatching(/^Frankfurt took over/) });
    expect(page().detail).not.toContain("So far");
    expect(page.next()).toMatchObject({
      context: expect.stringMatching(/^Step 2 of 4 · Frankfurt took over/),
      headline: "Turn off Frankfurt’s Wi-Fi, and vote there.",
      press: { site: "frankfurt", control: "isolate" },
    });

    await lab.phone(0).reopen();
    await lab.time.sleep(2_000);
    await lab.command(switchCommand("active-active"));
    expect(page().headline).toBe("Turn off Tokyo’s Wi-Fi.");
    await lab.command({ do: "isolate", site: "tokyo" });
    await lab.vote(0);
    await lab.vote(1);
    expect(page()).toMatchObject({ headline: "Now vote in Tokyo too.", press: { control: "vote" } });
    await lab.vote(3);
    expect(page()).toMatchObject({ done: [1, 3], headline: "Now turn Tokyo’s Wi-Fi back on." });
    await lab.command({ do: "reconnect", site: "tokyo" });
    expect(page()).toMatchObject({
      done: [1, 3, 4],
      headline: "The CRDT kept all 3 votes cast during the partition. Last-write-wins kept 1.",
    });
    expect(page.next()).toMatchObject({ headline: "Switch to active-passive.", mode: "active-passive" });
  }));

test("a tab that goes offline before it has joined the new cluster is not said to accept votes", () =>
  inTryLab(async (lab, page) => {
    lab.phone(3).close(true);
    await lab.command(switchCommand("active-active"));
    await lab.command({ do: "isolate", site: "tokyo" });
    await lab.phone(3).reopen();
    await lab.time.sleep(5_000);
    const advice = { headline: "Turn Tokyo’s Wi-Fi back on.", press: { site: "tokyo", control: "heal" } };
    expect(page()).toMatchObject(advice);
    await lab.vote(3);
    expect(lab.pod().figures.writesOk).toBe(0);
    expect(page()).toMatchObject(advice);
    await lab.command({ do: "reconnect", site: "tokyo" }, 5_000);
    expect(page().headline).toMatch(/^Tokyo could not write for .* No saved vote was lost\.$/);
  }));

test("a tab that has yet to report is not said to refuse votes", () =>
  inOpenLab({ preset: "yjs", students: 4 }, async (lab) => {
    await lab.command(switchCommand("active-active"), 0);
    await lab.command({ do: "isolate", site: "tokyo" }, 0);
    const pod = lab.pod();
    const sites = pod.sites.map(({ holding: _, ...site }) => ({
      ...site,
      cannotWrite: "This site is starting.",
    }));
    expect(steps[3].proceed?.(lab.lab().snapshot(), { ...pod, sites })).toBeNull();
  }));

test("a visitor who closes either side of the partition is asked to reopen a tab, and not to vote", () =>
  inOpenLab({ preset: "yjs", students: 4 }, async (lab) => {
    const page = openPage(lab);
    await lab.command({ do: "isolate", site: "tokyo" });
    lab.phone(3).close(true);
    await lab.time.sleep(5_000);
    expect(page().headline).toBe("Reopen Tokyo.");
    await lab.phone(3).reopen();
    for (const other of [0, 1, 2]) lab.phone(other).close(true);
    await lab.time.sleep(5_000);
    expect(page().headline).toBe("Reopen Mumbai.");
    await lab.command({ do: "reconnect", site: "tokyo" }, 500);
    expect(lab.pod().isMerging).toBeUndefined();
    expect(page().headline).toBe("Reopen Mumbai.");
  }));

test("a visitor who switches first is asked to go offline, and simultaneous votes do not count as that", () =>
  inOpenLab({ preset: "yjs", students: 4 }, async (lab) => {
    await Promise.all([lab.vote(0), lab.vote(1)]);
    expect(openPage(lab)()).toMatchObject({
      context: expect.stringContaining("The CRDT kept 2 votes. Last-write-wins kept 1."),
      done: [3],
      headline: "Turn off Tokyo’s Wi-Fi.",
    });
  }));

test.each([0, 10_000, 120_000])(
  "a vote cast %i ms after the primary went offline is lost, which counts only once it has reconnected",
  (waitMs) =>
    inTryLab(async (lab, page) => {
      await lab.command({ do: "isolate", site: "mumbai" }, waitMs);
      expect(page()).toMatchObject({
        headline: "Now vote in Mumbai.",
        detail: expect.stringContaining("no fencing"),
      });
      await lab.vote(0);
      await lab.time.sleep(3_000);
      expect(page()).toMatchObject({ done: [], headline: "Now turn Mumbai’s Wi-Fi back on." });
      await lab.command({ do: "reconnect", site: "mumbai" }, 100);
      expect(page()).toMatchObject({ done: [], headline: "Watch Mumbai rejoin." });
      await lab.time.sleep(5_000);
      expect(page().done).toEqual([2]);
      expect(page().headline).toContain("It never received 1 saved vote.");
    }),
);

test("a visitor who reconnects without voting is asked to try again with the new primary", () =>
  inTryLab(async (lab, page) => {
    lab.phone(0).close(true);
    await lab.time.sleep(3_000);
    page();
    await lab.command({ do: "isolate", site: "frankfurt" });
    await lab.command({ do: "reconnect", site: "frankfurt" });
    expect(page.next()).toMatchObject({ done: [1], headline: "Turn off Virginia’s Wi-Fi, and vote there." });
  }));

test("a visitor with one tab left is asked to reopen another", () =>
  inTryLab(async (lab, page) => {
    for (const replica of [1, 2, 3]) lab.phone(replica).close(true);
    await lab.time.sleep(5_000);
    expect(page()).toMatchObject({ headline: "Reopen Frankfurt.", press: { control: "restart" } });
  }));

test("the cluster is not described while its tabs start or the server is unreachable", () =>
  inOpenLab({ preset: "postgres-async", students: 1 }, async (lab) => {
    const page = openPage(lab);
    expect(page({ isServerAway: false, isReady: false }).headline).toBe("Starting four data centres…");
    for (const isReady of [true, false])
      expect(page({ isServerAway: true, isReady }).headline).toBe("The lab server is unreachable.");
  }));

test("the headline describes whichever of the votes and the sentence was merged last", () =>
  inOpenLab({ preset: "yjs", students: 4 }, async (lab) => {
    let drops = noDrops;
    function headlineWith(kept: number): string {
      const pod = lab.pod();
      const merge = { crdt: { runs: [], kept }, lww: { runs: [], kept: 1 }, winner: null };
      const snapshot = {
        ...lab.lab().snapshot(),
        pagePreviews: pod.sites.map(({ id }) => ({ pod: pod.id, site: id, merge })),
      };
      drops = dropsAfter(drops, snapshot, pod);
      return tellStory(snapshot, pod, drops).headline;
    }
    await Promise.all([lab.vote(0), lab.vote(1)]);
    expect(headlineWith(1)).toContain("2 votes");
    expect(headlineWith(2)).toContain("2 edits");
    await Promise.all([lab.vote(0), lab.vote(1)]);
    expect(headlineWith(2)).toContain("4 votes");
  }));

test.each(["postgres-async", "yjs", "etcd-raft"])(
  "%s stays healthy with the greatest normal latency, which a heal keeps",
  (preset) =>
    inOpenLab({ preset: "postgres-async", students: 4, latencyMs: 500 }, async (lab) => {
      await lab.command({ do: "reset", cluster: { preset } });
      await lab.command({ do: "heal" }, 10_000);
      const { epoch } = lab.pod().view;
      const situations = new Set<string>();
      for (let vote = 0; vote < 8; vote += 1) {
        void lab.vote(vote % 4);
        for (let tick = 1; tick <= 20; tick += 1) {
          await lab.time.sleep(200);
          situations.add(lab.pod().situation.is);
          const holders = lab
            .views()
            .filter((view) => view.part === "site" && view.engine.keys.votes?.value === vote + 1);
          if (tick === 2) expect(holders.length).toBeLessThan(2);
          if (tick === 20) expect(holders).toHaveLength(4);
        }
      }
      expect([...situations]).toEqual(["healthy"]);
      expect(lab.pod()).toMatchObject({
        view: { epoch },
        outage: null,
        faults: { links: [] },
        figures: { writesOk: 8 },
      });
    }),
);
