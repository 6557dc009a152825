import { expect, test } from "vitest";
import { sceneOf } from "@/app/(class)/lab/_components/scene";
import { must } from "@/lib/kernel/assert";
import { runCommand } from "@/server/lab/commands";
import { projected, promptedPhones } from "../oracle/joint-faults";
import { restartServer } from "../soak/class/open-class";
import { inOpenLab, type OpenLab } from "./open-lab";

const seated = (preset: string) => ({ preset, students: 6, seating: "even" }) as const;
const sceneOn = (lab: OpenLab, index: number) =>
  sceneOf(must(lab.phone(index).tab()?.view(), "a seat"), new Set());

test("the projector waits for each student, and the teacher finishes the fault for the rest", () =>
  inOpenLab(seated("postgres-async"), async (lab) => {
    await lab.vote(1);
    await lab.command({ do: "ask", topic: "writers" }, 0);
    await lab.command({ do: "askToFail", how: "crash", side: "left" }, 1000);
    expect(promptedPhones(lab)).toEqual([0, 2, 4].map(lab.phone));
    expect([0, 1].map((index) => sceneOn(lab, index))).toEqual(["close-tab", "task"]);
    lab.phone(0).close(true);
    await lab.time.sleep(2000);
    expect(projected(lab)).toMatch(/^Left side: close your tabs\..*Waiting for \w+ and \w+ ?$/);
    await lab.command({ do: "finishRequest" });
    expect([sceneOn(lab, 2), lab.experiments()]).toEqual(["down", []]);
    await lab.vote(1, 3);

    await lab.command({ do: "repair" });
    expect(projected(lab)).toMatch(/^Left side: come back now\..*BCDFGH.*Waiting for Mumbai ?$/);
    await lab.command({ do: "finishRequest" });
    expect(lab.experiments()).toMatchObject([{ prediction: { truth: 2 } }]);
    expect(projected(lab)).toMatch(/3 sites on the left stopped within 2\.\d s\. \w+ took over from Mumbai/);
  }));

test("[H26] a phone that reconnects early stays cut off, so that there is one merge", () =>
  inOpenLab(seated("yjs"), async (lab) => {
    await lab.command({ do: "askToFail", how: "isolate", side: "right" }, 1000);
    lab.phone(1).setOffline(true);
    await lab.time.sleep(6000);
    await lab.vote(1, 0);
    lab.phone(1).setOffline(false);
    await lab.time.sleep(8000);
    lab.phone(3).tab()?.uplink.emit("assist", ["isolate"]);
    await lab.time.sleep(2000);
    await lab.vote(1, 3);
    expect(promptedPhones(lab)).toEqual([lab.phone(5)]);
    expect([1, 3].map((index) => lab.views()[index]?.offline?.saved)).toEqual([2, 1]);
    await lab.command({ do: "repair" }, 10_000);
    expect(lab.experiments()).toHaveLength(1);
    expect(projected(lab)).toMatch(/^The CRDT kept all 4 votes.* 2 of 3 sites on the right went offline/);
  }));

test("a request survives a restart of the server", () =>
  inOpenLab(seated("postgres-async"), async (lab) => {
    await lab.vote(0);
    await lab.command({ do: "askToFail", how: "crash", side: "right" }, 1000);
    lab.phone(1).close(true);
    await lab.time.sleep(2000);
    await restartServer(lab, 1000);
    await lab.time.sleep(15_000);
    expect(promptedPhones(lab)).toEqual([3, 5].map(lab.phone));
    await lab.command({ do: "repair" });
    await lab.phone(1).reopen();
    await lab.time.sleep(10_000);
    expect(projected(lab)).toMatch(/Only Frankfurt stopped\./);
  }));

test("a second request is refused, and a reset withdraws the first", () =>
  inOpenLab(seated("yjs"), async (lab) => {
    await lab.command({ do: "askToFail", how: "crash" }, 1000);
    expect(projected(lab)).toMatch(/^Everybody: close your tabs\./);
    expect(await runCommand(lab.lab(), { do: "askToFail", how: "isolate" })).toMatchObject({
      error: { message: expect.stringContaining("Bring everybody back first") },
    });
    await lab.command({ do: "reset" });
    expect([promptedPhones(lab), lab.experiments()]).toEqual([[], []]);
  }));

const largeClass = { preset: "postgres-async", students: 8, seating: "even" } as const;

test("the projector has one count of those who have acted, which adds up with those it waits for", () =>
  inOpenLab(largeClass, async (lab) => {
    await lab.command({ do: "askToFail", how: "crash", side: "right" }, 1000);
    lab.phone(1).close(true);
    lab.phone(3).tab()?.uplink.emit("assist", ["crash"]);
    await lab.time.sleep(8000);
    expect(projected(lab)).toMatch(
      /^Right side: close your tabs\. ?Mumbai is the primary\..*2 of 4 are down/,
    );
    await lab.command({ do: "finishRequest" }, 8000);
    expect(projected(lab)).toMatch(/^Four sites are down\. ?Mumbai is the primary\..*4 of 4 are down/);
    await lab.command({ do: "repair" });
    expect(projected(lab)).toMatch(/3 of 4 are back.*Waiting for Frankfurt ?$/);
  }));

test("sites that are asked to go offline are counted as offline, and not as down", () =>
  inOpenLab(largeClass, async (lab) => {
    await lab.command({ do: "askToFail", how: "isolate", side: "right" }, 1000);
    expect(projected(lab)).toContain("0 of 4 are offline");
    lab.phone(1).setOffline(true);
    await lab.time.sleep(8000);
    expect(projected(lab)).toContain("1 of 4 is offline");
  }));

test("without seating, the count says that it is of those who were asked", () =>
  inOpenLab({ ...largeClass, seating: "none" }, async (lab) => {
    await lab.command({ do: "askToFail", how: "crash", side: "left" }, 1000);
    expect(projected(lab)).toMatch(/8 sites ?0 of the 4 asked are down/);
  }));

test("a cluster that returns from a fault is not said to have started on empty data", () =>
  inOpenLab(seated("yjs"), async (lab) => {
    await lab.command({ do: "reset", cluster: { preset: "etcd-raft" } }, 8000);
    expect(projected(lab)).toContain("empty data");
    await lab.command({ do: "askToFail", how: "crash" }, 1000);
    await lab.command({ do: "finishRequest" });
    await lab.command({ do: "repair" }, 20_000);
    await lab.command({ do: "hideResult" });
    expect(projected(lab)).not.toContain("empty data");
  }));

test("a result stays on the projector through the election that follows everybody's return", () =>
  inOpenLab({ preset: "etcd-raft", students: 5 }, async (lab) => {
    await lab.command({ do: "askToFail", how: "crash" }, 1000);
    await lab.command({ do: "finishRequest" });
    await lab.command({ do: "repair" }, 20_000);
    expect(projected(lab)).toContain(`${lab.pod().view.members.length} sites stopped at once.`);
  }));

test("a small system gives its sites to students before bots, once the class has taken sides", () =>
  inOpenLab(seated("yjs"), async (lab) => {
    await lab.command({ do: "addBots", count: 4 });
    await lab.command({ do: "reset", cluster: { preset: "etcd-raft" } }, 8000);
    expect(
      lab
        .views()
        .slice(0, 6)
        .filter(({ part }) => part === "site"),
    ).toHaveLength(5);
  }));
