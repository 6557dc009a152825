import type { LabCode } from "../../lib/protocol/ids";
import type { ApiError } from "../../lib/protocol/lab/api-error";
import { apiError } from "../api-error";
import type { Bots } from "../bots/bots";
import type { NewLabPlan } from "../catalogue";
import { tryLimits } from "../catalogue";
import type { ServerClock } from "../clock";
import type { Config } from "../config";
import type { ControlPlane } from "../gateway/rooms";
import type { Metrics } from "../metrics";
import type { Ownership } from "../peers/ownership";
import { hashSecret, matchesHash, newCode, newSecret } from "../secrets";
import type { LabStore } from "../store/lab-store";
import { isFenced } from "../store/redis";
import type { LabEventOf } from "./events";
import { type Lab, openLab } from "./lab";
import { createLabLog } from "./log";
import { foldLab, initialLabState } from "./state";

/** All labs of this server. */
export type Labs = {
  /** Creates a lab. Its key and replay token are returned only here. */
  readonly create: (plan: NewLab) => Promise<CreatedLab>;
  /** The lab of that code; null when there is none, or it has expired. */
  readonly get: (code: LabCode) => Lab | null;
  /** A user-facing reason why an existing lab cannot be opened, or null. */
  readonly whyClosed: (code: LabCode) => string | null;
  /**
   * The error for an unknown code. A seat erases its data when told that the lab has ended, so that is reported only
   * if the store has recorded the end. The server may simply have started without its data directory.
   */
  readonly missing: (code: LabCode, hasSeat: boolean) => Promise<ApiError>;
  readonly all: () => readonly Lab[];
  /** True for the secret of this server's bots. */
  readonly isBot: (secret: string) => boolean;
  /** Ends a lab and erases everything recorded of it. */
  readonly erase: (lab: Lab) => Promise<void>;
  /** Loads a lab of the store that this server has just taken over. */
  readonly open: (code: LabCode) => Promise<void>;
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
  readonly ownership: Pick<Ownership, "reserve" | "release"> | null;
};

const sweepEveryMs = 5_000;

const labMissingMessage =
  "The server cannot find this lab at the moment: it may have been started without its data. This tab's data is safe.";

/** Loads the stored labs. An unreadable lab is reported and skipped. */
export async function openLabs(given: LabsOptions): Promise<Labs> {
  const { store, clock, config, ownership } = given;
  /** A fenced write is not an error: another server has taken over the lab. */
  const onError: LabsOptions["onError"] = (error, lab) => {
    if (!isFenced(error)) given.onError(error, lab);
  };
  const options = { ...given, onError };
  const labs = new Map<LabCode, Lab>();
  const botHash = hashSecret(options.bots.secret);
  /** Expiry times of unreadable labs. */
  const unreadable = new Map<LabCode, number>();
  const sweeping = setInterval(sweep, sweepEveryMs);
  /** Serialises `open` and `drop` per lab. */
  const pending = new Map<LabCode, Promise<void>>();

  const errorsOf = (code: LabCode) => (error: unknown) => onError(error, code);

  /** Expiry uses the system clock, because `clock.wall()` stops while the computer sleeps. */
  function isExpired(lab: Lab): boolean {
    return lab.state().expiresAtMs <= Date.now();
  }

  async function erase(lab: Lab): Promise<void> {
    labs.delete(lab.code);
    await lab.close(true);
    await store.erase(lab.code);
    await ownership?.release(lab.code);
    options.onLifecycle("erased", lab.code);
  }

  function sweep(): void {
    for (const lab of labs.values()) if (isExpired(lab)) void erase(lab).catch(errorsOf(lab.code));
    for (const [code, expiryMs] of unreadable) {
      if (expiryMs > Date.now()) continue;
      unreadable.delete(code);
      store.erase(code).catch(errorsOf(code));
    }
  }

  async function freeCode(): Promise<LabCode> {
    const code = newCode();
    const isTaken = labs.has(code) || unreadable.has(code) || (await ownership?.reserve(code)) === false;
    return isTaken ? freeCode() : code;
  }

  async function create({
    kind,
    isVisitor,
    title,
    cluster,
    sites,
    lesson,
    oneCluster,
    latencyMs,
    ttlMinutes = Infinity,
  }: NewLab): Promise<CreatedLab> {
    const [key, replayToken] = [newSecret(), newSecret()];
    const atMs = clock.wall();
    const minutes = kind === "try" ? Math.min(ttlMinutes, tryLimits.ttlMinutes) : ttlMinutes;
    const created: LabEventOf<"created"> = {
      type: "created",
      code: await freeCode(),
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
      atMs,
      expiresAtMs: Date.now() + Math.min(config.labTtlMs, Math.round(minutes * 60_000)),
    };
    await store.append(created.code, [created]);
    const { code } = created;
    // Leave it unowned, so that the first server to get a request takes it. That is the one to which a load balancer
    // hashes the code.
    if (ownership !== null) await ownership.release(code);
    else
      labs.set(
        code,
        await openLab({
          ...options,
          onError: errorsOf(code),
          log: createLabLog(store, initialLabState(created)),
        }),
      );
    // A visitor's lab starts at rest, because its address's limit on labs is checked when one wakes.
    if (isVisitor) labs.get(code)?.rest.beginNow();
    options.onLifecycle("created", code);
    return { code, key, replayToken };
  }

  async function load(code: LabCode): Promise<void> {
    try {
      const events = await store.read(code);
      if (events.length === 0) return;
      const log = createLabLog(store, foldLab(events));
      labs.set(code, await openLab({ ...options, onError: errorsOf(code), log }));
      labs.get(code)?.rest.beginNow();
    } catch (error) {
      onError(error, code);
      const expiryMs = await store.endOf(code).catch(() => null);
      unreadable.set(code, expiryMs ?? Date.now() + config.labTtlMs);
    }
  }

  function runSerially(code: LabCode, work: () => Promise<void>): Promise<void> {
    const before = pending.get(code);
    const begun = before === undefined ? work() : before.catch(() => undefined).then(work);
    const done = begun.finally(() => {
      if (pending.get(code) === done) pending.delete(code);
    });
    pending.set(code, done);
    return done;
  }

  function whyClosed(code: LabCode): string | null {
    const expiryMs = unreadable.get(code);
    if (expiryMs === undefined) return null;
    const end = new Date(expiryMs).toUTCString();
    return `This lab cannot be read: its data is damaged or from another version of Faultline. Please create a new one. The remaining data will be deleted on ${end}.`;
  }

  if (ownership === null) for (const code of (await store.labs()).keys()) await load(code);
  sweep();

  return {
    create,
    get(code) {
      const lab = labs.get(code) ?? null;
      return lab === null || isExpired(lab) ? null : lab;
    },
    whyClosed,
    async missing(code, hasSeat) {
      const why = whyClosed(code) ?? undefined;
      if (await store.hasEnded(code)) return { ...apiError("LAB_NOT_FOUND", why), ended: true };
      return hasSeat ? apiError("UNAVAILABLE", why ?? labMissingMessage) : apiError("LAB_NOT_FOUND", why);
    },
    all: () => [...labs.values()],
    isBot: (secret) => matchesHash(secret, botHash),
    erase,
    async open(code) {
      const isOpen = () => labs.has(code) || unreadable.has(code);
      if (pending.has(code) || !isOpen())
        await runSerially(code, async () => {
          if (!isOpen()) await load(code);
        });
    },
    drop: (code) =>
      runSerially(code, async () => {
        const lab = labs.get(code);
        labs.delete(code);
        unreadable.delete(code);
        await lab?.close(false);
      }),
    async close() {
      clearInterval(sweeping);
      await Promise.all([...labs.values()].map((lab) => lab.labBots.drain()));
      await Promise.all([...labs.values()].map((lab) => lab.close(false)));
    },
  };
}
