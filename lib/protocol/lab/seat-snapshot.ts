import * as z from "zod/mini";
import { lessonSnapshotSchema, sideSnapshotSchema } from "./lesson";
import {
  type LabSnapshot,
  labSnapshotSchema,
  outageSchema,
  type PodSnapshot,
  podMetricsSchema,
  podSiteSnapshotSchema,
  podSnapshotSchema,
} from "./snapshot";

const sideSchema = z.omit(sideSnapshotSchema, { saved: true });
export type SeatSide = z.infer<typeof sideSchema>;

const podSchema = z.extend(
  z.pick(podSnapshotSchema, { id: true, preset: true, view: true, waitingFor: true }),
  {
    sites: z.array(z.omit(podSiteSnapshotSchema, { position: true, lagOps: true })),
    outage: z.nullable(z.pick(outageSchema, { firstOkMs: true })),
    figures: z.pick(podMetricsSchema, { lostWrites: true }),
    sides: z.array(sideSchema),
  },
);
export type SeatPod = z.infer<typeof podSchema>;

const actSchema = z.pick(lessonSnapshotSchema.shape.act.def.innerType, {
  id: true,
  step: true,
  showsTakeaway: true,
  task: true,
  question: true,
  isForming: true,
  byHand: true,
  offlineForMs: true,
});

/**
 * The subset of the lab snapshot that seats receive. It omits fields that change with time or on every write, since
 * each change costs a message and a render on every phone.
 */
export const seatSnapshotSchema = z.extend(z.omit(labSnapshotSchema, { teacher: true }), {
  lesson: z.nullable(z.extend(lessonSnapshotSchema, { act: z.nullable(actSchema) })),
  pods: z.array(podSchema),
});
export type SeatSnapshot = z.infer<typeof seatSnapshotSchema>;

/** Equivalent to parsing with the schema, but faster: the server runs it twice a second for each class. */
export function seatSnapshotOf({ teacher, lesson, pods, ...lab }: LabSnapshot): SeatSnapshot {
  return {
    ...lab,
    lesson: lesson && { ...lesson, act: lesson.act && actOf(lesson.act) },
    pods: pods.map(podOf),
  };
}

function actOf(act: z.infer<typeof actSchema>) {
  const { id, step, showsTakeaway, task, question, isForming, byHand, offlineForMs } = act;
  return {
    id,
    step,
    task,
    question,
    isForming,
    ...(showsTakeaway && { showsTakeaway }),
    ...(byHand && { byHand }),
    ...(offlineForMs !== undefined && { offlineForMs }),
  };
}

function podOf({ id, preset, view, waitingFor, sites, outage, figures, sides }: PodSnapshot): SeatPod {
  return {
    id,
    preset,
    view,
    waitingFor,
    sites: sites.map(({ position, lagOps, ...site }) => site),
    outage: outage && { firstOkMs: outage.firstOkMs },
    figures: { lostWrites: figures.lostWrites },
    sides: sides.map(({ saved, ...side }) => side),
  };
}
