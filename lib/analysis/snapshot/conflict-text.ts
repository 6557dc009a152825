import { listOf } from "../../protocol/format";
import { votesKeys } from "../../protocol/lab/votes";
import type { ConflictError, WriteConflict } from "../history/writes/conflicts";

type Pair = Extract<WriteConflict, { readonly shown: unknown }>;

const rejectionReasons: Readonly<Record<ConflictError, string>> = {
  CERTIFICATION_FAILED: "a conflicting write committed first",
  REVISION_CONFLICT: "it was based on an outdated revision",
  RIGHTS_EXHAUSTED: "it exceeded its site's share of the counter",
  TOO_MANY_SIBLINGS: "the key has too many unresolved siblings",
};

/** `text` names the key and the operations, and `plain`, for the projector, does not. Only the seats show values. */
export function describeConflict(conflict: WriteConflict, cityOf: (site: string) => string) {
  const thing = votesKeys.test(conflict.key) ? "vote" : "write";
  const both = (text: string, plain = text) => ({ text: `"${conflict.key}": ${text}.`, plain: `${plain}.` });
  if (conflict.outcome === "settled")
    return both(`${cityOf(conflict.site)} resolved ${conflict.count} siblings into one value`);
  if (conflict.outcome === "refused") {
    const { site, f } = conflict;
    const why = rejectionReasons[conflict.error];
    return both(
      `${cityOf(site)}'s ${f} was rejected because ${why}`,
      `${cityOf(site)}'s ${thing} was rejected: ${why}`,
    );
  }
  if ("sites" in conflict) {
    const { count, sites } = conflict;
    const from = `from ${sites.length === 0 ? "several sessions" : listOf(sites.map(cityOf))}`;
    return conflict.outcome === "beside"
      ? both(`${count} siblings ${from} are unresolved`, `${count} versions ${from} are kept as siblings`)
      : both(
          `the application's rules merge ${count} writes ${from}`,
          `The application chooses between ${count} ${thing}s ${from}`,
        );
  }
  const { shown, other } = conflict;
  const [winner, loser] = [`${cityOf(shown.site)}'s`, `${cityOf(other.site)}'s`];
  const [first, second] = [`${winner} ${shown.f}`, other.f === shown.f ? loser : `${loser} ${other.f}`];
  if (conflict.outcome === "merged")
    return both(`${first} and ${second} both count`, `${winner} ${thing} and ${loser} both count`);
  if (conflict.outcome === "hidden")
    return both(
      `${first} is shown, ${second} is kept as a hidden conflict`,
      `${winner} ${thing} is shown, ${loser} is hidden`,
    );
  const why = isByClock(conflict) ? "their clocks disagree" : "they were concurrent";
  return both(
    `${first} silently overwrote ${second}`,
    other.atMs - shown.atMs > muchOlderMs
      ? `${winner} older ${thing} replaced ${loser} newer one`
      : `${winner} ${thing} replaced ${loser}: ${why}`,
  );
}

/** Beyond this gap, the order of two writes is obvious to the class and to correct clocks. */
const muchOlderMs = 500;

/** True if the older write won, and only because the two clocks were far apart. */
function isByClock({ shown, other }: Pair): boolean {
  const laterMs = other.atMs - shown.atMs;
  const apartMs = shown.wallMs - shown.atMs - (other.wallMs - other.atMs);
  return laterMs > 0 && apartMs > Math.max(laterMs, muchOlderMs);
}
