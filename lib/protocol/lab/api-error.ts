/** API error codes. HTTP responses have the shape `{error: {code, message}}`. */
export const apiErrorCodes = [
  "LAB_NOT_FOUND",
  "LAB_FULL",
  "LAB_LOCKED",
  "LESSON_OVER",
  "SEAT_EXPIRED",
  "SEAT_TAKEN",
  "UNAUTHORIZED",
  "FORBIDDEN",
  "BAD_REQUEST",
  "TOO_MANY_REQUESTS",
  "TOO_LARGE",
  "NOT_FOUND",
  "UNAVAILABLE",
] as const;
export type ApiErrorCode = (typeof apiErrorCodes)[number];
export type ApiError = {
  readonly code: ApiErrorCode;
  readonly message: string;
  /** With `LAB_NOT_FOUND`: the lab existed and has ended. If unset, it may just be unknown to this server. */
  readonly ended?: boolean;
  /** With `TOO_MANY_REQUESTS`: the seconds until the limit resets. */
  readonly retryAfter?: number;
};
