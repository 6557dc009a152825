import { expect, test } from "vitest";
import { switchCommand } from "@/app/_shared/fault-controls/architecture";
import { progressOf } from "@/app/(sandbox)/try/_components/progress";
import { dropsAfter, headerOf, noDrops } from "@/app/(sandbox)/try/_components/story";
import { checkBoardAtEveryTick } from "./board-check";
import { inOpenLab, type OpenLab } from "./open-lab";

/** Returns a reader of the page, which remembers what has been done as the page does. */
function openPage(lab: OpenLab) {
  let tried: readonly string[] = [];
  return (state = { isServerAway: false, isReady: true }) => {
    const snapshot = lab.lab().snapshot();
    const { all, next, done } = progressOf(snapshot, lab.pod(), tried);
    tried = done;
    return {
      ...headerOf(snapshot, lab.pod(), { ...state, drops: noDrops }),
      done: all.flatMap(({ title }, i) => (done.includes(title) ? i + 1 : [])),
      hint: next?.hint,
    };
  };
}

test("a visitor is led through a failover and a merge", () =>
  inOpenLab({ preset: "postgres-async", students: 4 }, async (lab) => {
    checkBoardAtEveryTick(lab);
    const page = openPage(lab);
    expect(page()).toMatchObject({ done: [], hint: "Press ✕ on Mumbai, and watch the other tabs." });
    expect(page().filler).toContain("Each tab is a data centre");
    lab.phone(0).close(true);
    await lab.time.sleep(3_000);
    expect(page()).toMatchObject({ done: [1], hint: "Turn off Frankfurt’s Wi-Fi, and vote there at once." });
    expect(page().headline).toMatch(/^Frankfurt took over/);
    expect(page().detail).not.toContain("So far");

    await lab.phone(0).reopen();
    await lab.time.sleep(2_000);
    await lab.command(switchCommand("active-active"));
    expect(page().hint).toContain("Turn off one tab’s Wi-Fi");
    await lab.command({ do: "isolate", site: "tokyo" });
    await lab.vote(0, 1);
    expect(page().hint).toContain("Now vote in Tokyo,");
    await lab.vote(3);
    expect(page()).toMatchObject({ done: [1, 3], hint: expect.stringContaining("turn the Wi-Fi back on") });
    await lab.command({ do: "reconnect", site: "tokyo" });
    expect(page()).toMatchObject({
      done: [1, 3, 4],
      hint: "Switch to active-passive first.",
      headline: "The CRDT kept all 3 votes cast apart. Last-write-wins kept 1.",
    });
  }));

test("a visitor who switches first is asked to go offline, and simultaneous votes do not count as that", () =>
  inOpenLab({ preset: "yjs", students: 4 }, async (lab) => {
    await Promise.all([lab.vote(0), lab.vote(1)]);
    expect(openPage(lab)()).toMatchObject({
      headline: "The CRDT kept 2 votes. Last-write-wins kept 1.",
      done: [3],
      hint: expect.stringContaining("Turn off"),
    });
  }));

test("a vote at an offline primary is lost once it reconnects, which does not count as closing its tab", () =>
  inOpenLab({ preset: "postgres-async", students: 4 }, async (lab) => {
    const page = openPage(lab);
    await lab.command({ do: "isolate", site: "mumbai" }, 0);
    await lab.vote(0);
    await lab.time.sleep(3_000);
    expect(page()).toMatchObject({ done: [], hint: "Now turn Mumbai’s Wi-Fi back on." });
    expect(page().filler).toBeUndefined();
    await lab.command({ do: "reconnect", site: "mumbai" });
    expect(page().done).toEqual([2]);
    expect(page().headline).toContain("It never received 1 saved write.");
  }));

test("the cluster is not described while its tabs start or the server is unreachable", () =>
  inOpenLab({ preset: "postgres-async", students: 1 }, async (lab) => {
    const page = openPage(lab);
    expect(page({ isServerAway: false, isReady: false }).headline).toBe("Starting four data centres…");
    for (const isReady of [true, false])
      expect(page({ isServerAway: true, isReady }).headline).toBe("The lab server is unreachable.");
  }));

test("a visitor who votes too late learns that the lease expired, and can try again", () =>
  inOpenLab({ preset: "postgres-async", students: 4, latencyMs: 400 }, async (lab) => {
    const page = openPage(lab);
    await lab.command({ do: "isolate", site: "mumbai" });
    await lab.vote(0);
    expect(page().hint).toMatch(/^Too late: its lease/);
    await lab.command({ do: "reconnect", site: "mumbai" });
    expect(page().done).toEqual([]);
    expect(progressOf(lab.lab().snapshot(), lab.pod(), []).all[1]?.hint).toContain("Turn off Frankfurt’s");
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
      return headerOf(snapshot, pod, { isServerAway: false, isReady: true, drops }).headline;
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
