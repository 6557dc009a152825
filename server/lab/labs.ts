import type { LabCode } from "../../lib/protocol/ids";
import type { ApiError } from "../../lib/protocol/lab/api-error";
import { apiError } from "../api-error";
import type { Bots } from "../bots/bots";
import type { NewLabPlan } from "../catalogue";
import type { ServerClock } from "../clock";
import type { Config } from "../config";
import type { ControlPlane } from "../gateway/rooms";
import type { Metrics } from "../metrics";
import type { Ownership } from "../peers/ownership";
import { hashSecret, matchesHash, newCode, newSecret } from "../secrets";
import { isStoreError } from "../start-error";
import type { LabStore } from "../store/lab-store";
import { isFenced } from "../store/redis";
import type { LabEventOf } from "./events";
import { type Lab, openLab } from "./lab";
import { createLabLog, type LabLog } from "./log";
import { firstExpiry, keptForMs, leastStayMs, needsRenewal, renewalAt, stayMs } from "./retention";
import { foldLab, initialLabState } from "./state";

/** All labs of this server. A lab is loaded when somebody asks for it, and unloaded after it has come to rest. */
export type Labs = {
  /** Creates a lab. Its key and replay token are returned only here. */
  readonly create: (plan: NewLab) => Promise<CreatedLab>;
  /** Loads the lab, if it is stored and no other server owns it. Rejects if the store fails. */
  readonly open: (code: LabCode) => Promise<void>;
  /** The loaded lab of that code; null when there is none, or it has expired. */
  readonly get: (code: LabCode) => Lab | null;
  /** Records that somebody has used the lab, which postpones its expiry unless that is fixed. */
  readonly renew: (lab: Lab) => void;
  /** A user-facing reason why an existing lab cannot be opened, or null. */
  readonly whyClosed: (code: LabCode) => string | null;
  /**
   * The error for an unknown code. A seat erases its data when told that the lab has ended, so that is reported only
   * if the store has recorded the end. The server may simply have started without its data directory.
   */
  readonly missing: (code: LabCode, hasSeat: boolean) => Promise<ApiError>;
  /** The labs in memory. */
  readonly all: () => readonly Lab[];
  /** Includes those that are only stored, unless servers share the store. */
  readonly count: () => number;
  /** True for the secret of this server's bots. */
  readonly isBot: (secret: string) => boolean;
  /** Ends a lab and erases everything recorded of it. If the store refuses, the lab carries on. */
  readonly erase: (lab: Lab) => Promise<void>;
  /** Unloads a lab that another server has taken over. Its pages are not told: they reconnect, and are sent there. */
  readonly drop: (code: LabCode) => Promise<void>;
  readonly close: () => Promise<void>;
};
export type NewLab = NewLabPlan & {
  readonly title: string;
  readonly isVisitor?: boolean | undefined;
  readonly ttlMinutes?: number | undefined;
  readonly latencyMs?: number | undefined;
};
type CreatedLab = { readonly code: LabCode; readonly key: string; readonly replayToken: string };

export type LabsOptions = {
  readonly config: Config;
  readonly store: LabStore;
  readonly clock: ServerClock;
  readonly control: ControlPlane;
  readonly onError: (error: unknown, lab?: LabCode) => void;
  /** Lifecycle events, for logging. */
  readonly onLifecycle: (event: "created" | "erased", lab: LabCode) => void;
  readonly metrics: Metrics;
  readonly bots: Bots;
  readonly version: string;
  /** Null in a single-server deployment, where this server owns every lab. */
  readonly ownership: Pick<Ownership, "find" | "reserve" | "release"> | null;
};

const sweepEveryMs = 5_000;
const endsSoonMs = 14 * 24 * 3_600_000;

const labMissingMessage =
  "The server cannot find this lab at the moment: it may have been started without its data. This tab's data is safe.";

/** `staysUntilMs`: the earliest time at which it is unloaded. */
type LoadedLab = { readonly lab: Lab; staysUntilMs: number };

/** Reads only the stored labs' expiry times. Those use the system clock: `clock.wall()` stops while a computer sleeps. */
export async function openLabs(given: LabsOptions): Promise<Labs> {
  const { store, clock, config, ownership } = given;
  /** A fenced write is not an error: another server has taken over the lab. */
  const onError: LabsOptions["onError"] = (error, lab) => {
    if (!isFenced(error)) given.onError(error, lab);
  };
  const options = { ...given, onError };
  const botHash = hashSecret(options.bots.secret);
  const loaded = new Map<LabCode, LoadedLab>();
  /** Expiry times of the labs that are not loaded. Redis expires its own, so with it these are only unreadable ones. */
  const stored = new Map<LabCode, number>();
  const unreadable = new Set<LabCode>();
  /** Serialises loading, unloading and erasing per lab. */
  const pending = new Map<LabCode, Promise<void>>();
  let isVisiting = false;
  let isClosed = false;

  const errorsOf = (code: LabCode) => (error: unknown) => onError(error, code);
  const all = () => [...loaded.values()].map(({ lab }) => lab);

  function runSerially(code: LabCode, work: () => Promise<void>): Promise<void> {
    const before = pending.get(code);
    const begun = before === undefined ? work() : before.catch(() => undefined).then(work);
    const done = begun.finally(() => {
      if (pending.get(code) === done) pending.delete(code);
    });
    pending.set(code, done);
    return done;
  }

  /** An erased lab's code is never issued again, because the store drops writes to it. */
  async function freeCode(): Promise<LabCode> {
    const code = newCode();
    const isTaken = loaded.has(code) || stored.has(code) || (await ownership?.reserve(code)) === false;
    return isTaken || (await store.hasEnded(code)) ? freeCode() : code;
  }

  async function create(plan: NewLab): Promise<CreatedLab> {
    const { kind, isVisitor, title, cluster, sites, lesson, oneCluster, latencyMs } = plan;
    const [key, replayToken] = [newSecret(), newSecret()];
    const code = await freeCode();
    const created: LabEventOf<"created"> = {
      type: "created",
      code,
      title,
      cluster,
      sites: [...sites],
      lesson,
      ...(kind && { kind }),
      ...(isVisitor && { isVisitor }),
      ...(oneCluster && { oneCluster }),
      ...(latencyMs && { latencyMs }),
      keyHash: hashSecret(key),
      replayTokenHash: hashSecret(replayToken),
      atMs: clock.wall(),
      ...firstExpiry(plan, config.labTtlMs, Date.now()),
    };
    await store.append(code, [created]);
    // Leave it unowned, so that the first server to get a request takes it. That is the one to which a load balancer
    // hashes the code.
    if (ownership !== null) await ownership.release(code);
    else {
      const lab = await start(createLabLog(store, initialLabState(created)));
      // A visitor's lab starts at rest, because its address's limit on labs is checked when one wakes.
      if (isVisitor) lab.rest.beginNow();
    }
    options.onLifecycle("created", code);
    return { code, key, replayToken };
  }

  async function start(log: LabLog): Promise<Lab> {
    const { code } = log.state();
    const lab = await openLab({ ...options, onError: errorsOf(code), log });
    loaded.set(code, { lab, staysUntilMs: Date.now() + leastStayMs });
    stored.delete(code);
    return lab;
  }

  async function load(code: LabCode): Promise<void> {
    if (isClosed || loaded.has(code) || unreadable.has(code)) return;
    const isOurs = ownership === null ? stored.has(code) : (await ownership.find(code)).at === "here";
    if (!isOurs) return;
    try {
      const events = await store.read(code, config.labTtlMs);
      if (events.length === 0) return void stored.delete(code);
      const log = createLabLog(store, foldLab(events));
      (await start(log)).rest.beginNow();
    } catch (error) {
      if (isStoreError(error)) throw error;
      onError(error, code);
      stored.set(code, orFullLife(await store.endOf(code)));
      unreadable.add(code);
    }
  }

  /** A damaged lab may not record its expiry. */
  function orFullLife(expiresAtMs: number | null): number {
    return expiresAtMs ?? Date.now() + (config.labTtlMs ?? keptForMs);
  }

  async function open(code: LabCode): Promise<void> {
    if (pending.has(code) || !loaded.has(code)) await runSerially(code, () => load(code));
    const found = loaded.get(code);
    if (found) found.staysUntilMs = Math.max(found.staysUntilMs, Date.now() + leastStayMs);
  }

  async function unload(entry: LoadedLab): Promise<void> {
    const { lab } = entry;
    // Events that the store has refused so far exist only in memory.
    await lab.log.commit();
    if (!canUnload(entry)) return;
    loaded.delete(lab.code);
    if (ownership === null) stored.set(lab.code, lab.state().expiresAtMs);
    await lab.close(false);
    await lab.log.commit();
    await ownership?.release(lab.code);
  }

  async function erase(code: LabCode): Promise<void> {
    const lab = loaded.get(code)?.lab;
    if (lab === undefined && !stored.has(code)) return;
    await store.erase(code);
    for (const known of [loaded, stored, unreadable]) known.delete(code);
    await lab?.close(true).catch(errorsOf(code));
    await ownership?.release(code);
    options.onLifecycle("erased", code);
  }

  function renew(lab: Lab): void {
    if (!needsRenewal(lab.state(), Date.now())) return;
    lab.log.commit(renewalAt(Date.now())).catch(errorsOf(lab.code));
    lab.broadcastNow();
  }

  function sweep(): void {
    for (const [code, entry] of loaded) {
      const { lab } = entry;
      if (pending.has(code)) continue;
      if (lab.rest.isHeld()) renew(lab);
      if (lab.rest.isAwake()) entry.staysUntilMs = Date.now() + stayMs(lab.state());
      if (isExpired(lab)) runSerially(code, () => erase(code)).catch(errorsOf(code));
      else if (canUnload(entry)) runSerially(code, () => unload(entry)).catch(errorsOf(code));
    }
    void visitInTurn(codesEndingBy(stored, Date.now()), expire);
  }

  /** Loads the lab first, which may give it a longer life. */
  async function expire(code: LabCode): Promise<void> {
    await load(code);
    const lab = loaded.get(code)?.lab;
    if (lab === undefined ? unreadable.has(code) : isExpired(lab)) await erase(code);
  }

  /** One lab at a time, so that a backlog does not fill the memory. Does nothing during an earlier visit. */
  async function visitInTurn(
    codes: readonly LabCode[],
    visit: (code: LabCode) => Promise<void>,
  ): Promise<void> {
    if (isVisiting) return;
    isVisiting = true;
    for (const code of codes) if (!isClosed) await runSerially(code, () => visit(code)).catch(errorsOf(code));
    isVisiting = false;
  }

  function whyClosed(code: LabCode): string | null {
    const expiryMs = stored.get(code);
    if (expiryMs === undefined || !unreadable.has(code)) return null;
    const end = new Date(expiryMs).toUTCString();
    return `This lab cannot be read: its data is damaged or from another version of Faultline. Please create a new one. The remaining data will be deleted on ${end}.`;
  }

  const expiries = new Map([...(await store.labs())].map(([code, endMs]) => [code, orFullLife(endMs)]));
  if (ownership === null) for (const [code, endMs] of expiries) stored.set(code, endMs);
  // Redis expires labs without asking, and reading one may give it a longer life.
  else void visitInTurn(codesEndingBy(expiries, Date.now() + endsSoonMs), load);
  const sweeping = setInterval(sweep, sweepEveryMs);
  sweep();

  return {
    create,
    open,
    get(code) {
      const lab = loaded.get(code)?.lab ?? null;
      return lab === null || isExpired(lab) ? null : lab;
    },
    renew,
    whyClosed,
    async missing(code, hasSeat) {
      const why = whyClosed(code) ?? undefined;
      if (await store.hasEnded(code)) return { ...apiError("LAB_NOT_FOUND", why), ended: true };
      return hasSeat ? apiError("UNAVAILABLE", why ?? labMissingMessage) : apiError("LAB_NOT_FOUND", why);
    },
    all,
    count: () => loaded.size + stored.size - unreadable.size,
    isBot: (secret) => matchesHash(secret, botHash),
    erase: ({ code }) => runSerially(code, () => erase(code)),
    drop: (code) =>
      runSerially(code, async () => {
        const lab = loaded.get(code)?.lab;
        for (const known of [loaded, stored, unreadable]) known.delete(code);
        await lab?.close(false);
      }),
    async close() {
      isClosed = true;
      clearInterval(sweeping);
      // Not with Redis: while it is unreachable, its commands never settle.
      if (ownership === null) await Promise.allSettled(pending.values());
      await Promise.all(all().map((lab) => lab.labBots.drain()));
      await Promise.all(all().map((lab) => lab.close(false)));
    },
  };
}

/** An open page is a use, even before the next sweep has recorded it. */
function isExpired(lab: Lab): boolean {
  const { expiry, expiresAtMs } = lab.state();
  return expiresAtMs <= Date.now() && !(expiry === "after-use" && lab.rest.isHeld());
}

function canUnload({ lab, staysUntilMs }: LoadedLab): boolean {
  return !lab.rest.isAwake() && staysUntilMs <= Date.now();
}

function codesEndingBy(expiries: ReadonlyMap<LabCode, number>, atMs: number): readonly LabCode[] {
  return [...expiries].filter(([, endMs]) => endMs <= atMs).map(([code]) => code);
}
