import type { AirCounts } from "./meter";

/** Upper limits, in messages a second and Mbit/s. */
export type Budget = Partial<AirCounts[string]>;

export const classBudgets = {
  steady: { messages: 2_500, bytes: 3, primaryBytes: 0.9 },
  heal: { messages: 4_000, bytes: 9 },
} satisfies Record<string, Budget>;

const hallSteady: Budget = { messages: 2_500, bytes: 3 };

/** The acts that need more in a hall, with a little room over what they measured. The README gives each cause. */
const exceptions: readonly (Budget & { readonly acts: readonly string[] })[] = [
  { messages: 4_400, bytes: 9.2, acts: ["one-cart-two-halves", "your-merge-runs"] },
];

export function hallBudgetsOf(act: string): Record<keyof typeof classBudgets, Budget> {
  return {
    steady: exceptions.find(({ acts }) => acts.includes(act)) ?? hallSteady,
    heal: { messages: 6_000, bytes: 17 },
  };
}
