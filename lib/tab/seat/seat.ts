import { seatIdSchema } from "../../protocol/ids";
import type { ApiError } from "../../protocol/lab/api-error";
import type { ClaimReply } from "../../protocol/lab/wire";
import { unserved } from "../../protocol/operation";
import { claimSeat, isRetryableApiError } from "../disk/claim";
import { eraseEndedLabs, eraseLab, eraseSeat } from "../disk/housekeeping";
import { createVault, type SeatSecret } from "../disk/vault";
import { createPacedStore } from "../paced-store";
import type { OverReason } from "../server/connection";
import type { Seat, SeatOptions, SeatView } from "../view-model";
import { type ActiveSeat, createActiveSeat } from "./active-seat";
import { isInUse, withoutLiveTab } from "./live-tabs";
import { isFramed, watchPage } from "./page-lifecycle";
import { isSignificantChange } from "./view";

/** Delay before retrying a claim after a transient error. */
const retryMs = 1_000;
/** The same while the lesson is over. A full class that shares one address stays within the limit on claims. */
const retryAfterLessonMs = 5_000;

type Lifecycle =
  | Extract<SeatView, { readonly phase: "joining" | "shut-down" }>
  | { readonly phase: "refused"; readonly error: ApiError }
  | { readonly phase: "over"; readonly why: Exclude<OverReason, "moved"> }
  | { readonly phase: "storage-failed"; readonly why: string; readonly abandon: () => Promise<void> }
  | { readonly phase: "active"; readonly active: ActiveSeat };

const joining = { phase: "joining", retryingAfter: null } as const;

/**
 * Claims a seat for this tab, runs its site and leaves when the page closes. It prefers the seat in the URL fragment,
 * then an idle one held by this browser, unless the fragment is `#new`. A page restored from the back-forward cache
 * claims again as a new incarnation. Create one per page.
 */
export function createSeat({ code, preference }: SeatOptions): Seat {
  const vault = createVault();
  let lifecycle: Lifecycle = joining;
  let closed = false;
  /** Lets this page claim its seat again in a browser that blocks storage. */
  let lastClaimed: SeatSecret | null = null;
  const store = createPacedStore<SeatView>(viewOf, isSignificantChange);

  function viewOf(): SeatView {
    if (lifecycle.phase !== "active") return lifecycle;
    const running = lifecycle.active.view();
    return running === null ? joining : { phase: "running", ...running };
  }

  function transitionTo(next: Lifecycle): void {
    if (lifecycle.phase === "active") lifecycle.active.leave();
    lifecycle = next;
    store.touch();
  }

  async function join(): Promise<void> {
    transitionTo(joining);
    const wanted = readSeatFragment();
    for (;;) {
      const old = wanted === null ? null : ((await vault.find(wanted)) ?? lastClaimed);
      const isPlainLink = wanted === null && preference.site === undefined && window.location.hash !== "#new";
      const own = isPlainLink ? (await vault.all()).filter((seat) => seat.code === code) : [];
      const held = await withoutLiveTab(own);
      // A phone runs only its front tab, so a second scan of the code would add a student who is always away.
      if (device === "touch" && own.length > 0 && held.length === 0 && window.location.search !== "?new")
        return transitionTo({ phase: "over", why: "superseded" });
      const claimed = await claimSeat({ code, old: old?.code === code ? old : null, held, preference });
      if (closed) return;
      if (claimed.ok) {
        const { resumed, seatId } = claimed.value;
        return activate(
          claimed.value,
          wanted !== null && !resumed,
          [old, ...held].find((seat) => seat?.seatId === seatId),
        );
      }
      const isLessonOver = claimed.error.code === "LESSON_OVER";
      if (!isLessonOver && !isRetryableApiError(claimed.error)) return handleRefusal(claimed.error);
      transitionTo({ phase: "joining", retryingAfter: claimed.error });
      await new Promise((resolve) => setTimeout(resolve, isLessonOver ? retryAfterLessonMs : retryMs));
    }
  }

  /** `stored` is the seat's existing vault entry, if any. */
  function activate(claim: ClaimReply, freshSeat: boolean, stored: SeatSecret | null | undefined): void {
    const { seatId, secret } = claim;
    let entry: SeatSecret = { ...stored, seatId, secret, code: claim.code };
    lastClaimed = entry;
    let pendingSave = vault.save(entry);
    function updateEntry(change: Partial<SeatSecret>): Promise<void> {
      entry = { ...entry, ...change };
      pendingSave = pendingSave.then(() => vault.save(entry));
      return pendingSave;
    }
    void pendingSave.then(() => eraseEndedLabs(vault, code));
    writeSeatFragment(seatId);
    const started = createActiveSeat(claim, freshSeat, {
      onChange: store.touch,
      diskRecord: { get: () => entry, set: updateEntry },
      onStorageFailed: (why) =>
        transitionTo({ phase: "storage-failed", why, abandon: () => updateEntry({ isInMemory: true }) }),
      unsettled: { get: () => entry.unsettled ?? [], set: (unsettled) => void updateEntry({ unsettled }) },
      onRefused: (error) => {
        if (error.ended === true) handleRevocation("lab-ended", seatId);
        else if (error.code === "SEAT_TAKEN") handleRevocation("superseded", seatId);
        else handleRefusal(error);
      },
      onOver: (why) => handleRevocation(why, seatId),
    });
    transitionTo({ phase: "active", active: started });
  }

  function handleRefusal(error: ApiError): void {
    transitionTo({ phase: "refused", error });
    if (error.ended === true) void eraseLab(vault, code);
  }

  function handleRevocation(why: OverReason, seatId: string): void {
    // A move to another city ends the claim but keeps the credentials. A phone may sleep through one that it asked for.
    const hasAskedToMove = activeSeat()?.view()?.recovery?.status === "requested";
    if (why === "moved" || (why === "superseded" && hasAskedToMove)) return void join();
    transitionTo({ phase: "over", why });
    if (why === "lab-ended") void eraseLab(vault, code);
    if (why === "kicked") void eraseSeat(vault, seatId);
  }

  function activeSeat(): ActiveSeat | null {
    return lifecycle.phase === "active" ? lifecycle.active : null;
  }

  function shutDown(): void {
    const city = activeSeat()?.view()?.city;
    if (city !== undefined) transitionTo({ phase: "shut-down", city });
  }

  async function comeBack(): Promise<void> {
    if (lifecycle.phase !== "shut-down") return;
    transitionTo(joining);
    const seatId = readSeatFragment();
    // The student may have scanned the code again and left this tab open.
    if (seatId !== null && (await isInUse(seatId))) handleRevocation("superseded", seatId);
    else await join();
  }

  async function abandonDisk(): Promise<void> {
    if (lifecycle.phase !== "storage-failed") return;
    const { abandon } = lifecycle;
    transitionTo(joining);
    await abandon();
    await join();
  }

  const device = isFramed() ? "frame" : matchMedia("(pointer: coarse)").matches ? "touch" : "laptop";
  const unwatchPage = watchPage({
    onOpen: () => void join(),
    onClose: () => transitionTo(joining),
    onVisibility(hidden) {
      // Opening the tab switcher may be the last event that a phone's page gets.
      if (hidden && device === "touch" && activeSeat()?.view()?.prompt === "close-tab") shutDown();
      else activeSeat()?.visibility(hidden);
    },
  });

  return {
    store,
    device,
    shutDown,
    comeBack,
    abandonDisk,
    currentView: store.fresh,
    run: async (op, context) => activeSeat()?.run(op, context) ?? notJoined,
    perform: async (action) => activeSeat()?.perform(action) ?? notJoined,
    pick: async (index) => (await activeSeat()?.pick(index)) ?? false,
    answer: async (index) => (await activeSeat()?.answer(index)) ?? false,
    chooseSide: async (side) => (await activeSeat()?.chooseSide(side)) ?? false,
    requestSeat: (site) => activeSeat()?.requestSeat(site),
    tried: async (tried) => (await activeSeat()?.tried(tried)) ?? false,
    decide: async (choice) => (await activeSeat()?.decide(choice)) ?? false,
    assist: () => activeSeat()?.assist(),
    setConnected: (isConnected) => activeSeat()?.setConnected(isConnected),
    dismissMissedAct: () => activeSeat()?.dismissMissedAct(),
    crash: async (disk) => {
      await activeSeat()?.crash(disk);
      store.fresh();
    },
    restart: async () => {
      await activeSeat()?.restart();
      store.fresh();
    },
    rejoin: async () => (await activeSeat()?.rejoin()) ?? null,
    dismissDiscarded: () => activeSeat()?.dismissDiscarded(),
    openPage: () => activeSeat()?.openPage(),
    pageDocument: () => activeSeat()?.pageDocument() ?? null,
    close: () => {
      closed = true;
      unwatchPage();
      transitionTo(joining);
      store.close();
    },
  };
}

const notJoined = { ...unserved("fail", "SITE_DOWN", "This tab has not joined a lab."), tookMs: 0 };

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
