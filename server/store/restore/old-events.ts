/** Formats 2 to 8 stored the inputs of their conductor. This has the fields that tell what became of the lesson. */

import { z } from "zod";
import { podIdSchema, seatIdSchema, siteIdSchema } from "../../../lib/protocol/ids";
import { mergeAttemptSchema } from "../../../lib/protocol/lab/lesson";
import { slideSchema } from "../../../lib/protocol/lab/poll";
import { textId } from "../../../lib/protocol/lab/redaction";
import type { LabEvent } from "../../lab/events";

const cityCounts = z.record(z.string(), z.number());

const citySchema = z.object({
  site: siteIdSchema,
  lat: z.number(),
  lon: z.number(),
  isBot: z.boolean(),
  students: z.int().default(1),
  runner: z.int().default(1),
  isAsleep: z.literal(true).exactOptional(),
});

/** The events that could end an act or start one. */
const moveSchema = z.object({
  type: z.enum(["next", "back", "skip", "act", "closeChoice", "regroup", "choose"]),
  atMs: z.number(),
  here: z.array(citySchema),
  id: z.string().optional(),
  step: z.string().optional(),
  option: z.int().optional(),
  maxSites: z.int().optional(),
  isSwitched: z.boolean().optional(),
  code: z.string().optional(),
});
export type Move = z.infer<typeof moveSchema>;

const lessonEventSchema = z.discriminatedUnion("type", [
  moveSchema,
  z.object({ type: z.enum(["tick", "stop", "go"]), atMs: z.number() }),
  z.object({ type: z.enum(["discuss", "congested", "refused", "assist", "decide"]) }),
  z.object({ type: z.literal("includeOptional"), include: z.boolean() }),
  z.object({ type: z.literal("slide"), show: z.nullable(slideSchema), page: z.int().default(0) }),
  z.object({ type: z.literal("review"), round: z.int() }),
  z.object({ type: z.literal("takeaway"), show: z.boolean() }),
  z.object({ type: z.enum(["answer", "pick"]), seat: seatIdSchema, index: z.int() }),
  z.object({ type: z.literal("left"), seat: seatIdSchema }),
  z.object({ type: z.literal("removed"), seats: z.array(seatIdSchema) }),
  z.object({ type: z.literal("tried"), seat: seatIdSchema, act: z.string(), tried: mergeAttemptSchema }),
  z.object({ type: z.literal("approveText"), ids: z.array(z.string()) }),
  z.object({
    type: z.literal("measured"),
    round: z.int(),
    result: z.unknown(),
    tallies: z.object({ savedBy: cityCounts, savedByStudents: cityCounts }).optional(),
  }),
]);

export const oldEventSchema = z.discriminatedUnion("type", [
  z.object({ type: z.literal("lesson"), event: lessonEventSchema }).transform(({ event }) => event),
  z.object({ type: z.literal("pod-opened"), pod: podIdSchema }),
  /** Up to format 3, a run's tallies were stored as its pod closed. */
  z.object({
    type: z.literal("pod-closed"),
    pod: podIdSchema,
    savedBy: cityCounts.optional(),
    savedByStudents: cityCounts.optional(),
  }),
  /** In format 2, a bot stood in for an absent student. */
  z.object({ type: z.literal("incarnated"), seatId: seatIdSchema, byStandIn: z.boolean().default(false) }),
]);
export type OldEvent = z.infer<typeof oldEventSchema>;

export const isMove = (event: OldEvent): event is Move => "here" in event;

export function textShownBy(event: OldEvent): readonly LabEvent[] {
  if (event.type === "approveText") return [{ type: "text-shown", ids: event.ids }];
  return isMove(event) && event.code !== undefined ? [{ type: "text-shown", ids: [textId(event.code)] }] : [];
}
