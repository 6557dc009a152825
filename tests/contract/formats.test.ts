import { describe, expect, test } from "vitest";
import type { Cluster } from "../../lib/protocol/cluster";
import { presetOf } from "../../lib/scenario/preset-of";
import { storeVersion } from "../../server/store/version";
import { type FormatName, formatNames, presentFormat } from "./formats";
import { released, releases } from "./released";
import { type JsonSchema, refusals } from "./wider";

type Formats = Partial<Readonly<Record<FormatName, JsonSchema>>>;
/** The number that the stores of each release carry. */
const storeVersions = { "26d15ec": 0, a6d858f: 1, b94e576: 2 } as const;

describe.each(releases)("what %s wrote", (release) => {
  const formats = released<Formats>(release, "formats");

  test.each(formatNames.filter((name) => name in formats))("every %s that it allowed is read", (name) => {
    expect(refusals(presentFormat(name), formats[name] ?? {})).toEqual([]);
  });

  test("a store whose events or traces it would not know has a higher number than its own", () => {
    const isKnown = (["labEvent", "trace"] as const).every(
      (name) => refusals(formats[name] ?? {}, presentFormat(name)).length === 0,
    );
    if (!isKnown) expect(storeVersion).toBeGreaterThan(storeVersions[release]);
  });

  test("a lab that it made of a preset still has the preset's name", () => {
    const presets = released<Readonly<Record<string, Cluster>>>(release, "presets");
    expect(Object.values(presets).map(presetOf)).toEqual(Object.keys(presets));
  });
});
