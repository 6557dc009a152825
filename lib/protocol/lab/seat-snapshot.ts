import * as z from "zod/mini";
import type { CitySnapshot } from "./city";
import { lessonSnapshotSchema, sideSnapshotSchema } from "./lesson";
import { liveReadingSchema } from "./live";
import {
  type LabSnapshot,
  labSnapshotSchema,
  outageSchema,
  type PodSnapshot,
  podMetricsSchema,
  podSiteSnapshotSchema,
  podSnapshotSchema,
} from "./snapshot";

// Each mask is shared by the schema and by `seatSnapshotOf`.
const picked = {
  pod: {
    id: true,
    preset: true,
    view: true,
    waitingFor: true,
    situation: true,
    result: true,
    question: true,
    marked: true,
    byHand: true,
    comparison: true,
    dataChange: true,
  },
  outage: { firstOkMs: true },
  live: { values: true },
  act: {
    id: true,
    step: true,
    round: true,
    isReview: true,
    showsTakeaway: true,
    task: true,
    question: true,
    premises: true,
    poll: true,
    option: true,
    terms: true,
    check: true,
    isForming: true,
    blockedBy: true,
    turnMs: true,
    byHand: true,
    byHandUntilMs: true,
    heldOffline: true,
    offlineForMs: true,
    voting: true,
  },
} as const;
const omitted = {
  lab: {
    students: true,
    storeProblem: true,
    pagePreviews: true,
    projectedPage: true,
    projector: true,
    whatIf: true,
    predicted: true,
  },
  site: {
    position: true,
    via: true,
    lagOps: true,
    holding: true,
    saved: true,
    lastSeenMs: true,
    load: true,
    isSlow: true,
    side: true,
    isDeclaredDead: true,
  },
  side: { saved: true },
  stop: { turnout: true },
} as const;

const sideSchema = z.omit(sideSnapshotSchema, omitted.side);
export type SeatSide = z.infer<typeof sideSchema>;

const podSchema = z.extend(z.pick(podSnapshotSchema, picked.pod), {
  sites: z.array(z.omit(podSiteSnapshotSchema, omitted.site)),
  outage: z.nullable(z.pick(outageSchema, picked.outage)),
  /** Stops at 1: a seat shows only whether any write was lost. */
  figures: z.pick(podMetricsSchema, { lostWrites: true }),
  sides: z.array(sideSchema),
  live: z.optional(z.pick(liveReadingSchema, picked.live)),
});
export type SeatPod = z.infer<typeof podSchema>;

const actSchema = z.pick(lessonSnapshotSchema.shape.act.def.innerType, picked.act);

/**
 * The subset of the lab snapshot that seats receive. It omits fields that change with time or on every write, since
 * each change costs a message and a render on every phone.
 */
export const seatSnapshotSchema = z.extend(z.omit(labSnapshotSchema, omitted.lab), {
  lesson: z.nullable(z.extend(lessonSnapshotSchema, { act: z.nullable(actSchema) })),
  pods: z.array(podSchema),
});
export type SeatSnapshot = z.infer<typeof seatSnapshotSchema>;

/** Avoids parsing with the schema, because the server runs it twice a second for each class. */
export function seatSnapshotOf(lab: LabSnapshot, isPhone = false): SeatSnapshot {
  const {
    lesson,
    pods,
    teacher: _,
    experiments: _experiments,
    experimentList: _list,
    reportToken: _token,
    ...shared
  } = lab;
  return {
    ...omit(shared, omitted.lab),
    cities: shared.cities.map((city) => trimCity(city, isPhone)),
    lesson: lesson && {
      ...lesson,
      act: lesson.act && pick(lesson.act, picked.act),
      ...(lesson.stop && { stop: omit(lesson.stop, omitted.stop) }),
    },
    pods: pods.map(trimPod),
  };
}

/**
 * Routes can change with every write. A phone has no map, and a laptop's draws those of client cities only. An unknown
 * route is empty rather than absent, because a delta that adds a field repeats the whole city.
 */
function trimCity({ savedBy = "", sentTo = "", ...city }: CitySnapshot, isPhone: boolean): CitySnapshot {
  return city.part === "customer" && !isPhone ? { ...city, savedBy, sentTo } : city;
}

function trimPod(pod: PodSnapshot): SeatPod {
  return {
    ...pick(pod, picked.pod),
    sites: pod.sites.map((site) => omit(site, omitted.site)),
    outage: pod.outage && pick(pod.outage, picked.outage),
    figures: { lostWrites: Math.min(pod.figures.lostWrites, 1) },
    sides: pod.sides.map((side) => omit(side, omitted.side)),
    ...(pod.live && { live: pick(pod.live, picked.live) }),
  };
}

function pick<T extends object, Key extends keyof T>(value: T, mask: Record<Key, true>): Pick<T, Key> {
  return filterFields(value, (field) => field in mask) as Pick<T, Key>;
}

function omit<T extends object, Key extends keyof T>(value: T, mask: Record<Key, true>): Omit<T, Key> {
  return filterFields(value, (field) => !(field in mask)) as Omit<T, Key>;
}

function filterFields<T extends object>(value: T, isIncluded: (field: string) => boolean): Partial<T> {
  const result: Partial<T> = {};
  for (const field in value) if (isIncluded(field)) result[field] = value[field];
  return result;
}
