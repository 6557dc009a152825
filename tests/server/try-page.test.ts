import { expect, test } from "vitest";
import { switchCommand } from "@/app/_shared/fault-controls/architecture";
import { progressOf } from "@/app/try/_components/progress";
import { headerOf } from "@/app/try/_components/story";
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
      ...headerOf(snapshot, lab.pod(), state),
      done: all.flatMap(({ title }, i) => (done.includes(title) ? i + 1 : [])),
      hint: next?.hint,
      afterFailover: all[0]?.afterwards,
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
    expect(page()).toMatchObject({ done: [1], hint: "Every tab accepts writes, even offline." });
    expect(page().headline).toMatch(/^Frankfurt took over/);
    expect(page().detail).not.toContain("So far");
    expect(page().afterFailover).toContain("Wi-Fi switch");

    await lab.phone(0).reopen();
    await lab.time.sleep(2_000);
    await lab.command(switchCommand("active-active"));
    expect(page().hint).toContain("Turn off one tab’s Wi-Fi");
    await lab.command({ do: "isolate", site: "tokyo" });
    await lab.vote(0, 1);
    expect(page().hint).toBe("Now vote in Tokyo.");
    await lab.vote(3);
    expect(page()).toMatchObject({ done: [1, 2], hint: expect.stringContaining("turn the Wi-Fi back on") });
    await lab.command({ do: "reconnect", site: "tokyo" });
    expect(page()).toMatchObject({
      done: [1, 2, 3],
      hint: undefined,
      headline: "The CRDT kept all 3 votes cast while apart. Last-write-wins kept 1.",
    });
  }));

test("a visitor who switches first is asked to go offline, and simultaneous votes do not count as that", () =>
  inOpenLab({ preset: "yjs", students: 4 }, async (lab) => {
    await Promise.all([lab.vote(0), lab.vote(1)]);
    expect(openPage(lab)()).toMatchObject({
      headline: "The CRDT kept 2 votes. Last-write-wins kept 1.",
      done: [2],
      hint: expect.stringContaining("Turn off"),
    });
  }));

test("a vote at an offline primary is counted as lost, and its Wi-Fi switch is not suggested again", () =>
  inOpenLab({ preset: "postgres-async", students: 4 }, async (lab) => {
    const page = openPage(lab);
    await lab.command({ do: "isolate", site: "mumbai" }, 0);
    await lab.vote(0);
    await lab.time.sleep(3_000);
    expect(page()).toMatchObject({ done: [1], afterFailover: "Another tab took over. That is a failover." });
    expect(page().filler).toBeUndefined();
    await lab.command({ do: "reconnect", site: "mumbai" });
    expect(page().headline).toContain("It never received 1 saved write.");
  }));

test("the cluster is not described while its tabs start or the server is unreachable", () =>
  inOpenLab({ preset: "postgres-async", students: 1 }, async (lab) => {
    const page = openPage(lab);
    expect(page({ isServerAway: false, isReady: false }).headline).toBe("Starting four data centres…");
    for (const isReady of [true, false])
      expect(page({ isServerAway: true, isReady }).headline).toBe("The lab server is unreachable.");
  }));
