import { seatIdSchema } from "../../protocol/ids";
import type { ApiError, ClaimReply } from "../../protocol/lab/wire";
import { unserved } from "../../protocol/operation";
import { claimSeat, isPassing } from "../disk/claim";
import { eraseEndedLabs, eraseLab, eraseSeat } from "../disk/housekeeping";
import { createVault, type SeatSecret } from "../disk/vault";
import { createPacedStore } from "../paced-store";
import type { OverReason } from "../server/connection";
import type { Seat, SeatOptions, SeatView } from "../view-model";
import { createSeatAtWork, type SeatAtWork } from "./at-work";
import { withoutLiveTab } from "./live-tabs";
import { isNews } from "./view";

/** Delay before retrying a claim after a transient error. */
const retryMs = 1_000;

type Life =
  | Extract<SeatView, { readonly phase: "joining" }>
  | { readonly phase: "refused"; readonly error: ApiError }
  | { readonly phase: "over"; readonly why: OverReason }
  | { readonly phase: "at-work"; readonly work: SeatAtWork };

const joining = { phase: "joining", trouble: null } as const;

/**
 * Claims a seat for this tab, runs its site and leaves when the page closes. It prefers the seat in the URL fragment,
 * then an idle one held by this browser. A page restored from the back-forward cache claims again as a new
 * incarnation. Create one per page.
 */
export function createSeat({ code, wish }: SeatOptions): Seat {
  const vault = createVault();
  let life: Life = joining;
  let closed = false;
  const store = createPacedStore<SeatView>(viewOf, isNews);

  function viewOf(): SeatView {
    if (life.phase !== "at-work") return life;
    const running = life.work.view();
    return running === null ? joining : { phase: "running", ...running };
  }

  function become(next: Life): void {
    if (life.phase === "at-work") life.work.leave();
    life = next;
    store.touch();
  }

  async function join(): Promise<void> {
    become(joining);
    const wanted = readSeatFragment();
    for (;;) {
      const old = wanted === null ? null : await vault.find(wanted);
      const isPlainLink = wanted === null && wish.site === undefined;
      const held = isPlainLink
        ? await withoutLiveTab((await vault.all()).filter((seat) => seat.code === code))
        : [];
      const claimed = await claimSeat({ code, old: old?.code === code ? old : null, held, wish });
      if (closed) return;
      if (claimed.ok) {
        const { resumed, seatId } = claimed.value;
        return work(
          claimed.value,
          wanted !== null && !resumed,
          [old, ...held].find((seat) => seat?.seatId === seatId),
        );
      }
      if (!isPassing(claimed.error)) return refused(claimed.error);
      become({ phase: "joining", trouble: claimed.error });
      await new Promise((resolve) => setTimeout(resolve, retryMs));
    }
  }

  /** `stored` is the seat's existing vault entry, if any. */
  function work(claim: ClaimReply, freshSeat: boolean, stored: SeatSecret | null | undefined): void {
    const { seatId, secret } = claim;
    let kept: SeatSecret = { ...stored, seatId, secret, code: claim.code };
    let isKept = vault.keep(kept);
    function keep(change: Partial<SeatSecret>): Promise<void> {
      kept = { ...kept, ...change };
      isKept = isKept.then(() => vault.keep(kept));
      return isKept;
    }
    void isKept.then(() => eraseEndedLabs(vault, code));
    writeSeatFragment(seatId);
    const started = createSeatAtWork(claim, freshSeat, {
      onChange: store.touch,
      async openDisk(name, wipe) {
        await isKept;
        // A disk with no id comes from a version in which each seat had only one.
        if (kept.disk !== undefined && name !== kept.disk) await wipe();
        await keep({ disk: name });
      },
      unsettled: { get: () => kept.unsettled ?? [], set: (unsettled) => void keep({ unsettled }) },
      onRefused: (error) => {
        if (error.ended === true) over("lab-ended", seatId);
        else if (error.code === "SEAT_TAKEN") over("superseded", seatId);
        else refused(error);
      },
      onOver: (why) => over(why, seatId),
    });
    become({ phase: "at-work", work: started });
  }

  function refused(error: ApiError): void {
    become({ phase: "refused", error });
    if (error.ended === true) void eraseLab(vault, code);
  }

  function over(why: OverReason, seatId: string): void {
    become({ phase: "over", why });
    if (why === "lab-ended") void eraseLab(vault, code);
    if (why === "kicked") void eraseSeat(vault, seatId);
  }

  function atWork(): SeatAtWork | null {
    return life.phase === "at-work" ? life.work : null;
  }

  const forgetPage = watchPage({
    onHide: () => become(joining),
    onReturn: () => void join(),
    onVisibility: (hidden) => atWork()?.visibility(hidden),
  });
  void join();

  return {
    store,
    look: store.fresh,
    run: async (op, context) => atWork()?.run(op, context) ?? notJoined,
    perform: async (deed) => atWork()?.perform(deed) ?? notJoined,
    answer: async (index) => (await atWork()?.answer(index)) ?? false,
    tried: async (tried) => (await atWork()?.tried(tried)) ?? false,
    assist: () => atWork()?.assist(),
    dismissMissedAct: () => atWork()?.dismissMissedAct(),
    crash: async (disk) => {
      await atWork()?.crash(disk);
      store.fresh();
    },
    restart: async () => {
      await atWork()?.restart();
      store.fresh();
    },
    rejoin: async () => (await atWork()?.rejoin()) ?? null,
    dismissDiscarded: () => atWork()?.dismissDiscarded(),
    openPage: () => atWork()?.openPage(),
    pageDocument: () => atWork()?.pageDocument() ?? null,
    writeLwwPage: (text) => atWork()?.writeLwwPage(text),
    close: () => {
      closed = true;
      forgetPage();
      become(joining);
      store.close();
    },
  };
}

const notJoined = { ...unserved("fail", "SITE_DOWN", "This tab has not joined a lab."), tookMs: 0 };

type PageEvents = {
  readonly onHide: () => void;
  /** The page was restored from the back-forward cache, and its connections are closed. */
  readonly onReturn: () => void;
  readonly onVisibility: (hidden: boolean) => void;
};

function watchPage({ onHide, onReturn, onVisibility }: PageEvents): () => void {
  const onPageShow = (event: PageTransitionEvent) => void (event.persisted && onReturn());
  const onVisibilityChange = () => onVisibility(document.hidden);
  window.addEventListener("pagehide", onHide);
  window.addEventListener("pageshow", onPageShow);
  document.addEventListener("visibilitychange", onVisibilityChange);
  return () => {
    window.removeEventListener("pagehide", onHide);
    window.removeEventListener("pageshow", onPageShow);
    document.removeEventListener("visibilitychange", onVisibilityChange);
  };
}

/** The seat id from `#seat=…`. The secret is never in the URL. */
function readSeatFragment(): string | null {
  const named = new URLSearchParams(window.location.hash.slice(1)).get("seat");
  // Chat and mail programs append punctuation from the surrounding sentence.
  const seatId = seatIdSchema.safeParse(named?.match(/^[a-z0-9]+/)?.[0]);
  return seatId.success ? seatId.data : null;
}

/** Puts the seat into the address without a new entry in the history, so that a refresh resumes it. */
function writeSeatFragment(seatId: string): void {
  const { pathname, search } = window.location;
  window.history.replaceState(window.history.state, "", `${pathname}${search}#seat=${seatId}`);
}
