/** Who may create labs. */

import type { IncomingMessage } from "node:http";
import { err, ok, type Result } from "../../lib/kernel/result";
import type { ApiError } from "../../lib/protocol/lab/api-error";
import type { KeylessAccess } from "../../lib/protocol/page-headers";
import type { Config } from "../config";
import type { RateLimits } from "../rate-limits";
import { hashSecret, matchesHash } from "../secrets";
import { sendError, sendJson } from "./respond";
import type { Exchange, Route } from "./router";
import { bearerTokenOf, checkServerKey } from "./server-key";
import { isFromThisComputer } from "./this-computer";

export type AccessOptions = {
  readonly config: Config;
  /** `CREATE_KEY`, or else the key in the store. */
  readonly createKey: string;
  readonly rateLimits: RateLimits;
};

/** `CREATE_KEY` makes no exception for this computer, so it also protects a server whose proxy cannot be recognised. */
export function keylessAccess(config: Config, request: IncomingMessage): KeylessAccess {
  const hasOwnKey = config.createKey !== null;
  if (!hasOwnKey && (config.openCreate || isFromThisComputer(config, request))) return "any-lab";
  return (config.openTry ?? !hasOwnKey) ? "try-only" : "no-lab";
}

/** Whether the request may create any lab. A wrong key is ignored where none is needed. */
export async function checkCreator(
  { config, createKey, rateLimits }: AccessOptions,
  exchange: Exchange,
  given = bearerTokenOf(exchange),
): Promise<Result<{ readonly hasKey: boolean }, ApiError>> {
  if (keylessAccess(config, exchange.request) === "any-lab")
    return ok({ hasKey: given !== null && matchesHash(given, hashSecret(createKey)) });
  const refusal = await checkServerKey(createKey, exchange, rateLimits, given);
  return refusal === null ? ok({ hasKey: true }) : err(refusal);
}

/** Lets a page check the key in a link before it replaces the one that the browser has stored. */
export function createKeyRoute({ createKey, rateLimits }: AccessOptions): Route {
  return {
    method: "GET",
    path: "/api/create-key",
    async handle(exchange) {
      const refusal = await checkServerKey(createKey, exchange, rateLimits);
      if (refusal === null) sendJson(exchange.response, 200, { status: "ok" });
      else sendError(exchange.response, refusal);
    },
  };
}
