import * as z from "zod/mini";
import type { PageDocument, SharedPage } from "../../net/page";
import { type SiteId, siteIdSchema } from "../../protocol/ids";
import { limits } from "../../protocol/limits";
import type { StoredPages } from "../disk/page-storage";
import { untilLoaded } from "../until-loaded";
import type { SharedPageView } from "../view-model";

/** One incarnation's two shared text pages, CRDT and last-write-wins, synced over the links' `page` port. */
export type PageHost = {
  /** Loads the CRDT page on first use. */
  readonly open: () => void;
  readonly receive: (from: SiteId, payload: Uint8Array) => void;
  /** `cut` means that the link is partitioned, so the peer may still be alive. */
  readonly link: (peer: SiteId, up: boolean, cut: boolean) => void;
  /** Switches to a new data generation. If `emptied`, the pages are cleared too. */
  readonly enter: (generation: number, emptied: boolean) => void;
  /** Syncs with every peer again, after messages were missed. */
  readonly resync: () => void;
  readonly view: () => SharedPageView;
  readonly document: () => PageDocument | null;
  readonly writeLww: (text: string) => void;
  /** Serialises both pages for a reload. */
  readonly state: () => StoredPages;
  readonly restore: (pages: StoredPages) => void;
  readonly close: () => void;
};

type PageHostOptions = {
  readonly site: SiteId;
  readonly city: string;
  readonly clientId: number;
  /** The site's wall clock with its injected skew. */
  readonly wall: () => number;
  readonly peers: () => readonly SiteId[];
  readonly send: (to: SiteId, payload: Uint8Array) => void;
  readonly onChange: () => void;
  readonly onDropped: (name: string) => void;
};

/** The first byte of a frame selects the page. The second is the low byte of the generation. */
const tags = { yjs: 0, lww: 1 } as const;

/**
 * Hosts both pages. Yjs and y-webrtc load only once someone in the pod opens the CRDT page, after which every site
 * replicates it. Frames from other generations are dropped, or a tab that missed a reset would bring the old text
 * back.
 */
export function createPageHost(options: PageHostOptions): PageHost {
  const { site, onChange, onDropped } = options;
  const inbox = createPageInbox();
  let generation = 0;
  let closed = false;
  let lww = openLww();
  let page: SharedPage | null = null;
  /** Incremented on each load, so that a superseded load is discarded. */
  let loadCount = 0;
  /** State from before the reload, held until the page has loaded. */
  let restored: string | null = null;

  function openLww() {
    return createLwwPage({ ...options, send: (to, bytes) => send(tags.lww, to, bytes) });
  }

  function open(): void {
    if (loadCount === 0) void openPage();
  }

  async function openPage(): Promise<void> {
    page?.close();
    page = null;
    loadCount += 1;
    const thisLoad = loadCount;
    const opened = await loadPage();
    if (closed || thisLoad !== loadCount) return opened.close();
    page = opened;
    if (restored !== null) page.merge(bytesOf(restored));
    restored = null;
    page.subscribe(onChange);
    for (const peer of options.peers()) syncWith(peer);
    onChange();
  }

  async function loadPage(): Promise<SharedPage> {
    const { createSharedPage } = await untilLoaded(() => import("../../net/page"));
    const { city, clientId } = options;
    return createSharedPage({
      site,
      city,
      clientId,
      send: (to, bytes) => send(tags.yjs, to, bytes),
      count: onDropped,
    });
  }

  function send(tag: number, to: SiteId, bytes: Uint8Array): void {
    const framed = new Uint8Array(bytes.length + 2);
    framed.set([tag, generation & 255]);
    framed.set(bytes, 2);
    options.send(to, framed);
  }

  function syncWith(peer: SiteId): void {
    lww.offerTo(peer);
    if (page === null) return;
    page.onLinkUp(peer);
    for (const bytes of inbox.take(peer)) page.receive(peer, bytes);
  }

  function receive(from: SiteId, payload: Uint8Array): void {
    const [tag, peerGeneration] = payload;
    const bytes = payload.subarray(2);
    if (peerGeneration !== (generation & 255)) onDropped("PAGE_GENERATION");
    else if (tag === tags.lww) lww.receive(from, bytes);
    else if (tag !== tags.yjs) onDropped("PAGE");
    else if (page !== null) page.receive(from, bytes);
    else {
      if (!inbox.add(from, bytes)) onDropped("PAGE_EARLY");
      open();
    }
  }

  function resync(): void {
    for (const peer of options.peers()) syncWith(peer);
  }

  return {
    open,
    receive,
    link: (peer, up, cut) => {
      if (up) return syncWith(peer);
      inbox.forget(peer);
      page?.onLinkDown(peer, cut);
    },
    enter: (next, emptied) => {
      if (next === generation) return;
      generation = next;
      if (emptied) {
        restored = null;
        lww = openLww();
        if (loadCount > 0) void openPage();
      }
      resync();
    },
    resync,
    view: () => ({
      ready: page !== null,
      text: page?.text() ?? "",
      lwwText: lww.text(),
      editors: page?.editors() ?? [],
    }),
    document: () => page?.document ?? null,
    writeLww: lww.write,
    state: () => ({
      generation,
      merged: page === null ? restored : textOf(page.state()),
      lww: lww.state(),
    }),
    restore(stored) {
      if (stored.generation !== generation) return;
      lww.restore(stored.lww);
      restored = stored.merged;
      if (restored !== null) open();
    },
    close: () => {
      closed = true;
      page?.close();
    },
  };
}

function textOf(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => String.fromCharCode(byte)).join("");
}

function bytesOf(text: string): Uint8Array {
  return Uint8Array.from(text, (letter) => letter.charCodeAt(0));
}

/** Buffers peers' frames while the CRDT page loads. */
type PageInbox = {
  /** False if this peer's buffer is full. */
  readonly add: (from: SiteId, bytes: Uint8Array) => boolean;
  readonly take: (from: SiteId) => readonly Uint8Array[];
  readonly forget: (from: SiteId) => void;
};

const maxInboxBytes = 4 * 1024 * 1024;
const maxInboxFrames = 1_000;

function createPageInbox(): PageInbox {
  const stored = new Map<SiteId, { frames: Uint8Array[]; bytes: number }>();
  return {
    add: (from, bytes) => {
      const box = stored.get(from) ?? { frames: [], bytes: 0 };
      if (box.frames.length >= maxInboxFrames || box.bytes + bytes.length > maxInboxBytes) return false;
      box.frames.push(bytes);
      box.bytes += bytes.length;
      stored.set(from, box);
      return true;
    },
    take: (from) => {
      const frames = stored.get(from)?.frames ?? [];
      stored.delete(from);
      return frames;
    },
    forget: (from) => void stored.delete(from),
  };
}

const registerSchema = z.object({
  text: z.string().check(z.maxLength(limits.pageChars)),
  wall: z.number(),
  site: siteIdSchema,
});
type Register = z.infer<typeof registerSchema>;

/**
 * The shared page as a last-write-wins register: the later wall clock wins, then the larger site id. It uses the same
 * links and faults as the y-webrtc page in every mode, so that the two can be compared after a partition.
 */
export type LwwPage = {
  readonly text: () => string;
  /** Ignores text that exceeds the page limit. */
  readonly write: (text: string) => void;
  readonly receive: (from: SiteId, payload: Uint8Array) => void;
  /** Sends the register to a peer, which replies if its own is newer. Called when a link comes up. */
  readonly offerTo: (peer: SiteId) => void;
  /** Serialises the register for `restore`. */
  readonly state: () => unknown;
  readonly restore: (state: unknown) => void;
};

type LwwPageOptions = {
  readonly site: SiteId;
  /** The site's wall clock with its injected skew. */
  readonly wall: () => number;
  readonly peers: () => readonly SiteId[];
  readonly send: (to: SiteId, payload: Uint8Array) => void;
  readonly onChange: () => void;
  readonly onDropped: (name: string) => void;
};

/** The timestamp of a page that was never written. */
const blank = 0;
const encoder = new TextEncoder();
const decoder = new TextDecoder();
/** Beyond any injected skew. A later timestamp is invalid, and would win for ever. */
const maxAheadMs = 2 * 86_400_000;

export function createLwwPage(options: LwwPageOptions): LwwPage {
  const { site, wall, send } = options;
  let register: Register = { text: "", wall: blank, site };

  function adopt(next: Register, from: SiteId | null): void {
    if (!isLater(next, register)) {
      // The sender is behind, so reply with our register.
      if (from !== null && isLater(register, next)) offerTo(from);
      return;
    }
    register = next;
    for (const peer of options.peers()) if (peer !== from) offerTo(peer);
    options.onChange();
  }

  /** Keeps a site's consecutive writes ordered, even within one clock tick. */
  function stamp(): number {
    return register.site === site ? Math.max(wall(), register.wall + 0.001) : wall();
  }

  function offerTo(peer: SiteId): void {
    send(peer, encoder.encode(JSON.stringify(register)));
  }

  return {
    text: () => register.text,
    write(text) {
      if (text.length <= limits.pageChars) adopt({ text, wall: stamp(), site }, null);
    },
    receive: (from, payload) => {
      const next = parse(payload);
      if (next === null || next.wall > wall() + maxAheadMs) options.onDropped("PAGE");
      else adopt(next, from);
    },
    offerTo,
    state: () => register,
    restore(state) {
      const stored = registerSchema.safeParse(state);
      if (stored.success) adopt(stored.data, null);
    },
  };
}

/** Blank pages are equal, whatever their sites: else forty tabs would gossip about which empty text is the latest. */
function isLater(a: Register, b: Register): boolean {
  return a.wall > b.wall || (a.wall === b.wall && a.wall !== blank && a.site > b.site);
}

function parse(payload: Uint8Array): Register | null {
  if (payload.length > limits.frameBytesMax) return null;
  try {
    const register = registerSchema.safeParse(JSON.parse(decoder.decode(payload)));
    return register.success ? register.data : null;
  } catch {
    return null;
  }
}
