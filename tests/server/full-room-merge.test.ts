import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { ScreenView } from "@/app/(class)/screen/_components/screen-view";
import { must } from "@/lib/kernel/assert";
import { lessonSchema } from "@/lib/teaching/lesson/schema";
import { textOf } from "../soak/class/pages";
import { inOpenLab, type OpenLab } from "./open-lab";

const preset = "dynamodb-global-tables";
const students = 30;
const votes = 150;
const isLeft = (student: number) => student < 12;

function projected(lab: OpenLab) {
  const page = createElement(ScreenView, {
    lab: lab.lab().snapshot(),
    server: "connected",
    origin: "http://lab.test",
  });
  const blocks = [...renderToStaticMarkup(page).matchAll(/data-part="lost" data-count="(\d+)"/g)];
  return { text: textOf(page), lost: blocks.map(([, count]) => Number(count)).sort() };
}

const totalAt = (lab: OpenLab, student: number) => {
  const view = lab.views()[student];
  return Number(view?.part === "site" && view.engine.keys.votes?.value);
};

/** Splits the room and votes in threes. The left side votes last. Returns what must then be lost, from the sites' data. */
async function voteApart(lab: OpenLab) {
  const left = lab.phones.filter((_, student) => isLeft(student)).map(({ site }) => site);
  await lab.command({ do: "partition", groups: [left] });
  for (let n = votes - 1; n >= 0; n -= 1) {
    void lab
      .phone(n % students)
      .tab()
      ?.run({ f: "increment", key: "votes", by: 1 });
    if (n % 3 === 0) await lab.time.sleep(200);
  }
  await lab.time.sleep(3000);
  const [kept, discarded] = [totalAt(lab, 0), totalAt(lab, students - 1)];
  const castLeft = (votes * left.length) / students;
  expect(kept).toBeLessThan(castLeft);
  return {
    bySide: [castLeft - kept, votes - castLeft].sort(),
    causes: `The partition lost ${discarded} votes. Simultaneous votes within a side overwrote ${votes - kept - discarded}.`,
  };
}

test("without a lesson, a full room's merge has one lost block a side, and its next slide gives both causes", () =>
  inOpenLab({ preset, students }, async (lab) => {
    const { bySide, causes } = await voteApart(lab);
    await lab.command({ do: "repair" }, 12_000);
    expect(projected(lab).lost).toEqual(bySide);
    await lab.command({ do: "showResult", id: must(lab.experiments().at(-1), "a result").id, slide: "why" });
    expect(projected(lab).text).toContain(causes);
  }));

test("so has an act in which every site takes its own student's votes", () => {
  const act = {
    id: "split",
    title: "A split",
    minutes: 5,
    cluster: { preset },
    task: { do: "vote", ask: "Pizza?", by: "site" },
    say: { predict: "Guess.", break: "Vote.", see: "Keep voting.", explain: "That is all." },
    seeMs: 60_000,
    result: "merge",
    takeaway: { term: "Last-write-wins", text: "The later write is kept." },
  };
  const lesson = lessonSchema.parse({ name: "One split", minutes: 5, acts: [act] });
  return inOpenLab({ lesson, students }, async (lab) => {
    await lab.command({ do: "act", id: "split", step: "break" }, 10_000);
    const { bySide, causes } = await voteApart(lab);
    await lab.command({ do: "repair" }, 70_000);
    expect(projected(lab).lost).toEqual(bySide);
    await lab.command({ do: "takeaway" });
    expect(projected(lab).text).toContain(causes);
  });
});
