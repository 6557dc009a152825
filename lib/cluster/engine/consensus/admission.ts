/**
 * A joining site is a learner. Its last disk may have voted in any term, so the leader first commits a new entry
 * without it. That proves that the leader is current, and that no candidate can still win with the forgotten vote.
 */

import type { SiteId } from "../../../protocol/ids";
import type { SiteMessageOf } from "../../../protocol/site/message";
import { finishJoining } from "../joining";
import { persistBallot } from "./elections";
import { appendNoOp } from "./leader";
import type { Consensus, Progress } from "./state";

/** At the leader. Only the joining disk can have the new entry, so a late reply from the last one ends no join. */
export function trackJoin(state: Consensus, progress: Progress, reply: SiteMessageOf<"entries-reply">): void {
  const { joining, agrees, position } = reply;
  const { disk = -1, lsn = 0 } = progress.join ?? {};
  if (joining === undefined && agrees && position.lsn >= lsn) progress.join = null;
  else if (joining !== undefined && joining > disk) progress.join = { disk: joining, lsn: appendNoOp(state) };
}

/** What the leader tells a joining site once the other voters have confirmed it. */
export function admissionOf({ committed }: Consensus, { join }: Progress): Progress["join"] {
  return join !== null && join.lsn <= committed ? join : null;
}

/** At the joining site. It takes the leader as its vote, so that it elects no second one in this term. */
export function onAdmission(
  state: Consensus,
  from: SiteId,
  { disk, lsn }: NonNullable<Progress["join"]>,
): void {
  const { site, stage, log, ballot } = state;
  if (site.joining === null || disk !== site.disk || stage.kind !== "replica") return;
  if (Math.min(stage.matchedLsn, log.flushed.lsn) < lsn) return;
  persistBallot(state, { epoch: ballot.epoch, votedFor: from });
  finishJoining(site);
}
