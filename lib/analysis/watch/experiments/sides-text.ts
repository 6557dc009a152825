/** Words for which sides of a partition could write, and why the others could not. */

import { formatDuration, sideNameAsSubject, sideNameMidSentence } from "../../../protocol/format";
import type { SiteId } from "../../../protocol/ids";
import type { ExperimentRecord } from "../../../protocol/lab/experiment";
import { notMeasured, type SideService } from "../../../protocol/lab/result/parts";

type Outcome = Pick<ExperimentRecord, "result" | "unit" | "page">;
type Side = SideService & { readonly name: string };
type NameOf = (site: SiteId) => string;

export const countRequests = ({ saved, savedLate, failed }: Omit<SideService, "blockedMs">) =>
  saved + savedLate + failed;

export function listMeasuredSides({ result }: Outcome): readonly Side[] {
  return (result.partition?.sides ?? []).flatMap(({ name, service }) =>
    service === notMeasured ? [] : { name, ...service },
  );
}

const listBlocked = (sides: readonly Side[]) =>
  sides.filter(({ blockedMs }) => blockedMs > 0).sort((a, b) => b.blockedMs - a.blockedMs);

/** A routed client without a home city is on no side. */
function areAllPlaced(experiment: Outcome): boolean {
  const { saved, failed } = experiment.result.writes;
  const placed = listMeasuredSides(experiment).reduce((sum, side) => sum + countRequests(side), 0);
  return saved !== notMeasured && failed !== notMeasured && placed === saved + failed;
}

/** A headline, or null if the sides did not differ in any way that was observed. */
export function describeSides(experiment: Outcome): string | null {
  const sides = listMeasuredSides(experiment);
  const [worst] = listBlocked(sides);
  const [writer, ...otherWriters] = sides.filter(({ saved }) => saved > 0);
  const isEverybody = writer === undefined && sides.every(({ blockedMs }) => blockedMs > 0);
  if (worst && !(isEverybody && experiment.result.outage))
    return `${sideNameAsSubject(worst.name)} could not write for ${formatDuration(worst.blockedMs)}.`;
  if (experiment.result.outage || writer === undefined) return null;
  if (otherWriters.length > 0)
    return `${sides.length === 2 ? "Both" : otherWriters.length + 1} sides could write.`;
  const isAlone =
    areAllPlaced(experiment) && sides.every((side) => side === writer || countRequests(side) === 0);
  return isAlone
    ? `Only ${sideNameMidSentence(writer.name)} ${experiment.unit === "vote" ? "voted" : "wrote"}.`
    : null;
}

export function explainSides(experiment: Outcome, nameOf: NameOf): readonly (string | false)[] {
  const { failover } = experiment.result;
  const sides = listMeasuredSides(experiment);
  const blocked = listBlocked(sides).slice(0, 2);
  const takeover = failover && `${nameOf(failover.to)} took over from ${nameOf(failover.from)}`;
  const isAwaitingPromotion = ({ role, saved, failed }: Side) =>
    role === "promoted" && (saved > 0 || failed === 0);
  const writers = sides.filter(({ saved }) => saved > 0);
  return [
    ...blocked.map((side) =>
      takeover && isAwaitingPromotion(side)
        ? `${sideNameAsSubject(side.name)} had to wait ${formatDuration(side.blockedMs)}, until ${takeover}.`
        : explainBlock(side),
    ),
    takeover !== undefined && !blocked.some(isAwaitingPromotion) && `${takeover}.`,
    writers.length === 1 &&
      writers[0]?.role === null &&
      areAllPlaced(experiment) &&
      experiment.page === undefined &&
      "Only one side saved anything, so nothing conflicted.",
  ];
}

function explainBlock({ name, role, hasMajority }: Side): string {
  const primary = hasMajority === null ? "primary" : "leader";
  if (hasMajority === false)
    return `${sideNameAsSubject(name)} had no majority, so it could not commit a write.`;
  if (role === null) return `${sideNameAsSubject(name)} could not reach enough sites to save a write.`;
  if (role === "replicas")
    return `Only the ${primary} accepts writes, and ${sideNameMidSentence(name)} could not reach it.`;
  return `${sideNameAsSubject(name)} had ${role === "primary" ? "the" : "a"} ${primary}, which could not save writes without the other side.`;
}
