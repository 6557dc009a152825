import type { LessonInput } from "../schema";

/** What a lesson says or takes for granted of real systems, and where a reader can check it. */
type LessonFact = { readonly says: string; readonly source: string };

/** The sections of the catalogue, in order. */
export const lessonGroups = [
  "Start here",
  "One primary",
  "Many primaries",
  "Quorums and consensus",
  "In production",
] as const;

/** A lesson that ships with the lab; `id` is its name in addresses and on command lines. */
export type BundledLesson = {
  readonly id: string;
  readonly group: (typeof lessonGroups)[number];
  /** What a teacher who chooses sees first: a title of a few words, and what there is to see. */
  readonly card: { readonly title: string; readonly line: string };
  readonly lesson: LessonInput & { readonly topics: string[]; readonly objectives: string[] };
  readonly facts?: readonly LessonFact[];
};

/**
 * Nothing breaks before the class has begun: who has never saved anything does not notice when it cannot.
 * Where nobody begins, the lesson goes on all the same.
 */
export const onceBegun = { afterMs: 6000, when: { saved: 10, fromCities: 3, byMs: 15_000 } } as const;

export type ActInput = LessonInput["acts"][number];
export type Question = NonNullable<ActInput["predict"]>;
