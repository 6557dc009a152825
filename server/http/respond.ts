import type { IncomingMessage, ServerResponse } from "node:http";
import { nestsDeeper } from "../../lib/kernel/json";
import { err, ok, type Result } from "../../lib/kernel/result";
import type { ApiError } from "../../lib/protocol/lab/api-error";
import { limits } from "../../lib/protocol/limits";
import { apiError, bodyBytesMax, statusOf } from "../api-error";

/** Sends an uncacheable JSON response. */
export function sendJson(response: ServerResponse, status: number, body: unknown): void {
  sendRawJson(response, status, JSON.stringify(body));
}

/** Like `sendJson`, for a body that is already serialised. */
export function sendRawJson(response: ServerResponse, status: number, json: string | Uint8Array): void {
  response.writeHead(status, {
    "Content-Type": "application/json; charset=utf-8",
    "Cache-Control": "no-store",
  });
  response.end(json);
}

/** Sends `{ error }` with the matching status and headers. */
export function sendError(response: ServerResponse, error: ApiError): void {
  if (error.retryAfter !== undefined) response.setHeader("Retry-After", error.retryAfter);
  if (error.code === "TOO_LARGE") response.setHeader("Connection", "close");
  if (error.code === "UNAUTHORIZED") response.setHeader("WWW-Authenticate", "Bearer");
  sendJson(response, statusOf[error.code], { error });
}

/** A request's JSON body; nothing is read beyond `bytesMax`. An absent body is an empty object. */
export async function readJson(
  request: IncomingMessage,
  bytesMax = bodyBytesMax,
): Promise<Result<unknown, ApiError>> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  // By default, leaving the loop destroys the connection before the error can be sent.
  for await (const chunk of request.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>) {
    bytes += chunk.length;
    if (bytes > bytesMax) {
      request.resume();
      return err(apiError("TOO_LARGE"));
    }
    chunks.push(chunk);
  }
  if (bytes === 0) return ok({});
  try {
    // Unlike `toString`, this drops the byte order mark that Windows editors add.
    const body: unknown = JSON.parse(new TextDecoder("utf-8", { fatal: true }).decode(Buffer.concat(chunks)));
    return nestsDeeper(body, limits.messageDepth)
      ? err(apiError("BAD_REQUEST", `The body nests deeper than ${limits.messageDepth} levels.`))
      : ok(body);
  } catch {
    return err(apiError("BAD_REQUEST", "The body is not JSON in UTF-8."));
  }
}
