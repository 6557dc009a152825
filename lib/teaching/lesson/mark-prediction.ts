/** Reads the answer to a prediction from its experiment's figures. The indexes are those of `predictionQuestions`. */

import { err, ok, type Result } from "../../kernel/result";
import type { ExperimentFigures } from "../../protocol/lab/experiment";
import type { PredictionTopic } from "../../protocol/lab/prediction";
import { notMeasured, type PartitionPart } from "../../protocol/lab/result/parts";
import { isProvisional } from "../../protocol/lab/result/result";
import { predictionQuestions } from "./prediction-questions";

type Figures = Pick<ExperimentFigures, "kind" | "fromMs" | "hadSavedWrites" | "result">;
/** The index of the right answer, or why the run has none. */
type Mark = Result<number, string>;

const [someLost, noneLost] = [0, 1];
const [everybody, someSides, afterFailover, nobody] = [0, 1, 2, 3];

const provisional = "An absent site may still change the result.";
const nobodyVoted = "Nobody voted.";

/** Marks nobody unless the result itself shows the answer. */
export function markPrediction(topic: PredictionTopic, figures: Figures) {
  const mark = isProvisional(figures.result)
    ? err(provisional)
    : { loss: markLoss, writers: markWriters }[topic](figures);
  return mark.ok
    ? { truth: mark.value, verdict: `The answer is “${predictionQuestions[topic].answers[mark.value]}”.` }
    : { truth: null, verdict: `No answer is marked. ${mark.error}` };
}

function markLoss({ result: { writes, failover }, hadSavedWrites }: Figures): Mark {
  if (writes.lost > writes.lostWithBots) return ok(someLost);
  if (writes.lost > 0) return err("A restart of the lab server lost votes too.");
  if (writes.mayHaveSaved.length > 0) return err(provisional);
  // A failover puts the earlier votes at risk. Any other fault tests only those that are saved during it.
  const wasTested = isPositive(writes.saved) || (failover !== undefined && hadSavedWrites === true);
  return wasTested ? ok(noneLost) : err("No vote was saved, so none could be lost.");
}

function markWriters({ kind, fromMs, result }: Figures): Mark {
  const { partition, failover, joint, outage, writes, untilMs } = result;
  if (partition && kind !== "failover") return markSides(partition);
  if (joint?.stayedDown) return ok(nobody);
  if (joint && failover) return ok(afterFailover);
  if (failover)
    return outage || failover.tookMs !== notMeasured ? ok(afterFailover) : err("The primary had not failed.");
  if (outage?.downMs === notMeasured) return err("The outage was not timed.");
  if (outage) return 2 * outage.downMs > untilMs - fromMs ? ok(nobody) : err("Writes stopped only briefly.");
  if (isPositive(writes.failed)) return err("Some votes failed, but the run does not show whose.");
  return isPositive(writes.saved) ? ok(everybody) : err(nobodyVoted);
}

/** Goes by the end of the partition, when any failover is over. A side that never tried shows nothing. */
function markSides({ sides }: PartitionPart): Mark {
  const writing = sides.filter(({ canSave }) => canSave);
  const blocked = sides.filter(
    ({ canSave, service }) =>
      !canSave && service !== notMeasured && service.blockedMs > 0 && service.failed + service.savedLate > 0,
  );
  if (blocked.length === sides.length) return ok(nobody);
  const promoted = sides.find(({ service }) => service !== notMeasured && service.role === "promoted");
  if (promoted) return blocked.includes(promoted) ? err("The new primary saved no vote.") : ok(afterFailover);
  if (writing.length === sides.length) return ok(everybody);
  if (writing.length > 0 && blocked.length > 0) return ok(someSides);
  return err(writing.length + blocked.length > 0 ? "Not every side voted." : nobodyVoted);
}

const isPositive = (count: number | typeof notMeasured) => count !== notMeasured && count > 0;
