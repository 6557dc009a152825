import { createHash, randomBytes, randomInt, timingSafeEqual } from "node:crypto";
import { codeAlphabet, type LabCode, type SeatId } from "../lib/protocol/ids";

/** A fresh secret of 192 random bits, safe in URLs and headers. Only its hash is ever stored. */
export function newSecret(): string {
  return randomBytes(24).toString("base64url");
}

/** Secrets are long and random, so an unsalted hash is enough. */
export function hashSecret(secret: string): string {
  return createHash("sha256").update(secret).digest("hex");
}

/** Compares a secret with a stored hash in constant time. */
export function matchesHash(secret: string, hash: string): boolean {
  return timingSafeEqual(Buffer.from(hashSecret(secret)), Buffer.from(hash));
}

/** A lab code: six characters from an alphabet without look-alikes. */
export function newCode(): LabCode {
  const letters = Array.from({ length: 6 }, () => codeAlphabet.charAt(randomInt(codeAlphabet.length)));
  return letters.join("") as LabCode;
}

/** A seat's public id. */
export function newSeatId(): SeatId {
  return randomBytes(8).toString("hex") as SeatId;
}
