/** Which writes a recovery dropped (H25). */

import type { ClusterHistory } from "../cluster/history";
import type { TracedRecovery } from "../cluster/recoveries";
import type { Write } from "./write";

export function wasDroppedIn({ epoch, after }: TracedRecovery, { droppedBy, leftOutAt }: Write): boolean {
  const droppedAt = droppedBy?.epoch ?? leftOutAt;
  return droppedAt !== null && droppedAt >= epoch && droppedAt <= (after?.epoch ?? Infinity);
}

/** The recoveries that results report, each with its share of the lost writes, which are costly to find. */
export function reportedRecoveries(history: ClusterHistory, findLost: () => readonly Write[]) {
  return (
    history
      .recoveries()
      .map((each) => ({ ...each, lost: findLost().filter((write) => wasDroppedIn(each, write)) }))
      // Where nothing has been written, promoting an empty disk is an ordinary failover.
      .filter(
        ({ recovery, lost }) => recovery.kind !== "trusted" || recovery.followsRestart || lost.length > 0,
      )
  );
}
