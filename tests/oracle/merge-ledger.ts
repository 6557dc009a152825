/**
 * What a merge's result must say, worked out from the engines themselves and from what the test did to the network.
 * It reads no trace, and imports nothing from `lib/analysis`.
 */

import { must } from "@/lib/kernel/assert";
import type { Vector } from "@/lib/protocol/vector";
import type { Phone } from "../soak/class/phone";

/** `seen` is its site's version vector just after it, and `total` what last-write-wins showed there. */
type Vote = {
  readonly op: string;
  readonly phone: Phone;
  readonly atMs: number;
  readonly stream: string;
  readonly seq: number;
  readonly seen: Vector;
  readonly total: number;
};

/** Phones that were cut off together. `held` is what each phone of the class had when that ended. */
type Cut = {
  readonly name: string;
  readonly phones: readonly Phone[];
  readonly isAbsence: boolean;
  readonly fromMs: number;
  end?: { readonly atMs: number; readonly held: ReadonlyMap<Phone, Vector>; readonly away: readonly Phone[] };
};

export const engineOf = (phone: Phone) => must(phone.tab()?.site()?.runtime()?.snapshot(), "an engine");
export const totalAt = (phone: Phone, rule: "lww" | "crdt") =>
  Number(engineOf(phone).merges[rule]?.votes ?? 0);

const has = (seen: Vector | undefined, { stream, seq }: Vote) => (seen?.[stream] ?? 0) >= seq;

/** The sites' names break a tie. */
const byTimestamp = (a: Vote, b: Vote) =>
  a.atMs - b.atMs || a.stream.localeCompare(b.stream) || a.seq - b.seq;

export function createMergeLedger(phones: readonly Phone[], now: () => number) {
  const votes: Vote[] = [];
  const cuts: Cut[] = [];

  // A student without a site votes at somebody else's, so a vote is noted where it is made.
  for (const phone of phones) {
    const host = must(phone.tab()?.site()?.runtime(), "a site");
    const { ask } = host;
    Object.assign(host, {
      ask(...args: Parameters<typeof ask>) {
        const before = engineOf(phone).seen;
        const result = ask(...args);
        const { seen } = engineOf(phone);
        for (const [stream, seq] of Object.entries(seen))
          if (seq !== before[stream])
            votes.push({
              op: args[0].opId,
              phone,
              atMs: now(),
              stream,
              seq,
              seen,
              total: totalAt(phone, "lww"),
            });
        return result;
      },
    });
  }

  /** Returns a function to call just before the cut is repaired. */
  function cut(name: string, cutOff: readonly Phone[], isAbsence: boolean): () => void {
    const own: Cut = { name, phones: cutOff, isAbsence, fromMs: now() };
    cuts.push(own);
    return () => {
      const held = new Map(phones.map((phone) => [phone, engineOf(phone).seen]));
      const away = phones.filter(
        (phone) => phone.isLocked() || (phone.isOffline() && !(isAbsence && cutOff.includes(phone))),
      );
      own.end = { atMs: now(), held, away };
    };
  }

  const wasOffline = (phone: Phone) => cuts.some((each) => each.isAbsence && each.phones.includes(phone));

  /** Nobody across the cut had the vote when it ended, and its voter had yet to hear from them. */
  function wasApart(one: Vote, { phones: cutOff, isAbsence, fromMs, end }: Cut): boolean {
    const { atMs, held, away } = must(end, "the cut has ended");
    const isAcross = (phone: Phone) => cutOff.includes(phone) !== cutOff.includes(one.phone);
    const wasHeld = (vote: Vote, across: boolean) =>
      phones.some((phone) => isAcross(phone) === across && has(held.get(phone), vote));
    // A phone that was offline at the split has not heard of it, and may take a vote across. Its group still lacks it.
    const isLeak =
      !isAbsence &&
      one.atMs > fromMs &&
      phones.every((phone) => !isAcross(phone) || !has(held.get(phone), one) || wasOffline(phone));
    if (wasHeld(one, true) && !isLeak) return false;
    if (one.atMs <= atMs) return true;
    const news = votes.filter((each) => isAcross(each.phone) && !wasHeld(each, false));
    const isAwaited = news.some((each) => each.atMs <= atMs && !away.includes(each.phone));
    // A site may get a later vote ahead of those that it was built on.
    const received = votes.filter((each) => has(one.seen, each));
    return isAwaited && !news.some((each) => received.some(({ seen }) => has(seen, each)));
  }

  function sideOf(one: Vote): string | undefined {
    const crossed = cuts.filter((each) => wasApart(one, each));
    const isOwn = (each: Cut) => each.phones.includes(one.phone);
    const absence = crossed.find((each) => each.isAbsence && isOwn(each));
    const group =
      crossed.some((each) => !each.isAbsence) && cuts.find((each) => !each.isAbsence && isOwn(each));
    return (absence || group || (crossed.length > 0 ? online() : undefined))?.name;
  }

  /** The phones that never went offline. If they are just one group of the partition, they keep its name. */
  function online() {
    const stayed = phones.filter((phone) => !wasOffline(phone));
    return cuts.find((each) => stayed.every((phone) => each.phones.includes(phone))) ?? { name: "Online" };
  }

  /** Each vote adds one to the total of the latest vote that its phone had. */
  function chainOf(last: Vote | undefined, inOrder: readonly Vote[]): readonly Vote[] {
    if (last === undefined) return [];
    const chain = [
      ...chainOf(
        inOrder.findLast((each) => each !== last && has(last.seen, each)),
        inOrder,
      ),
      last,
    ];
    if (chain.length !== last.total) throw new Error(`A phone showed ${last.total}, not ${chain.length}`);
    return chain;
  }

  /** A vote whose student was not told that it was `saved` counts for no side, but is part of the totals. */
  function expected(saved: ReadonlySet<string>) {
    const sides = new Map(votes.map((each) => [each, sideOf(each)]));
    const inOrder = votes.toSorted(byTimestamp);
    const surviving = chainOf(inOrder.at(-1), inOrder);
    const winner = surviving.findLast((each) => sides.get(each));
    const isSaved = ({ op }: Vote) => saved.has(op);
    const areTotalsShown = votes.every((each) => isSaved(each) || !sides.get(each));
    const names = [...new Set(votes.filter(isSaved).flatMap((each) => sides.get(each) ?? []))];
    const bySide = names.map((name) => {
      const own = inOrder.filter((each) => sides.get(each) === name);
      const kept = own.filter((each) => surviving.includes(each));
      const last = own.findLast(
        (each) =>
          (!winner || byTimestamp(each, winner) <= 0) &&
          kept.every((one) => chainOf(each, inOrder).includes(one)),
      );
      return {
        name,
        cast: own.filter(isSaved).length,
        kept: kept.filter(isSaved).length,
        total: areTotalsShown ? last?.total : undefined,
      };
    });
    return {
      bySide,
      winner: winner && sides.get(winner),
      totals: { crdt: votes.length, lww: surviving.length },
    };
  }

  return { cut, expected };
}
