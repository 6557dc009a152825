import type { PodId } from "@/lib/protocol/ids";
import { seatNameOf } from "@/lib/protocol/seat-name";
import type { ClaimedSeat } from "@/server/lab/seating";
import type { Radio } from "./mesh";
import type { SiteStorage } from "./site";
import { latencyMs } from "./sockets";
import { openTab, type Surroundings, type Tab } from "./tab";

export type Phone = ReturnType<typeof createPhone>;

/** How long a direct link survives silence. */
const linkTimeoutMs = 3000;

/** A student's device. A locked phone runs nothing, and an offline one runs on; neither closes its sockets. */
export function createPhone(around: Surroundings, claim: ClaimedSeat) {
  const { time, server, ledger } = around;
  const { site, seatId, secret } = claim;
  const stored = new Map<PodId, SiteStorage>();
  let radio: Radio = "up";
  let isLocked = false;
  let isOffline = false;
  let isGone = false;
  let hasServer = true;
  let changedAtMs = 0;
  let claimAgainAtMs = 0;
  let cancelLoss = () => {};
  const load = (seat: ClaimedSeat) =>
    openTab({ ...around, claim: seat, stored, radio: () => radio, hasServer: () => hasServer });
  let tab: Tab | null = load(claim);

  function note(what: string): void {
    ledger.tell(`${site}: ${what}`);
    changedAtMs = time.now();
    const pod = tab?.pod();
    if (pod != null) ledger.of(pod).failed.add(site);
  }

  function setRadio(next: Radio): void {
    radio = next;
    tab?.uplink.radioChanged();
    tab?.site()?.radioChanged();
  }

  function apply(): void {
    if (isLocked) tab?.timing.suspend();
    else tab?.timing.resume();
    if (!isLocked && !isOffline) {
      cancelLoss();
      setRadio("up");
    } else if (radio === "up") {
      setRadio("stalled");
      cancelLoss = time.after(linkTimeoutMs, () => setRadio("lost"));
    }
  }

  function close(isClean: boolean): void {
    note(isClean ? "closes its tab" : "closes its tab without pagehide");
    if (!isClean) tab?.site()?.setHidden(true);
    tab?.close(isClean);
    tab = null;
  }

  const connectedAtMs = () =>
    isLocked || isOffline || !hasServer ? null : (tab?.uplink.connectedAtMs() ?? null);

  return {
    site,
    name: seatNameOf(claim),
    number: claim.number,
    proof: { seatId, secret },
    tab: () => tab,
    isGone: () => isGone,
    isLocked: () => isLocked,
    isOffline: () => isOffline,
    hasServer: () => hasServer,
    /** How long it has been awake and connected; 0 if it is not. */
    presentForMs: () => time.now() - Math.max(changedAtMs, connectedAtMs() ?? time.now()),
    awayForMs: () => (isLocked || isOffline || tab === null ? time.now() - changedAtMs : 0),
    /** It may hold events of this pod that the server lacks. */
    owes: (pod: PodId) => stored.has(pod),
    isSettled: () => isGone || stored.size === 0,
    setLocked(next: boolean) {
      if (next === isLocked) return;
      note(next ? "locks" : "wakes");
      isLocked = next;
      // A page has a moment to say that it is hidden before it is frozen.
      if (next) time.after(2 * latencyMs, apply);
      else apply();
      tab?.site()?.setHidden(next);
    },
    setOffline(next: boolean) {
      if (next === isOffline) return;
      note(next ? "goes offline" : "is back online");
      isOffline = next;
      apply();
    },
    /** Without a `name`, the phone is on the room's network. */
    setNetwork(next: { readonly hasServer: boolean; readonly name?: string | undefined }) {
      note(next.hasServer ? "reaches the server again" : "loses the server");
      hasServer = next.hasServer;
      around.mesh.networks.set(site, next.name);
      setRadio(radio);
    },
    close,
    /** Closes for good, with everything that the browser stored. */
    discard(isClean: boolean) {
      close(isClean);
      note("is gone, with its storage");
      isGone = true;
      for (const { disk } of stored.values()) disk.destroy();
    },
    /** Tries to resume the seat in a new tab. */
    async reopen() {
      if (isGone || tab !== null || radio !== "up" || time.now() < claimAgainAtMs) return;
      claimAgainAtMs = time.now() + 3000;
      const claimed = await server
        .process()
        ?.lab.seating.claim({ seatId, secret })
        .catch(() => null);
      if (!claimed?.ok || isGone) return;
      note("reopens its tab");
      tab = load(claimed.value);
      apply();
    },
  };
}
