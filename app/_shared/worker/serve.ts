import { err, ok, type Result } from "@/lib/kernel/result";

export type ToWorker<Request> = { readonly id: number; readonly request: Request };
export type FromWorker<Response, Update> =
  | { readonly id: number; readonly update: Update }
  | { readonly id: number; readonly result: Result<Response, string> };

// Next evaluates a Worker's modules inside a promise, and a rejection does not reach the page by itself.
self.onunhandledrejection = ({ reason }) => reportError(reason);

/** Answers the requests of `createWorkerClient`. `handle` may post updates until it returns or throws. */
export function serve<Request, Response, Update = never>(
  handle: (request: Request, postUpdate: (update: Update) => void) => Response | Promise<Response>,
): void {
  const post = (message: FromWorker<Response, Update>) => self.postMessage(message);
  self.onmessage = async ({ data: { id, request } }: MessageEvent<ToWorker<Request>>) => {
    try {
      post({ id, result: ok(await handle(request, (update) => post({ id, update }))) });
    } catch (error) {
      post({ id, result: err(`The simulation failed: ${error instanceof Error ? error.message : error}`) });
    }
  };
}
