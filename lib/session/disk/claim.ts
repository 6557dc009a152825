import * as z from "zod/mini";
import { err, ok, type Result } from "../../kernel/result";
import type { Place } from "../../protocol/lab/seat";
import { type ApiError, apiErrorCodes, type ClaimReply, claimReplySchema } from "../../protocol/lab/wire";
import { limits } from "../../protocol/limits";
import type { SeatSecret } from "./vault";

export const apiErrorSchema = z.object({
  code: z.enum(apiErrorCodes),
  message: z.string().check(z.maxLength(1000)),
  ended: z.exactOptional(z.boolean()),
});
export const errorBodySchema = z.object({ error: apiErrorSchema });

/** What a tab asks for: its old seat, or a free site, perhaps a certain one. */
export type Claim = {
  readonly code: string;
  readonly old: SeatSecret | null;
  /** Seats of this browser that may be resumed if no live tab is using them. */
  readonly held: readonly SeatSecret[];
  readonly wish: { readonly site?: string; readonly pod?: string };
};

/** A seat's site of one pod: what the claim says of the city, and its place there. */
export type SiteClaim = Omit<ClaimReply, "place"> & Extract<Place, { readonly part: "site" }>;

/** Claims a seat over HTTP. `UNAVAILABLE` where the server could not be asked; that is worth another try. */
export async function claimSeat({ code, old, held, wish }: Claim): Promise<Result<ClaimReply, ApiError>> {
  const proofOf = ({ seatId, secret }: SeatSecret) => ({ seatId, secret });
  const body = {
    ...wish,
    ...(old && proofOf(old)),
    ...(held.length > 0 && { held: held.slice(-limits.sitesPerPod).map(proofOf) }),
  };
  try {
    const answer = await fetch(`/api/labs/${encodeURIComponent(code)}/seats`, {
      method: "POST",
      headers: { "content-type": "application/json" },
      body: JSON.stringify(body),
    });
    return readAnswer(await answer.json());
  } catch {
    return err({ code: "UNAVAILABLE", message: "The lab server cannot be reached." });
  }
}

/** Errors that pass by themselves: worth another try. */
export function isPassing(error: ApiError): boolean {
  return error.code === "UNAVAILABLE" || error.code === "TOO_MANY_REQUESTS";
}

function readAnswer(body: unknown): Result<ClaimReply, ApiError> {
  const seat = claimReplySchema.safeParse(body);
  if (seat.success) return ok(seat.data);
  const refusal = errorBodySchema.safeParse(body);
  if (refusal.success) return err(refusal.data.error);
  return err({ code: "UNAVAILABLE", message: "The lab server sent an unexpected response." });
}
