import { expect, onTestFinished, test } from "vitest";
import type { LabCode } from "../../lib/protocol/ids";
import { storedRecordSchema } from "../../lib/tab/disk/journal-idb";
import { foldLab } from "../../server/lab/state";
import { type Release, releases } from "./released";
import { labsOf, openReleased } from "./released-labs";

async function storedDisks(release: Release, sql?: string) {
  const { store, remove } = await openReleased(release, sql);
  onTestFinished(() => store.close().then(remove));
  const labs = await Promise.all(labsOf(release).map(({ code }) => store.read(code as LabCode)));
  return labs.map((events) =>
    Object.fromEntries(
      foldLab(events).pods[0]?.memory?.disks.map(([site, { state }]) => [site, state]) ?? [],
    ),
  );
}

test.each(releases)(
  "the coordinator of a lab from %s counts every site's disk as a member",
  async (release) => {
    expect(await storedDisks(release)).toEqual(
      labsOf(release).map(({ sites }) => Object.fromEntries(sites.map((site) => [site, "member"]))),
    );
  },
);

test("a disk that 4f7835f1 knew to be empty counts as lost", async () => {
  const [disks] = await storedDisks(
    "4f7835f1",
    `UPDATE events SET json = json_set(json, '$.memory.emptyDisks', json('[["mumbai", 2]]'))
     WHERE json_extract(json, '$.type') = 'remembered'`,
  );
  expect(disks).toEqual({ mumbai: "lost", frankfurt: "member", virginia: "member" });
});

test.each(releases)("every journal from %s is an original disk that need not join", (release) => {
  const journals = labsOf(release).flatMap((lab) =>
    Object.values(lab.journals).flatMap(({ groups }) => (groups ? [groups] : [])),
  );
  expect(journals).toHaveLength(labsOf(release).flatMap(({ sites }) => sites).length);
  for (const groups of journals) {
    const records = groups
      .flatMap(([, group]) => group as unknown[])
      .map((each) => storedRecordSchema.parse(each));
    expect(records.findLast(({ type }) => type === "meta")).toMatchObject({
      meta: { disk: 0, joining: null },
    });
  }
});
