/** What the library's acts are built from. */

import { votesKey } from "../../../protocol/lab/holding";
import type { ActInput, PlaceholderName } from "../schema";

/** `minutes` are estimated from the script, unless the act gives them. */
export type LibraryAct = Omit<ActInput, "minutes"> & { readonly minutes?: number };
export type Question = NonNullable<ActInput["predict"]>;

export const vote = { do: "vote", ask: "Pizza on Friday?" } as const;

export const byHand = { withinMs: 30_000 };
/** Rejoining Wi-Fi or scanning a code takes longer than leaving. */
export const comeBack = { withinMs: 45_000 };

/**
 * Delays the first fault until students are writing, since an idle student would not notice the outage. The act
 * proceeds anyway after `byMs`.
 */
export const afterFirstWrites = { afterMs: 6000, when: { saved: 10, fromCities: 3, byMs: 15_000 } } as const;

/** A fault just after an archive would cost a cold standby nothing. */
export const afterArchive = { afterMs: 5000, when: { afterArchive: true, byMs: 45_000 } } as const;

/** A few votes at one site of each side, which replicate before the partition. */
export const firstVotes = (["$many", "$many", "$many", "$few", "$few"] as const).map(
  (site, i, sites) =>
    ({
      afterMs: site === sites[i - 1] ? 0 : 1500,
      do: "op",
      session: `first-${i + 1}`,
      site,
      op: { f: "increment", key: votesKey, by: 1 },
    }) as const,
);

/** Unlike a closed tab, an offline phone always makes the cluster wait for the failure timeout. */
export const primaryGoesOffline = (forMs: number): LibraryAct["break"] => [
  { ...afterFirstWrites, do: "isolate", site: "$leader", byHand },
  { afterMs: forMs, do: "heal", byHand },
];

export const setPrice = (session: string, site: PlaceholderName, value: number) =>
  ({ do: "op", session, site, op: { f: "put", key: "price", value } }) as const;

/** The default pause lets the class read each change on the board. */
export const changeCart = (site: PlaceholderName, f: "add" | "remove", value: string, afterMs = 3000) =>
  ({ afterMs, do: "op", session: `shopper-${site.slice(1)}`, site, op: { f, key: "cart", value } }) as const;
