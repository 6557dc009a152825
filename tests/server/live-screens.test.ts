import { expect, test } from "vitest";
import { storyboard } from "../storyboard/golden";

async function play(lesson: string, act: string) {
  const { lines } = await storyboard(lesson, "--act", act);
  const textOf = (page: string, screens: RegExp) =>
    lines
      .flatMap(({ surface, screen, text }) => (surface === page && screens.test(screen) ? text : []))
      .join("\n");
  const live = /connected|partition|outage|live/;
  return {
    projector: textOf("projector", live),
    phones: textOf("phone", live),
    results: textOf("phone", /result/),
  };
}

test.each([
  ["lecture-1", "nervous", /3 false failovers so far(?!.*4 false)/s, /took over from/],
  ["lecture-2", "bring-a-token", /Reads take \d+ ms to \d\.\d s/, /Your read is waiting/],
  ["lecture-2", "single-thread-replay", /is [\d.]+ s behind/, /Your log \d+ writes behind/],
  ["lecture-2", "fencing-with-a-lease", /\(fenced\)/, /Your lease expires in \d s.*Your lease expired/s],
  ["lecture-2", "by-name", /still uses? Mumbai’s address/, /You still use Mumbai’s address/],
  ["standbys", "cold-standby", /is restoring its backup\./, /is restoring its backup\./],
  ["standbys", "survivor", /is at 140%/, /1\d\d% load, rejecting requests/],
  ["lecture-3", "distant-primary", /Writes take \d+ ms to 1\.\d s/, /(Mumbai in|last one took) 1\.\d s/],
  ["lecture-3", "kept-conflict", /12 is the price.*The price is 14/s, /Your city wrote 1[25]/],
  ["lecture-3", "rejected-conflict", /’s 1[25] was rejected/, /Your city wrote 1[25] It was rejected/],
])("%s, %s: the live screens show what was asked about", async (lesson, act, onProjector, onPhone) => {
  const { projector, phones } = await play(lesson, act);
  expect(projector).toMatch(onProjector);
  expect(phones).toMatch(onPhone);
});

test.each([
  ["one-is-enough", /Your stale reads [1-9]/],
  ["they-meet", /Your stale reads 0/],
])("%s: students make the reads, lose no line and see no primary", async (act, staleReads) => {
  const { projector, phones, results } = await play("quorums", act);
  expect(results).toMatch(staleReads);
  expect(phones + results).not.toContain("then lost");
  expect(projector).not.toMatch(/\bP\b/);
});
