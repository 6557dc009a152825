/** Null if `whole` is zero. */
export const shareOf = (part: number, whole: number) => (whole === 0 ? null : part / whole);
