/** Reads an act's figures from the projector's text, as the class does: those last shown live, and the result's. */
import { must } from "@/lib/kernel/assert";
import { lessonNamed } from "@/lib/teaching/lesson/bundled/all";
import type { Line } from "./text";

/** How a live screen and a result word each figure. The numbers in a match's groups add up to it. */
const wordings: Readonly<Record<string, readonly [live: RegExp, result: RegExp]>> = {
  lost: [
    /(?:lacks|has lost) (?:at least )?(\d+)|down (\d+) lost|No saved \w+ is lost|CRDT keeps each side/,
    /(\d+) saved \w+ (?:is|are) gone|Every saved \w+ survived|✗ (\d+) lost|✓ none lost/,
  ],
  "votes on the fenced side": [/\(cannot write\)\D*(\d+) votes?/, /(\d+) saved \w+ (?:is|are) gone/],
  refused: [/(\d+) writes? \w+ refused|No write was refused/, /(\d+) refused|none refused/],
  "stale reads": [/(\d+) stale reads? so far/, /(\d+) of \d+ reads \w+ stale/],
  "own writes missed": [/(\d+) reads? missed the reader’s/, /^(?:(\d+) of \d+|No) reads missed the reader’s/],
  "others’ writes missed": [/(\d+) reads? missed somebody/, /(\d+) of \d+ reads missed somebody/],
  "false failovers": [/(\d+) false failovers? so far/, /(\d+) false failover/],
  downtime: [
    /Outage lasted ([\d.]+) s|([\d.]+) s of downtime/,
    /(?:Down for|The last client waited|^ ?[✓✗] \w+ [✓✗]) ([\d.]+) s/,
  ],
  price: [/The price is (\d+)/, /The price is (\d+)/],
  latency: [/writes take (?:[\d.]+ m?s to )?([\d.]+)/, /waited [^,]+, \D+([\d.]+)|answered in ([\d.]+)/],
  load: [/is at (\d+)%/, /was at (\d+)%/],
  "writable side": [/(\w+) can write\. \w+ cannot/, /Only (\w+) could keep writing/],
  "votes cast apart": [
    /Votes A \D*(?:\d+ sites \D*)?\d+ ((?:(?:\+\d+|\d+ lost) (?:\d+ sites |[^\d+]*))+)/,
    /(\d+) votes during the partition/,
  ],
  "votes that last-write-wins kept": [/has dropped \d+ [^+]*\+(\d+)/, /Last-write-wins kept (\d+)\./],
};

function figureIn(match: RegExpExecArray): string | number {
  const text = match.slice(1).join(" ").trim();
  const numbers = text.replace(/\d+ sites/g, "").match(/[\d.]+/g);
  return numbers === null ? text || 0 : numbers.reduce((sum, each) => sum + Number(each), 0);
}

/** A choice's table also lists the options that were tried earlier. */
function ownPartOf(result: string): string {
  const [, option] = /^“(.+?)” (?:worked|failed)/.exec(result) ?? [];
  return option === undefined ? result : (result.split(option)[2]?.split(/ [A-D] /)[0] ?? "");
}

/** The figures that both give, and the result's first even if no live screen had it. */
function compare(frames: readonly string[], resultText: string) {
  const given = Object.entries(wordings)
    .flatMap(([name, [live, result]]) => {
      const after = result.exec(ownPartOf(resultText));
      const before = frames.map((text) => live.exec(text)).findLast((match) => match !== null);
      return after
        ? { name, at: after.index, live: before && figureIn(before), result: figureIn(after) }
        : [];
    })
    .sort((a, b) => a.at - b.at);
  return given.filter(({ live }, i) => i === 0 || live !== undefined);
}

/** A failover's clock runs until the promotion and announces no total, and the third result is a sentence. */
const withoutLiveFigure = ["close-the-tab", "primary-offline", "offline-text"];

/** Where a default act's result differs from its last live figures, in each run of it. */
export function mismatchesIn(lesson: string, lines: readonly Line[]): readonly string[] {
  const acts = must(lessonNamed(lesson), "a bundled lesson").acts.filter(({ optional }) => !optional);
  return acts.flatMap(({ id }) => {
    const frames = lines.filter(({ act, surface }) => act === id && surface === "projector");
    const figures = frames.flatMap(({ screen, text }, end) => {
      if (screen !== "result" || frames[end + 1]?.screen === "result") return [];
      const start = frames.findLastIndex((each, i) => i < end && /question|choice/.test(each.screen));
      const live = frames
        .slice(start + 1, end)
        .flatMap((each) => (each.screen === "result" ? [] : each.text));
      return compare(live, text);
    });
    if (figures.length === 0 && !withoutLiveFigure.includes(id)) return `${id}: no figure was compared`;
    return figures.flatMap(({ name, live = "nothing", result }) =>
      live === result ? [] : `${id}, ${name}: ${live} live, but ${result} in the result`,
    );
  });
}
