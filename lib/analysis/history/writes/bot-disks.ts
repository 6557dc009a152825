/** A bot's disk is in the lab server's memory, so a restart loses it. That is no fault of the system on show. */

import type { ClusterHistory } from "../cluster/history";
import type { Write } from "./write";

/** Counts those of the `lost` writes whose last copy went in this way, if any did. */
export function botLossesIn(lost: readonly Write[], history: ClusterHistory): { lostWithBots?: number } {
  const wiped = history.conditions().filter(({ fault }) => fault?.isServerRestart);
  const wentWithBot = ({ holders, formerHolders, atMs }: Write) =>
    holders.size === 0 &&
    wiped.some((each) => each.fault?.site === formerHolders.at(-1) && each.atMs >= atMs);
  const lostWithBots = lost.filter(wentWithBot).length;
  return lostWithBots > 0 ? { lostWithBots } : {};
}
