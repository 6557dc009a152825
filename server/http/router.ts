import type { IncomingMessage, ServerResponse } from "node:http";
import { setTimeout as pause } from "node:timers/promises";
import { apiError } from "../api-error";
import type { Config } from "../config";
import { sendError } from "./respond";
import { type Visitor, visitorOf } from "./visitor";

/** One request on its way through the API; `params` are the parts of the path that vary. */
export type Exchange = {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  readonly visitor: Visitor;
  readonly params: Readonly<Record<string, string>>;
};
export type Route = {
  readonly method: "GET" | "POST" | "DELETE";
  /** Such as `/api/labs/:code/trace`. */
  readonly path: string;
  readonly handle: (exchange: Exchange) => Promise<void> | void;
};
/** Answers a request if one of its routes is meant; false leaves it to somebody else. */
export type Router = (request: IncomingMessage, response: ServerResponse) => Promise<boolean>;

/** Routes by method and path. Everything under `/api/` ends here, known or not. */
export function createRouter(config: Pick<Config, "trustProxy">, routes: readonly Route[]): Router {
  const table = routes.map((route) => ({ ...route, pattern: patternOf(route.path) }));
  const inTurn = createTurns();
  return async (request, response) => {
    const path = (request.url ?? "/").split("?", 1)[0] ?? "/";
    const meant = table.filter(({ pattern }) => pattern.test(path));
    const method = request.method === "HEAD" ? "GET" : request.method;
    const route = meant.find((each) => each.method === method);
    if (route !== undefined) {
      const params = route.pattern.exec(path)?.groups ?? {};
      const visitor = visitorOf(config, request.headers, request.socket.remoteAddress);
      const exchange = { request, response, visitor, params };
      const isHeard = await inTurn(visitor.address, () => route.handle(exchange));
      if (!isHeard) sendError(response, apiError("TOO_MANY_REQUESTS"));
      return true;
    }
    if (meant.length === 0 && !path.startsWith("/api/")) return false;
    const allowed = meant.map((each) => each.method).join(" or ");
    const why = allowed === "" ? "There is no such endpoint." : `This endpoint accepts ${allowed} only.`;
    sendError(response, apiError("NOT_FOUND", why));
    return true;
  };
}

function patternOf(path: string): RegExp {
  return new RegExp(`^${path.replaceAll(/:(\w+)/g, "(?<$1>[^/]{1,64})")}/?$`);
}

/** Most requests that may wait for one address: more than a whole school behind it sends at once. */
const mostWaiting = 2_000;

/** Does the work of an address when its turn comes. False, and nothing done, where far too much of it waits already. */
type Turns = (address: string, work: () => unknown) => Promise<boolean>;

/**
 * Fair queueing: one request is started at a time, round-robin by address, and sockets are served in between. A
 * client that floods the server delays only its own address. There, too, nobody waits for long, since a browser has
 * one request at a time on each connection.
 */
export function createTurns(): Turns {
  /** Waiting requests by address, in the order of their turns. */
  const line = new Map<string, (() => Promise<void>)[]>();
  let isWorking = false;

  function next(): (() => Promise<void>) | undefined {
    const [first] = line;
    if (first === undefined) return undefined;
    const [address, waiting] = first;
    const work = waiting.shift();
    line.delete(address);
    if (waiting.length > 0) line.set(address, waiting);
    return work;
  }

  async function workOff(): Promise<void> {
    if (isWorking) return;
    isWorking = true;
    for (let work = next(); work !== undefined; work = next()) {
      void work();
      await pause(0);
    }
    isWorking = false;
  }

  return (address, work) => {
    const waiting = line.get(address) ?? [];
    if (waiting.length >= mostWaiting) return Promise.resolve(false);
    return new Promise((resolve, reject) => {
      waiting.push(async () => {
        try {
          await work();
          resolve(true);
        } catch (error) {
          reject(error);
        }
      });
      line.set(address, waiting);
      void workOff();
    });
  };
}
