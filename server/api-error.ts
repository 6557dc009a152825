import { formatCount } from "../lib/protocol/format";
import type { ApiError, ApiErrorCode } from "../lib/protocol/lab/api-error";
import { limits } from "../lib/protocol/limits";

/** Default size limit of a request body. */
export const bodyBytesMax = 64 * 1024;

/** HTTP status by error code. */
export const statusOf: Readonly<Record<ApiErrorCode, number>> = {
  LAB_NOT_FOUND: 404,
  LAB_FULL: 409,
  LAB_LOCKED: 403,
  LESSON_OVER: 403,
  SEAT_EXPIRED: 410,
  SEAT_TAKEN: 409,
  UNAUTHORIZED: 401,
  FORBIDDEN: 403,
  BAD_REQUEST: 400,
  TOO_MANY_REQUESTS: 429,
  TOO_LARGE: 413,
  NOT_FOUND: 404,
  UNAVAILABLE: 503,
};

/** Builds a user-facing error. `detail` replaces the default message. */
export function apiError(code: ApiErrorCode, detail?: string): ApiError {
  return { code, message: detail ?? defaultMessages[code] };
}

/** A rate limit's refusal. It names the network, because a whole hall may share the address. */
export function tooMany(what: string, waitMs: number): ApiError {
  const retryAfter = Math.ceil(waitMs / 1000);
  const wait =
    retryAfter < 60 ? formatCount(retryAfter, "second") : formatCount(Math.ceil(retryAfter / 60), "minute");
  const message = `Too many ${what} from this network. Try again in ${wait}.`;
  return { ...apiError("TOO_MANY_REQUESTS", message), retryAfter };
}

const defaultMessages: Readonly<Record<ApiErrorCode, string>> = {
  LAB_NOT_FOUND: "No lab has this code. It may have ended; check the code on the projector.",
  LAB_FULL: "Every data centre in this lab is taken. Ask your teacher to free one.",
  LAB_LOCKED: "The teacher has locked this lab: nobody new can join at the moment.",
  LESSON_OVER: "The lesson has finished: nobody new can join until the teacher goes back to an act.",
  SEAT_EXPIRED: "Your place in this lab has expired. Join again to take a new one.",
  SEAT_TAKEN: "Your site is now open in another tab.",
  UNAUTHORIZED: "The lab's key is missing.",
  FORBIDDEN: "That is not this lab's key.",
  BAD_REQUEST: "The request is malformed.",
  TOO_MANY_REQUESTS: "Too many attempts.",
  TOO_LARGE: `The request is too large: a body can be at most ${bodyBytesMax / 1024} KB, plus ${limits.lessonBytes / 1024} KB for a new lab’s lesson.`,
  NOT_FOUND: "Not found.",
  UNAVAILABLE: "The server cannot do that at the moment. Try again soon.",
};
