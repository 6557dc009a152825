import type { LabCode } from "../../lib/protocol/ids";
import type { ApiError } from "../../lib/protocol/lab/wire";
import { apiError } from "../api-error";
import type { Bots } from "../bots/bots";
import type { NewLabPlan } from "../catalogue";
import type { ServerClock } from "../clock";
import type { Config } from "../config";
import type { ControlPlane } from "../gateway/rooms";
import type { Metrics } from "../metrics";
import type { Ownership } from "../peers/ownership";
import { hashSecret, matchesHash, newCode, newSecret } from "../secrets";
import type { LabStore } from "../store/lab-store";
import { isFenced } from "../store/redis";
import type { LabEventOf } from "./events";
import { type Lab, type LabOptions, openLab } from "./lab";
import { createdLab, createLabLog, foldLab } from "./state";

/** All labs of this server. */
export type Labs = {
  /** Makes a lab; its key and replay token are told here and never again. */
  readonly create: (wish: NewLab) => Promise<CreatedLab>;
  /** The lab of that code; null when there is none, or it has expired. */
  readonly get: (code: LabCode) => Lab | null;
  /** Why a lab that exists cannot be opened, in words for its teacher; null where there is nothing to say. */
  readonly whyClosed: (code: LabCode) => string | null;
  /**
   * The error for a code that has no lab here. A tab with a seat erases its data when it hears that the lab has
   * ended, so it is told that only where the store has a record of the end. A server may have been started without
   * its data folder.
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
type NewLab = NewLabPlan & { readonly title: string };
export type CreatedLab = { readonly code: LabCode; readonly key: string; readonly replayToken: string };

export type LabsOptions = {
  readonly config: Config;
  readonly store: LabStore;
  readonly clock: ServerClock;
  readonly control: ControlPlane;
  readonly onError: (error: unknown, lab?: LabCode) => void;
  /** What became of a lab, for the log. */
  readonly onNews: (news: "created" | "erased", lab: LabCode) => void;
  readonly metrics: Metrics;
  readonly bots: Bots;
  readonly isSettling: LabOptions["isSettling"];
  /** Null where this server is the only one: then it has every lab of the store. */
  readonly ownership: Pick<Ownership, "reserve" | "release"> | null;
};

const sweepEveryMs = 5_000;
/** A page that lost its server asks for it again at least so often, and then needs a moment to connect. */
export const comesBackMs = 3_000;

const notHere =
  "The server cannot find this lab at the moment: it may have been started without its data. This tab's data is safe.";

/** Brings every lab of the store back to work. A lab that cannot be read is reported and left alone. */
export async function openLabs(given: LabsOptions): Promise<Labs> {
  const { store, clock, config, ownership } = given;
  /** A write refused by its fencing number is no error: another server has taken the lab. */
  const onError: LabsOptions["onError"] = (error, lab) => {
    if (!isFenced(error)) given.onError(error, lab);
  };
  const options = { ...given, onError };
  const labs = new Map<LabCode, Lab>();
  const botHash = hashSecret(options.bots.secret);
  /** Labs that cannot be read, and when their data ends. */
  const unreadable = new Map<LabCode, number>();
  const sweeping = setInterval(sweep, sweepEveryMs);
  /** Opening and dropping a lab may overlap: each waits here for the one before. */
  const turns = new Map<LabCode, Promise<void>>();

  const errorsOf = (code: LabCode) => (error: unknown) => onError(error, code);

  /** Expiry uses the system clock, because `clock.wall()` stops while the computer sleeps. */
  function isOver(lab: Lab): boolean {
    return lab.state().expiresAtMs <= Date.now();
  }

  async function erase(lab: Lab): Promise<void> {
    labs.delete(lab.code);
    await lab.close(true);
    await store.erase(lab.code);
    await ownership?.release(lab.code);
    options.onNews("erased", lab.code);
  }

  function sweep(): void {
    for (const lab of labs.values()) if (isOver(lab)) void erase(lab).catch(errorsOf(lab.code));
    for (const [code, endsAtMs] of unreadable) {
      if (endsAtMs > Date.now()) continue;
      unreadable.delete(code);
      store.erase(code).catch(errorsOf(code));
    }
  }

  async function freeCode(): Promise<LabCode> {
    const code = newCode();
    const isTaken = labs.has(code) || unreadable.has(code) || (await ownership?.reserve(code)) === false;
    return isTaken ? freeCode() : code;
  }

  async function create({ title, cluster, sites, lesson }: NewLab): Promise<CreatedLab> {
    const [key, replayToken] = [newSecret(), newSecret()];
    const atMs = clock.wall();
    const created: LabEventOf<"created"> = {
      type: "created",
      code: await freeCode(),
      title,
      cluster,
      sites: [...sites],
      lesson,
      keyHash: hashSecret(key),
      replayTokenHash: hashSecret(replayToken),
      atMs,
      expiresAtMs: Date.now() + config.labTtlMs,
    };
    await store.append(created.code, [created]);
    const { code } = created;
    // The first server that is asked for the lab takes it. A load balancer that hashes the lab's code then always
    // finds it.
    if (ownership !== null) await ownership.release(code);
    else
      labs.set(
        code,
        await openLab({ ...options, onError: errorsOf(code), log: createLabLog(store, createdLab(created)) }),
      );
    options.onNews("created", code);
    return { code, key, replayToken };
  }

  async function load(code: LabCode): Promise<void> {
    const loadedAt = clock.now();
    const isSettling = () => options.isSettling() || clock.now() - loadedAt < comesBackMs;
    try {
      const events = await store.read(code);
      if (events.length === 0) return;
      const log = createLabLog(store, foldLab(events));
      labs.set(code, await openLab({ ...options, onError: errorsOf(code), isSettling, log }));
    } catch (error) {
      onError(error, code);
      const endsAtMs = await store.endOf(code).catch(() => null);
      unreadable.set(code, endsAtMs ?? Date.now() + config.labTtlMs);
    }
  }

  function inTurn(code: LabCode, work: () => Promise<void>): Promise<void> {
    const before = turns.get(code);
    const begun = before === undefined ? work() : before.catch(() => undefined).then(work);
    const done = begun.finally(() => {
      if (turns.get(code) === done) turns.delete(code);
    });
    turns.set(code, done);
    return done;
  }

  function whyClosed(code: LabCode): string | null {
    const endsAtMs = unreadable.get(code);
    if (endsAtMs === undefined) return null;
    const end = new Date(endsAtMs).toUTCString();
    return `This lab cannot be read: its data is damaged or from another version of Faultline. Please create a new one. The remaining data will be deleted on ${end}.`;
  }

  if (ownership === null) for (const code of await store.labs()) await load(code);
  sweep();

  return {
    create,
    get(code) {
      const lab = labs.get(code) ?? null;
      return lab === null || isOver(lab) ? null : lab;
    },
    whyClosed,
    async missing(code, hasSeat) {
      const why = whyClosed(code) ?? undefined;
      if (await store.hasEnded(code)) return { ...apiError("LAB_NOT_FOUND", why), ended: true };
      return hasSeat ? apiError("UNAVAILABLE", why ?? notHere) : apiError("LAB_NOT_FOUND", why);
    },
    all: () => [...labs.values()],
    isBot: (secret) => matchesHash(secret, botHash),
    erase,
    async open(code) {
      const isOpen = () => labs.has(code) || unreadable.has(code);
      if (turns.has(code) || !isOpen())
        await inTurn(code, async () => {
          if (!isOpen()) await load(code);
        });
    },
    drop: (code) =>
      inTurn(code, async () => {
        const lab = labs.get(code);
        labs.delete(code);
        unreadable.delete(code);
        await lab?.close(false);
      }),
    async close() {
      clearInterval(sweeping);
      await Promise.all([...labs.values()].map((lab) => lab.close(false)));
    },
  };
}
