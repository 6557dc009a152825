import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { accountOf, isPlayed } from "@/app/_shared/results/wording";
import { ReportSheet } from "@/app/(class)/_shared/report/report-sheet";
import { ConsoleStatus } from "@/app/(class)/console/_components/console-status";
import { ownPartOf } from "@/app/(class)/lab/_components/own-part";
import { sceneOf } from "@/app/(class)/screen/_components/scene";
import { editControls } from "@/app/(teach)/lesson/_components/edit-task";
import { must } from "@/lib/kernel/assert";
import { cityTextId } from "@/lib/protocol/lab/redaction";
import { textOfRuns } from "@/lib/protocol/lab/text-merge";
import { heldValueOf } from "@/lib/tab/held-value";
import { lessonNamed } from "@/lib/teaching/lesson/bundled/all";
import type { Act } from "@/lib/teaching/lesson/schema";
import { playAct } from "@/lib/teaching/rehearsal/play";
import type { Phone } from "../soak/class/phone";
import { inRoom, type Room, type RoomOptions } from "../soak/class/room";
import { obedient } from "../soak/class/student";

const lesson = must(lessonNamed("offline-text"), "a bundled lesson");
const viewOn = (phone: Phone) => must(phone.tab()?.view(), "an open page");
const idle = { ...obedient, abstains: 1, ignoresBlockers: 1 };

async function inAct(id: string, options: Partial<RoomOptions>, script: (room: Room) => Promise<void>) {
  await inRoom({ lesson, seed: 1, students: 3, habits: obedient, ...options }, async (room) => {
    await room.press({ do: "act", id, step: "predict" });
    await room.time.sleep(5000);
    await room.press({ do: "next" });
    await script(room);
  });
}

async function sentenceIn(room: Room) {
  await room.until(() => room.result() !== null, 300_000);
  await room.time.sleep(1000);
  return must(room.result()?.sentence, "a merged sentence");
}

test.each([
  [2, "librrary"],
  [5, "librrrary"],
])("[L30] %i students who keep tapping make “%s”, which needs no approval", (students, word) =>
  inAct("same-typo", { students }, async (room) => {
    const { lww, crdt, insertions, winner } = await sentenceIn(room);
    expect(textOfRuns(lww.runs)).toBe("Meet me in the library.");
    expect(textOfRuns(crdt.runs)).toBe(`Meet me in the ${word}.`);
    expect(winner).toBe(room.ledger.writes.at(-1)?.site);
    for (const each of insertions)
      expect(each).toMatchObject({
        text: "r",
        left: { text: "lib", id: { clock: 17 } },
        right: { id: { clock: 18 } },
      });
    for (const view of room.phones.map(viewOn).filter(({ part }) => part === "site")) {
      expect(heldValueOf(view)).toBe(textOfRuns(crdt.runs));
      expect(ownPartOf(view, String).map(({ value }) => value)).toEqual([
        view.site === winner ? "kept" : "same fix kept",
        "kept",
      ]);
    }
  }),
);

test("[L30] an author who returns early and reloads still makes one concurrent edit", () =>
  inAct("offline-text", {}, async (room) => {
    await room.until(() => room.ledger.writes.length > 0, 60_000);
    await room.time.sleep(1000);
    const first = must(
      room.phones.find(({ site }) => site === room.ledger.writes[0]?.site),
      "an author",
    );
    first.setOffline(false);
    first.close(true);
    await first.reopen();
    expect(await sentenceIn(room)).toMatchObject({ crdt: { kept: 3 }, lww: { kept: 1 } });
  }));

test("[L44] only the teacher sees typed words until they are approved, and a masked city’s stay hidden", () =>
  inAct("offline-text", { habits: idle }, async (room) => {
    const [rude, polite, silent] = room.phones as [Phone, Phone, Phone];
    await room.until(() => room.act()?.voting?.is === "open", 60_000);
    await rude.tab()?.run({ f: "insert", key: "sentence", at: 4, text: "rubbish " });
    await polite.tab()?.run({ f: "insert", key: "sentence", at: 16, text: "لذيذة🍕 " });
    await sentenceIn(room);
    const shown = () =>
      JSON.stringify([viewOn(silent).snapshot, room.server.process()?.lab.snapshot("room").lesson]);
    expect(shown()).not.toMatch(/rubbish|🍕/);
    const { merge, unapproved } = must(room.snapshot().teacher?.preview, "a preview");
    expect(textOfRuns(merge.crdt.runs)).toBe("The rubbish robot ate a لذيذة🍕 pizza in the library.");
    await room.press({ do: "removeText", id: cityTextId(rude.site) });
    await room.press({ do: "approveText", ids: unapproved });
    const { crdt } = await sentenceIn(room);
    expect(textOfRuns(crdt.runs)).toBe("The ••••••• robot ate a لذيذة🍕 pizza in the library.");
    expect(JSON.stringify(viewOn(silent).snapshot)).not.toContain("rubbish");
    expect(ownPartOf(viewOn(silent), String)).toEqual([{ label: "Your word", value: "none saved" }]);
  }));

test("a rehearsal with 300 students has six authors", () => {
  const played = playAct(lesson, 0, { seed: 1, students: 300, isBrief: true });
  expect(played.ok && played.value.report.result.sentence).toMatchObject({
    crdt: { kept: 6 },
    lww: { kept: 1 },
  });
});

test("[L23] authors who lose the server but keep their links edit alone, and the console claims no outage", () =>
  inAct("same-typo", { habits: idle }, async (room) => {
    await room.until(() => room.phones.every((phone) => viewOn(phone).prompt === "go-offline"), 60_000);
    for (const phone of room.phones) {
      phone.setOffline = () => {};
      phone.setNetwork({ hasServer: false });
    }
    await room.time.sleep(18_000);
    for (const phone of room.phones) {
      expect(heldValueOf(viewOn(phone))).toBe("Meet me in the libary.");
      await phone.tab()?.run({ f: "insert", key: "sentence", at: 18, text: "r" });
      const lab = room.snapshot();
      const status = createElement(ConsoleStatus, {
        lab,
        pod: must(lab.pods[0], "a pod"),
        server: "connected",
        latest: undefined,
      });
      expect(lab.pods[0]?.situation.is).toBe("unknown");
      expect(renderToStaticMarkup(status)).not.toContain("Nobody can write");
      await room.time.sleep(1000);
    }
    for (const phone of room.phones) phone.setNetwork({ hasServer: true });
    expect(await sentenceIn(room)).toMatchObject({ crdt: { kept: 3 }, lww: { kept: 1 } });
  }));

test("a masked city’s offered word is shown, and the report compares the two merges", () =>
  inAct("same-typo", {}, async (room) => {
    for (const { site } of room.phones) await room.press({ do: "removeText", id: cityTextId(site) });
    expect(textOfRuns((await sentenceIn(room)).crdt.runs)).toContain("librrrary");
    const report = must(room.report(), "a report");
    const sheet = renderToStaticMarkup(
      createElement(ReportSheet, { report, mine: null, onSelectCity() {}, actions: null }),
    );
    expect(sheet).toContain("Last-write-wins kept 1.<br/>Yjs kept 3.");
    expect(sheet).not.toMatch(/count votes|•/);
    const act = must(report.acts.find(isPlayed), "a played act");
    const result = {
      ...act.result,
      sentence: undefined,
      verdict: { ...act.result.verdict, inconclusive: "cut-short" as const },
    };
    expect(accountOf({ ...act, result }, String).headline).toEqual(["No result this time."]);
  }));

test("the editor’s question follows the sentence and its typo", () => {
  function type(act: Act, label: string, text: string): Act {
    const field = editControls(act)
      .filter((each) => each.kind === "text")
      .find((each) => each.label === label);
    return must(field, label).change(text);
  }
  const rewritten = type(must(lesson.acts[1], "the typo act"), "Sentence", "I got a leter.");
  expect(JSON.stringify(rewritten.predict)).not.toMatch(/libr*ary/);
  const typos = editControls(type(rewritten, "Words to tap", "letter")).find((each) => each.kind === "one");
  expect(typos?.options[1]?.act?.predict?.answers[2]).toBe("lettter, or worse");
});

test("the projector asks for edits, not for reconnection, when the authors return without any", () =>
  inAct("same-typo", { habits: { ...idle, request: { ignore: 0, assist: 1 } } }, async (room) => {
    await room.until(
      () => room.act()?.blockedBy === "needs-writes" && room.act()?.byHand?.do === "heal",
      120_000,
    );
    expect(room.act()?.byHand?.do).toBe("heal");
    expect(sceneOf(room.snapshot()).show).toBe("editing");
  }));
