import { z } from "zod";
import { unreachable } from "../../lib/kernel/assert";
import { podIdSchema, seatIdSchema, siteIdSchema } from "../../lib/protocol/ids";
import { predictionTopicSchema } from "../../lib/protocol/lab/prediction";

const poll = z.string();

const askedSchema = z.object({
  type: z.literal("prediction-asked"),
  poll,
  pod: podIdSchema,
  topic: predictionTopicSchema,
  /** On the pod's clock, like `closedMs`. */
  askedMs: z.number(),
  primary: z.nullable(siteIdSchema),
});

export const predictionEventSchema = z.discriminatedUnion("type", [
  askedSchema,
  z.object({ type: z.literal("prediction-answered"), poll, seatId: seatIdSchema, index: z.int().min(0) }),
  /** The teacher has injected a fault. */
  z.object({ type: z.literal("prediction-closed"), poll, closedMs: z.number() }),
  /** The system changed while the question was open, so no result can mark it. */
  z.object({ type: z.literal("prediction-abandoned"), poll, abandonedMs: z.number() }),
  z.object({ type: z.literal("prediction-withdrawn"), poll }),
]);

/** The durable record of a question to one pod's students. Its mark is derived, since a late trace can change it. */
export type Prediction = Omit<z.infer<typeof askedSchema>, "type"> & {
  readonly closedMs: number | null;
  readonly abandonedMs?: number;
  /** By seat. */
  readonly answers: Readonly<Record<string, number>>;
};

const maxPredictions = 100;

export function reducePredictions(
  all: readonly Prediction[],
  event: z.infer<typeof predictionEventSchema>,
): readonly Prediction[] {
  const change = (changed: (own: Prediction) => Partial<Prediction>) =>
    all.map((each) => (each.poll === event.poll ? { ...each, ...changed(each) } : each));
  switch (event.type) {
    case "prediction-asked": {
      const { type: _, ...asked } = event;
      return [...all, { ...asked, closedMs: null, answers: {} }].slice(-maxPredictions);
    }
    case "prediction-answered":
      return change(({ answers }) => ({ answers: { ...answers, [event.seatId]: event.index } }));
    case "prediction-closed":
      return change(() => ({ closedMs: event.closedMs }));
    case "prediction-abandoned":
      return change(() => ({ abandonedMs: event.abandonedMs }));
    case "prediction-withdrawn":
      return all.filter((each) => each.poll !== event.poll);
    default:
      return unreachable(event);
  }
}
