import { beforeAll, describe, expect, test } from "vitest";
import { mismatchesIn } from "../storyboard/figures";
import { projectorText, storyboard } from "../storyboard/golden";
import type { Line } from "../storyboard/text";

const live = /connected|partition|outage|live/;

/** For each lecture: an act, and what the projector and a phone must show while it runs. */
const liveTexts: Readonly<Record<string, readonly (readonly [string, RegExp, RegExp])[]>> = {
  "lecture-1": [["nervous", /3 false failovers so far(?!.*4 false)/s, /took over from/]],
  "lecture-2": [
    ["paused-primary", /is paused\./, /Your site is paused/],
    ["missing", /[1-9]\d* reads missed the reader’s own write/, /missing/],
    [
      "bring-a-token",
      /[1-9]\d* reads missed somebody.*\b0 reads missed the reader’s own/,
      /Your read took \d\.\d s/,
    ],
    ["single-thread-replay", /is [\d.]+ s behind/, /Your log \d+ writes behind/],
    [
      "fencing-with-a-lease",
      /\(has the lease\).*Coordinator.*\(lease expired\)/s,
      /Your lease expires in \d s.*Your lease expired/s,
    ],
    ["by-name", /still uses? Frankfurt’s address/, /You still use Frankfurt’s address/],
    ["cold-standby", /is restoring its backup\./, /is restoring its backup\./],
  ],
  "lecture-3": [
    ["survivor", /is at 140%/, /Your site: rejecting requests/],
    ["distant-primary", /writes take \d+ ms to 1\.\d s/, /(Mumbai in|last one took) 1\.\d s/],
    ["kept-conflict", /Reads return 1[25], but 1[25] is kept too.*The price is 14/s, /Your site wrote 1[25]/],
    ["rejected-conflict", /’s 1[25] was rejected/, /Your site wrote 1[25] It was rejected/],
  ],
};

/** Plays a lecture once for the enclosing suite and checks its golden file. Returns a reader of its pages. */
function playLecture(lecture: string) {
  let lines: readonly Line[] = [];
  beforeAll(async () => {
    const played = await storyboard(lecture, "--optional");
    expect(played.status, played.stderr).toBe(0);
    lines = played.lines;
  });

  test("the projector's text matches its golden file", async () => {
    await expect(projectorText(lines)).toMatchFileSnapshot(`../golden/lessons/${lecture}.txt`);
  });

  test("the last live figure of each default act is its result", () => {
    expect(mismatchesIn(lecture, lines)).toEqual([]);
  });

  test("no cut-off phone knows who took over, or that the whole cluster is down", () => {
    const cutOff = lines.filter(
      ({ surface, text }) => surface === "phone" && /cit(y|ies) unreachable/.test(text),
    );
    expect(cutOff.filter(({ text }) => /took over|Nobody can write/.test(text))).toEqual([]);
  });

  return (act: string, surface: Line["surface"], screens: RegExp) =>
    lines
      .filter((line) => line.act === act && line.surface === surface && screens.test(line.screen))
      .map(({ text }) => text)
      .join("\n");
}

describe.each(Object.entries(liveTexts))("%s", (lecture, acts) => {
  const textOf = playLecture(lecture);

  test.each(acts)("%s: the live screens show what was asked about", (act, onProjector, onPhone) => {
    expect(textOf(act, "projector", live)).toMatch(onProjector);
    expect(textOf(act, "phone", live)).toMatch(onPhone);
  });
});

describe("lecture-4", () => {
  const textOf = playLecture("lecture-4");

  test("an isolated leader that has stepped down is told that it is cut off", () => {
    const outage = textOf("leader-with-the-few", "phone", /outage/);
    expect(outage).toMatch(/You cannot reach .* Your log following nobody/);
    expect(outage).not.toMatch(/is not responding|no longer the leader/);
  });

  test.each([
    ["one-is-enough", /Your stale reads [1-9]/],
    ["they-meet", /Your saved writes [1-9]/],
  ])("%s: students make the requests, lose no line and see no primary", (act, figure) => {
    const results = textOf(act, "phone", /result/);
    expect(results).toMatch(figure);
    expect(textOf(act, "phone", live) + results).not.toContain("then lost");
    expect(textOf(act, "projector", live)).not.toMatch(/\bP\b/);
  });
});
