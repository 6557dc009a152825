import type { PredictionTopic } from "../../protocol/lab/prediction";

/** What a teacher can ask before an experiment. The answers fit every system and fault, so that they give nothing away. */
export const predictionQuestions: Readonly<Record<PredictionTopic, { ask: string; answers: string[] }>> = {
  loss: { ask: "Will a saved vote be lost?", answers: ["Yes, at least one", "No, none"] },
  writers: {
    ask: "Who can still write?",
    answers: [
      "Every running site, with no failover",
      "Only some sites, with no failover",
      "Whoever reaches a primary after a failover",
      "Nobody, until it is repaired",
    ],
  },
};
