import type { AirCounts } from "./meter";

/** Upper limits, in messages a second and Mbit/s. */
export type Budget = Partial<AirCounts[string]>;

export const classBudgets = {
  steady: { messages: 2_500, bytes: 3, primaryBytes: 0.9 },
  heal: { messages: 4_000, bytes: 9 },
} satisfies Record<string, Budget>;

export const hallBudgets = {
  steady: { messages: 2_500, bytes: 3 },
  heal: { messages: 5_000, bytes: 10 },
} satisfies Record<string, Budget>;
