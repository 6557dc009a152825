import { afterEach, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { must } from "@/lib/kernel/assert";
import type { SiteId } from "@/lib/protocol/ids";
import type { StoredPages } from "@/lib/tab/disk/page-storage";
import { createPageHost, loadPageModule, type PageHost } from "@/lib/tab/seat/page-host";

const [mumbai, pune] = ["mumbai", "pune"] as [SiteId, SiteId];
const peerOf = (site: SiteId) => (site === mumbai ? pune : mumbai);

await loadPageModule();
beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** simple-peer's bundle queues its stream's events on the real `setTimeout`, which it captured when it was loaded. */
const realSetTimeout = setTimeout;
const flushStreams = () => new Promise((resolve) => realSetTimeout(resolve));

async function settle() {
  for (let round = 0; round < 2; round++) {
    await loadPageModule();
    await vi.advanceTimersByTimeAsync(1_000);
    await flushStreams();
  }
}

async function type(host: PageHost, text: string) {
  host.open();
  await settle();
  must(host.document(), "the document").text.insert(0, text);
  await settle();
}

function createPair() {
  const hosts = new Map<SiteId, PageHost>();
  const disks = new Map<SiteId, StoredPages>();
  const frames: Uint8Array[] = [];
  let isUp = false;
  let clientId = 40;
  /** Opens the site's tab, or reloads it. */
  function load(site: SiteId) {
    hosts.get(site)?.close();
    const host = createPageHost({
      site,
      city: site,
      clientId: clientId++,
      wall: Date.now,
      after(ms, run) {
        const timer = setTimeout(run, ms);
        return () => clearTimeout(timer);
      },
      save: (pages) => disks.set(site, pages),
      peers: () => (isUp ? [peerOf(site)] : []),
      send(to, bytes) {
        if (to === pune) frames.push(bytes);
        if (isUp) setTimeout(() => hosts.get(to)?.receive(site, bytes), 10);
      },
      onChange: () => {},
      onDropped: () => {},
    });
    onTestFinished(host.close);
    hosts.set(site, host);
    const stored = disks.get(site);
    if (stored) host.restore(stored);
    return host;
  }
  async function link(up: boolean) {
    isUp = up;
    for (const [site, host] of hosts) host.link(peerOf(site), up, !up);
    await settle();
  }
  async function expectText(text: string) {
    await settle();
    for (const host of hosts.values()) expect(host.view()).toMatchObject({ text, lwwText: text });
  }
  return { load, link, expectText, frames };
}

const returns = ["offline", "closed"].flatMap((how) => ["view", "link"].map((first) => [how, first]));

test.each(returns)(
  "a tab that was %s during a reset and a mode change starts afresh (%s first)",
  async (how, first) => {
    const { load, link, expectText } = createPair();
    const present = load(mumbai);
    const absent = load(pune);
    await link(true);
    await type(present, "OLD NOTES");
    await expectText("OLD NOTES");
    await link(false);
    present.enter(1, 1);
    await type(present, "fresh page of text");
    present.enter(2, 1);
    const back = how === "closed" ? load(pune) : absent;
    if (first === "link") await link(true);
    back.enter(2, 1);
    if (first === "view") await link(true);
    await expectText("fresh page of text");
  },
);

test.each(returns)(
  "a tab that was %s during a mode change shares its edits (%s first)",
  async (how, first) => {
    const { load, link, expectText } = createPair();
    const present = load(mumbai);
    const absent = load(pune);
    present.enter(2, 1);
    present.open();
    absent.enter(1, 1);
    await type(absent, "typed alone");
    const back = how === "closed" ? load(pune) : absent;
    if (first === "link") await link(true);
    back.enter(2, 1);
    if (first === "view") await link(true);
    await expectText("typed alone");
  },
);

test("a reload keeps a page that is newer than the stored view", async () => {
  const { load, expectText } = createPair();
  const before = load(mumbai);
  before.enter(2, 2);
  await type(before, "kept");
  const after = load(mumbai);
  after.enter(1, 1);
  after.enter(2, 2);
  await expectText("kept");
});

test("a reset discards the edits that arrived while the page was loading", async () => {
  const { load, link, expectText, frames } = createPair();
  const writer = load(mumbai);
  await link(true);
  await type(writer, "OLD NOTES");
  const loading = load(pune);
  for (const frame of [...frames]) loading.receive(mumbai, frame);
  for (const host of [writer, loading]) host.enter(1, 1);
  await expectText("");
});
