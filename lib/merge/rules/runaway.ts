/** Why the sandbox stopped a merge function. Unlike other faults, each costs the call's whole allowance. */
export const runawayMessages = {
  fuel: "it does too much work, perhaps in an infinite loop",
  memory: "it needs too much memory",
} as const;

export const isRunaway = (why: string | undefined) =>
  why === runawayMessages.fuel || why === runawayMessages.memory;
