import { expect, test } from "vitest";
import { commentaryOf } from "@/app/_shared/site/commentary";
import { feedbackLines } from "@/app/(class)/lab/_components/feedback-lines";
import { offlineAdvice } from "@/app/(class)/lab/_components/offline";
import { must } from "@/lib/kernel/assert";
import type { Command } from "@/lib/protocol/lab/command";
import { runCommand } from "@/server/lab/commands";
import { inOpenLab } from "./open-lab";

const activePassive = { preset: "postgres-async", students: 4 };

test.each(["yjs", "etcd-raft", "postgres-sync"])("a change to %s says only that it is starting", (preset) =>
  inOpenLab(activePassive, async ({ lab, pod, time }) => {
    const headlines = new Set<string>();
    const reset = runCommand(lab(), { do: "reset", cluster: { preset } });
    for (let ms = 0; ms < 500; ms += 2) {
      await time.sleep(2);
      headlines.add(commentaryOf(pod()).headline);
      for (const { presence, cannotWrite } of pod().sites)
        if (presence === "running") expect(cannotWrite ?? "").not.toContain("closed");
    }
    await reset;
    expect([...headlines]).toEqual(["Starting the cluster…", commentaryOf(pod()).headline]);
  }),
);

test.each([
  [{ do: "partition", groups: [["tokyo"]] }, { do: "heal" }],
  [{ do: "freeze" }, { do: "unfreeze" }],
])("a rejection after %j leaves the phone with its cause, for good", (fault, repair) =>
  inOpenLab(activePassive, async (lab) => {
    const lines = () =>
      feedbackLines(must(lab.views()[3], "Tokyo"), { nameOf: String, cut: null, cutSince: null });
    await lab.command(fault as Command);
    await lab.vote(3);
    expect(lines()).toMatchObject([{ icon: "refused" }]);
    for (const command of [repair, fault]) {
      await lab.command(command as Command);
      expect(lines()).toEqual([]);
    }
  }),
);

test("the diagram says so when an old primary brings lost writes back", () =>
  inOpenLab(activePassive, async (lab) => {
    await lab.vote(1);
    await lab.command({ do: "isolate", site: lab.phone(0).site }, 0);
    await lab.vote(0, 0);
    await lab.time.sleep(3000);
    expect(lab.pod().figures.lostWrites).toBe(2);
    for (const phone of lab.phones.slice(1)) phone.close(true);
    await lab.command({ do: "heal" });
    expect(lab.pod().figures.lostWrites).toBe(0);
    expect(lab.experiments().at(-1)?.mechanisms[0]).toMatchObject({
      caption: expect.stringContaining("Mumbai still had 2 writes that Frankfurt lacked"),
    });
  }));

test("an offline student without a task is not told to keep writing", () =>
  inOpenLab({ preset: "yjs", students: 2 }, async (lab) => {
    const task = { do: "none", ask: "", key: "price", by: "site" } as const;
    expect(offlineAdvice(must(lab.views()[0], "a view"), task).headline).toBe("You’re offline.");
  }));
