/** Words for who failed together, and for what the other sites did about it. */

import { formatDuration } from "../../../protocol/format";
import type { SiteId } from "../../../protocol/ids";
import type { JointPart } from "../../../protocol/lab/result/parts";
import type { FaultResult } from "../../../protocol/lab/result/result";

type NameOf = (site: SiteId) => string;

export function explainJointFault({ joint, failover }: FaultResult, nameOf: NameOf): readonly string[] {
  if (joint === undefined) return [];
  const { failovers, remaining, hasMajority, stayedDown } = joint;
  const sentences = [describeFailed(joint, nameOf)];
  if (failover && failover.to !== failover.from) {
    const chain = failovers > 1 ? `, in ${failovers} failovers` : "";
    sentences.push(`${nameOf(failover.to)} took over from ${nameOf(failover.from)}${chain}.`);
  }
  if (stayedDown && remaining > 0 && hasMajority === false)
    sentences.push("The others had no majority, so they could not commit a write.");
  return sentences;
}

function describeFailed({ how, side, asked, failed, withinMs }: JointPart, nameOf: NameOf): string {
  const verb = how === "crash" ? "stopped" : "went offline";
  const [only] = failed;
  if (only === undefined) return `No site ${verb}.`;
  if (failed.length === 1) return `${asked > 1 ? "Only " : ""}${nameOf(only)} ${verb}.`;
  const count = failed.length < asked ? `${failed.length} of ${asked}` : `${asked}`;
  const when = withinMs < 100 ? "at once" : `within ${formatDuration(withinMs)}`;
  return `${count} sites${side ? ` on the ${side}` : ""} ${verb} ${when}.`;
}
