import * as z from "zod/mini";
import type { PageDocument, SharedPage } from "../../net/page";
import { type SiteId, siteIdSchema } from "../../protocol/ids";
import { limits } from "../../protocol/limits";
import type { KeptPages } from "../disk/page-keep";
import { untilLoaded } from "../until-loaded";
import type { SharedPageView } from "../view-model";

/** The two shared pages of one incarnation, on the links' `page` port. */
export type PageHost = {
  /** Somebody looks at the merged page here: it is loaded, unless it has been. */
  readonly open: () => void;
  readonly receive: (from: SiteId, payload: Uint8Array) => void;
  /** `cut`: the link is silent, its other end may well live. */
  readonly link: (peer: SiteId, up: boolean, cut: boolean) => void;
  /** A new generation of the pod's data; `emptied` where it starts from nothing, and so do the pages. */
  readonly enter: (generation: number, emptied: boolean) => void;
  /** Compares with every peer once more: what was said meanwhile was not heard. */
  readonly resync: () => void;
  readonly view: () => SharedPageView;
  readonly document: () => PageDocument | null;
  readonly writeLww: (text: string) => void;
  /** What the pages hold, for those of this tab's next page. */
  readonly state: () => KeptPages;
  readonly restore: (pages: KeptPages) => void;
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
  readonly onBad: (name: string) => void;
};

/** First byte of what travels on the `page` port: which of the two pages it is for. The second: the generation. */
const tags = { yjs: 0, lww: 1 } as const;

/**
 * Hosts both pages. y-webrtc and Yjs are loaded once somebody in the pod opens the merged one: then every
 * site keeps its text, and a pod that never writes one loads neither. Pages of different generations do
 * not speak to each other: else one tab that has not heard of a reset yet would bring the old text back to all.
 */
export function createPageHost(options: PageHostOptions): PageHost {
  const { site, onChange, onBad } = options;
  const early = createPageInbox();
  let generation = 0;
  let closed = false;
  let lww = openLww();
  let page: SharedPage | null = null;
  /** Rises with each page asked for; one that arrives late is not used. */
  let asked = 0;
  /** What this tab's last page held, until there is a page to put it into. */
  let restored: string | null = null;

  function openLww() {
    return createLwwPage({ ...options, send: (to, bytes) => send(tags.lww, to, bytes) });
  }

  function open(): void {
    if (asked === 0) void openPage();
  }

  async function openPage(): Promise<void> {
    page?.close();
    page = null;
    asked += 1;
    const mine = asked;
    const opened = await loadPage();
    if (closed || mine !== asked) return opened.close();
    page = opened;
    if (restored !== null) page.merge(bytesOf(restored));
    restored = null;
    page.subscribe(onChange);
    for (const peer of options.peers()) greet(peer);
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
      count: onBad,
    });
  }

  function send(tag: number, to: SiteId, bytes: Uint8Array): void {
    const framed = new Uint8Array(bytes.length + 2);
    framed.set([tag, generation & 255]);
    framed.set(bytes, 2);
    options.send(to, framed);
  }

  function greet(peer: SiteId): void {
    lww.offerTo(peer);
    if (page === null) return;
    page.onLinkUp(peer);
    for (const bytes of early.take(peer)) page.receive(peer, bytes);
  }

  function receive(from: SiteId, payload: Uint8Array): void {
    const [tag, theirs] = payload;
    const bytes = payload.subarray(2);
    if (theirs !== (generation & 255)) onBad("PAGE_GENERATION");
    else if (tag === tags.lww) lww.receive(from, bytes);
    else if (tag !== tags.yjs) onBad("PAGE");
    else if (page !== null) page.receive(from, bytes);
    else {
      if (!early.keep(from, bytes)) onBad("PAGE_EARLY");
      open();
    }
  }

  function resync(): void {
    for (const peer of options.peers()) greet(peer);
  }

  return {
    ...{ open, receive },
    link: (peer, up, cut) => {
      if (up) return greet(peer);
      early.forget(peer);
      page?.onLinkDown(peer, cut);
    },
    enter: (next, emptied) => {
      if (next === generation) return;
      generation = next;
      if (emptied) {
        restored = null;
        lww = openLww();
        if (asked > 0) void openPage();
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
    restore(kept) {
      if (kept.generation !== generation) return;
      lww.restore(kept.lww);
      restored = kept.merged;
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

/** What peers said to a page that is still being loaded. */
type PageInbox = {
  /** False where there is no room left for this peer. */
  readonly keep: (from: SiteId, bytes: Uint8Array) => boolean;
  readonly take: (from: SiteId) => readonly Uint8Array[];
  readonly forget: (from: SiteId) => void;
};

const bytesMax = 4 * 1024 * 1024;
const framesMax = 1_000;

function createPageInbox(): PageInbox {
  const kept = new Map<SiteId, { frames: Uint8Array[]; bytes: number }>();
  return {
    keep: (from, bytes) => {
      const box = kept.get(from) ?? { frames: [], bytes: 0 };
      if (box.frames.length >= framesMax || box.bytes + bytes.length > bytesMax) return false;
      box.frames.push(bytes);
      box.bytes += bytes.length;
      kept.set(from, box);
      return true;
    },
    take: (from) => {
      const frames = kept.get(from)?.frames ?? [];
      kept.delete(from);
      return frames;
    },
    forget: (from) => void kept.delete(from),
  };
}

const registerSchema = z.object({
  text: z.string().check(z.maxLength(limits.pageChars)),
  wall: z.number(),
  site: siteIdSchema,
});
type Register = z.infer<typeof registerSchema>;

/**
 * The shared page kept as one last-write-wins value: the later wall clock wins, the larger site id
 * on a tie, and the other text is gone. It lives beside the y-webrtc page, on the same links and under
 * the same faults, in every mode; so the heal shows the two side by side.
 */
export type LwwPage = {
  readonly text: () => string;
  /** Keeps a text whole, or not at all where it is longer than a page. */
  readonly write: (text: string) => void;
  readonly receive: (from: SiteId, payload: Uint8Array) => void;
  /** Tells a peer what this site has, and so asks for what is later; called when its link comes up. */
  readonly offerTo: (peer: SiteId) => void;
  /** What it holds, for a page that is opened in its place. */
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
  readonly onBad: (name: string) => void;
};

/** The time of a page that nobody has written yet. */
const blank = 0;
const encoder = new TextEncoder();
const decoder = new TextDecoder();
/** No injected skew reaches further ahead; a stamp beyond it is a forgery that would win for ever. */
const aheadMaxMs = 2 * 86_400_000;

export function createLwwPage(options: LwwPageOptions): LwwPage {
  const { site, wall, send } = options;
  let register: Register = { text: "", wall: blank, site };

  function adopt(next: Register, from: SiteId | null): void {
    if (!isLater(next, register)) {
      // The sender's text is older: it gets ours.
      if (from !== null && isLater(register, next)) offerTo(from);
      return;
    }
    register = next;
    for (const peer of options.peers()) if (peer !== from) offerTo(peer);
    options.onChange();
  }

  /** A site's own writes always follow one another, also within one tick of its clock. */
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
      if (next === null || next.wall > wall() + aheadMaxMs) options.onBad("PAGE");
      else adopt(next, from);
    },
    offerTo,
    state: () => register,
    restore(state) {
      const kept = registerSchema.safeParse(state);
      if (kept.success) adopt(kept.data, null);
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
