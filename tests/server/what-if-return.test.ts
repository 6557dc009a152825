import { createElement } from "react";
import { expect, test } from "vitest";
import { namesOfClass } from "@/app/_shared/site/names";
import { ResultScene } from "@/app/(class)/lab/_components/result-scene";
import { sceneOf } from "@/app/(class)/lab/_components/scene";
import { ScreenView } from "@/app/(class)/screen/_components/screen-view";
import { must } from "@/lib/kernel/assert";
import { runCommand } from "@/server/lab/commands";
import { restartServer } from "../soak/class/open-class";
import { textOf } from "../soak/class/pages";
import { ownLesson } from "../support/lessons";
import { inOpenLab, type OpenLab } from "./open-lab";

const lesson = ownLesson;
const students = [0, 1, 2, 3, 4];
const snapshotOf = (lab: OpenLab) => lab.lab().snapshot();

/** Last-write-wins loses one side's votes. */
async function playSplit(lab: OpenLab): Promise<void> {
  await lab.command({ do: "act", id: "room-splits", step: "break" });
  while (!snapshotOf(lab).teacher?.offersWhatIf)
    await (lab.pod().sides.length > 0 ? lab.vote(...students) : lab.time.sleep(1000));
  await lab.time.sleep(3000);
}

function screensOf(lab: OpenLab) {
  const snapshot = snapshotOf(lab);
  const nameOf = namesOfClass(snapshot);
  const projector = textOf(
    createElement(ScreenView, { lab: snapshot, server: "connected", origin: "http://lab.test" }),
  );
  return {
    // The footer ends with the state of the act's pod, for as long as it has one.
    projector: projector.replace(/(The partition has healed|Join lab.test with \w+)$/, ""),
    phones: lab.views().map((view) => ({
      scenes: [[], view.lost.map(({ op }) => op)].map((seen) => sceneOf(view, new Set(seen))),
      lost: view.lost.map(({ op, why }) => [op, why]),
      // What its site holds went with the act's pod.
      result: textOf(createElement(ResultScene, { view, sides: [], nameOf, footer: null })).match(
        /Your saved votes \d+ Lost afterwards \d+/,
      )?.[0],
    })),
  };
}

test("[L60] back in the lesson, each phone shows its student's own losses again, also after a restart", () =>
  inOpenLab({ lesson, students: students.length }, async (lab) => {
    await playSplit(lab);
    const before = screensOf(lab);
    expect(new Set(before.phones.map(({ scenes }) => scenes.join()))).toEqual(
      new Set(["lost,result", "result,result"]),
    );

    await lab.command({ do: "whatIf" });
    await lab.vote(...students);
    expect(lab.views().flatMap(({ lost }) => lost)).toEqual([]);
    await lab.command({ do: "backToLesson" }, 1000);
    expect(screensOf(lab)).toEqual(before);
    await restartServer(lab, 1000);
    await lab.time.sleep(10_000);
    expect(screensOf(lab)).toEqual(before);
  }));

test("[L60] a “What if?” from a review keeps the next act's open run, with the teacher's choice of system", () =>
  inOpenLab({ lesson, students: students.length }, async (lab) => {
    await playSplit(lab);
    await lab.command({ do: "act", id: "one-server", step: "predict" });
    await lab.command({ do: "act", id: "leader-dies", step: "predict" });
    await lab.command({ do: "configure", cluster: { preset: "postgres-sync" } });
    await lab.command({ do: "act", id: "room-splits", step: "explain" });
    const before = { screens: screensOf(lab), teacher: snapshotOf(lab).teacher, view: lab.pod().view };

    await lab.command({ do: "whatIf" });
    await restartServer(lab, 1000);
    await lab.command({ do: "reset" }, 10_000);
    expect(snapshotOf(lab).pods).toMatchObject([{ view: { cluster: { mode: "active-active" } } }]);
    await lab.command({ do: "backToLesson" });
    expect(screensOf(lab)).toEqual(before.screens);
    expect(snapshotOf(lab).teacher).toEqual(before.teacher);
    expect(lab.pod().view).toMatchObject({ cluster: before.view.cluster, members: before.view.members });
  }));

test("the class cannot go back to the lesson while its answers await a result", () =>
  inOpenLab({ lesson, students: students.length }, async (lab) => {
    await playSplit(lab);
    await lab.command({ do: "whatIf" });
    await lab.command({ do: "ask", topic: "loss" }, 1000);
    const poll = must(lab.pod().question, "a question").poll;
    await lab.lab().predictions.answer(lab.phone(0).proof.seatId, { act: "", poll, index: 0 });
    await lab.command({ do: "crash", site: lab.phone(1).site });
    expect(await runCommand(lab.lab(), { do: "backToLesson" })).toMatchObject({
      error: { message: expect.stringContaining("withdraw the question") },
    });
    await lab.command({ do: "repair" }, 10_000);
    await lab.command({ do: "backToLesson" });
    expect(snapshotOf(lab).whatIf).toBeUndefined();
  }));
