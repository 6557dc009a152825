import * as z from "zod/mini";
import { lessonPictureSchema, sidePictureSchema } from "./lesson";
import {
  type LabPicture,
  labPictureSchema,
  outageSchema,
  type PodPicture,
  podFiguresSchema,
  podPictureSchema,
  sitePictureSchema,
} from "./picture";

const sideSchema = z.omit(sidePictureSchema, { saved: true });
export type SeatSide = z.infer<typeof sideSchema>;

const podSchema = z.extend(
  z.pick(podPictureSchema, { id: true, preset: true, view: true, waitingFor: true }),
  {
    sites: z.array(z.omit(sitePictureSchema, { position: true, lagOps: true })),
    outage: z.nullable(z.pick(outageSchema, { firstOkMs: true })),
    figures: z.pick(podFiguresSchema, { lostWrites: true }),
    sides: z.array(sideSchema),
  },
);
export type SeatPod = z.infer<typeof podSchema>;

const actSchema = z.pick(lessonPictureSchema.shape.act.def.innerType, {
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
export const seatPictureSchema = z.extend(z.omit(labPictureSchema, { teacher: true }), {
  lesson: z.nullable(z.extend(lessonPictureSchema, { act: z.nullable(actSchema) })),
  pods: z.array(podSchema),
});
export type SeatPicture = z.infer<typeof seatPictureSchema>;

/** Equivalent to parsing with the schema, but faster: the server runs it twice a second for each class. */
export function seatPictureOf({ teacher, lesson, pods, ...lab }: LabPicture): SeatPicture {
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

function podOf({ id, preset, view, waitingFor, sites, outage, figures, sides }: PodPicture): SeatPod {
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
