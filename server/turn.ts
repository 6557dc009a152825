import { createHmac } from "node:crypto";

/** A TURN server that shares a secret with this one, as coturn does with `use-auth-secret`. */
export type TurnServer = { readonly urls: readonly string[]; readonly secret: string };

/** Credentials must outlast a lesson, since tabs open connections throughout it. */
const credentialTtlMs = 24 * 3_600_000;

/**
 * ICE server entries with time-limited credentials: the username holds the expiry and the password is its HMAC. The
 * TURN server needs no accounts, and a leaked credential expires within a day.
 */
export function turnServers(turn: TurnServer | null, seat: string, nowMs: number) {
  if (turn === null) return [];
  const username = `${Math.floor((nowMs + credentialTtlMs) / 1000)}:${seat}`;
  const credential = createHmac("sha1", turn.secret).update(username).digest("base64");
  return turn.urls.map((urls) => ({ urls, username, credential }));
}
