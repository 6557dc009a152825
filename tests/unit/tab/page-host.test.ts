import { afterEach, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import * as Y from "yjs";
import { must } from "../../../lib/kernel/assert";
import type { SiteId } from "../../../lib/protocol/ids";
import { pageReportSchema, textOfRuns } from "../../../lib/protocol/lab/text-merge";
import type { StoredPages } from "../../../lib/tab/disk/page-storage";
import { createPageHost, loadPageModule } from "../../../lib/tab/seat/page-host";

const [mumbai, pune] = ["mumbai", "pune"] as [SiteId, SiteId];

await loadPageModule();
beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

async function openHost(clientId: number, stored?: StoredPages, generation = 0) {
  const saves: StoredPages[] = [];
  const sent: string[] = [];
  const host = createPageHost({
    site: mumbai,
    city: "Mumbai",
    clientId,
    wall: () => 1_000,
    after(ms, run) {
      const timer = setTimeout(run, ms);
      return () => clearTimeout(timer);
    },
    save: (pages) => saves.push(pages),
    peers: () => [],
    send: (_to, bytes) => void sent.push(new TextDecoder().decode(bytes)),
    onChange: () => {},
    onDropped: () => {},
  });
  onTestFinished(host.close);
  if (stored) host.restore(stored);
  host.enter(generation, generation);
  host.open();
  await vi.dynamicImportSettled();
  const { text, undoManager } = await vi.waitFor(() => must(host.document(), "the document"));
  const dropped = () => host.view().lwwRuns.flatMap((run) => (run.isDropped ? run.text : []));
  return { ...host, text, undoManager, saves, sent, dropped };
}

/** Pune's text without character ids. */
function releasedPages(text: string, lwwText: string): StoredPages {
  const doc = new Y.Doc();
  doc.clientID = 41;
  doc.getText("page").insert(0, text);
  const merged = String.fromCharCode(...Y.encodeStateAsUpdate(doc));
  return { generation: 0, merged, lww: { text: lwwText, wall: 500, site: pune } };
}

test("an edit is saved at once, and restored unless the cluster was reset", async () => {
  const before = await openHost(40);
  before.text.insert(0, "typed");
  await vi.advanceTimersByTimeAsync(0);
  const after = await openHost(80, before.saves.at(-1));
  expect(after.view()).toMatchObject({ text: "typed", lwwText: "typed" });
  expect(after.undoManager.canUndo()).toBe(false);
  const afterReset = await openHost(120, before.saves.at(-1), 1);
  expect(afterReset.view()).toMatchObject({ text: "", lwwText: "" });
});

test("a last-write-wins page is offered on a new link unless it is blank", async () => {
  const host = await openHost(40);
  host.link(pune, true, false);
  expect(host.sent.join()).not.toContain('"text":');
  host.link(pune, false, true);
  host.text.insert(0, "typed");
  host.link(pune, true, false);
  expect(host.sent.join()).toContain('"text":"typed"');
});

test("a released page opens whole, and its missing line counts as dropped once its author has paused", async () => {
  const host = await openHost(40, releasedPages("one\ntwo\nthree", "one\nthree"));
  expect(host.view()).toMatchObject({ text: "one\ntwo\nthree", lwwText: "one\nthree" });
  expect(host.dropped()).toEqual([]);
  vi.advanceTimersByTime(2_000);
  expect(host.dropped().join("")).toBe("two\n");
  expect(host.report([mumbai, pune])?.merge).toMatchObject({
    lww: { kept: 2 },
    crdt: { kept: 3 },
    winner: pune,
  });
});

test("edits land at the same place in a value that has diverged", async () => {
  const host = await openHost(40, releasedPages("lost\naa aa", "aa aa"));
  host.text.insert(8, "🇮🇳");
  host.text.delete(2, 4);
  expect(host.view()).toMatchObject({ text: "loa 🇮🇳aa", lwwText: "a 🇮🇳aa" });
  expect(host.report([mumbai, pune])?.merge.lww.runs).toEqual([
    { text: "a ", author: pune },
    { text: "🇮🇳", author: mumbai },
    { text: "aa", author: pune },
  ]);
});

test("clearing the page also clears text that only last-write-wins has", async () => {
  const host = await openHost(40, releasedPages("one", "other"));
  host.text.delete(0, 3);
  expect(host.view().lwwText).toBe("");
});

test.each([
  ["😀", 1],
  ["a\n", 8_000],
])("a page full of %j is reported as an excerpt, with its full count", async (piece, edits) => {
  const host = await openHost(40);
  host.text.insert(0, piece.repeat(8_000));
  const { crdt } = pageReportSchema.parse(host.report([mumbai])).merge;
  expect(textOfRuns(crdt.runs)).toMatch(/^[😀a\n]+…$/u);
  expect(crdt.kept).toBe(edits);
});
