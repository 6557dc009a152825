import { expect, test } from "vitest";
import { ownPartOf } from "@/app/lab/_components/own-part";
import { must } from "@/lib/kernel/assert";
import { lessonNamed } from "@/lib/lesson/bundled/all";
import { cityTextId } from "@/lib/protocol/lab/redaction";
import { textOfRuns } from "@/lib/protocol/lab/text-merge";
import { heldValueOf } from "@/lib/session/held-value";
import { playAct } from "@/lib/solo/rehearsal/play";
import type { Phone } from "../soak/class/phone";
import { inRoom, type Room, type RoomOptions } from "../soak/class/room";
import { obedient } from "../soak/class/student";

const lesson = must(lessonNamed("offline-text"), "a bundled lesson");
const viewOn = (phone: Phone) => must(phone.tab()?.view(), "an open page");
const idle = { ...obedient, abstains: 1, ignoresBlockers: 1 };

async function inAct(id: string, options: Partial<RoomOptions>, script: (room: Room) => Promise<void>) {
  const violations = await inRoom(
    { lesson, seed: 1, students: 3, habits: obedient, ...options },
    async (room) => {
      await room.press({ do: "act", id, step: "predict" });
      await room.time.sleep(5000);
      await room.press({ do: "next" });
      await script(room);
    },
  );
  expect(violations).toEqual([]);
}

async function sentenceIn(room: Room) {
  await room.until(() => room.result() !== null, 300_000);
  await room.time.sleep(1000);
  return must(room.result()?.sentence, "a merged sentence");
}

test.each([
  [2, "librrary"],
  [5, "librrrary"],
])("[L34] %i students who keep tapping make “%s”, which needs no approval", (students, word) =>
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
        view.site === winner ? "kept" : "lost",
        "kept",
      ]);
    }
  }),
);

test("[L34] an author who returns early and reloads still makes one concurrent edit", () =>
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
    const shown = () => JSON.stringify([viewOn(silent).snapshot, room.snapshot().lesson, room.report()]);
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
