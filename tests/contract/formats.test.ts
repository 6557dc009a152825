import { describe, expect, test } from "vitest";
import { presetOf } from "../../lib/cluster/presets/preset-of";
import type { Cluster } from "../../lib/protocol/cluster";
import { restoreLabSettings } from "../../lib/protocol/restore/settings";
import { storeVersion } from "../../server/store/version";
import { type FormatName, formatNames, presentFormat, readableFormat, rewrittenEvents } from "./formats";
import { released, releasedFile, releases } from "./released";
import { breakingChanges, type JsonSchema } from "./schema-compatibility";

type Formats = Partial<Readonly<Record<FormatName, JsonSchema>>>;
/** Each release's `storeVersion`. */
const storeVersions = {
  "26d15ec": 0,
  a6d858f: 1,
  b94e576: 2,
  "0e7dd0a": 3,
  "32f9329": 4,
  "64473bf": 5,
  e1af89b0: 6,
  "179875f8": 7,
  "4f7835f1": 8,
} as const;
/** The position of `user_version` in an SQLite file's header. */
const userVersionOffset = 60;

describe.each(releases)("formats of release %s", (release) => {
  const formats = released<Formats>(release, "formats");

  test.each(formatNames.filter((name) => name in formats))("every valid %s is still accepted", (name) => {
    const excused = name === "labEvent" ? rewrittenEvents.map((type) => `.type: "${type}" is refused`) : [];
    const changes = breakingChanges(readableFormat(name), formats[name] ?? {});
    expect(changes.filter((change) => !excused.includes(change))).toEqual([]);
  });

  test(`its database has format ${storeVersions[release]}`, () => {
    expect(releasedFile(release, "faultline.db").readInt32BE(userVersionOffset)).toBe(storeVersions[release]);
  });

  test("the store version is higher if the release could not read current events or traces", () => {
    const isKnown = (["labEvent", "trace"] as const).every(
      (name) => breakingChanges(formats[name] ?? {}, presentFormat(name)).length === 0,
    );
    if (!isKnown) expect(storeVersion).toBeGreaterThan(storeVersions[release]);
  });

  test("its clusters still map to the same preset names", () => {
    const presets = released<Readonly<Record<string, Cluster>>>(release, "presets");
    const opened = Object.values(presets).map(
      (cluster) => restoreLabSettings({ cluster }) as { cluster: Cluster },
    );
    expect(opened.map(({ cluster }) => presetOf(cluster))).toEqual(Object.keys(presets));
  });
});
