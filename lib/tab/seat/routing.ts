import type { SiteId } from "../../protocol/ids";
import { votesKey } from "../../protocol/lab/holding";
import { turnsVotesAway } from "../../protocol/lab/votes";
import { votesThroughOneSite } from "../../protocol/lab/voting";
import type { Operation } from "../../protocol/operation";
import type { SeatFeed } from "./feed";

/** True if a site's own operation goes through the lab server, rather than to that site. */
export function isRouted(city: SiteId, feed: SeatFeed, { f, key }: Operation): boolean {
  const { task, voting } = feed.snapshot()?.lesson?.act ?? {};
  const view = feed.snapshot()?.pods[0]?.view;
  const isConnected = feed.status().server === "connected";
  if (task === undefined)
    return key === votesKey && f === "increment" && isConnected && !!view && turnsVotesAway(view, city);
  if (key !== task.key && !key.startsWith(`${task.key}-`)) return false;
  if (voting === undefined) return task.by === "route";
  if (!votesThroughOneSite(voting, view?.cluster.merge)) return false;
  const isUnderWay = voting.is !== "waiting" && voting.is !== "closed";
  const sharesSide = isConnected && !voting.offline.includes(city);
  return f === "increment" && isUnderWay && sharesSide;
}
