import { once } from "node:events";
import type { Page } from "@playwright/test";
import { WebSocket } from "ws";

/** Returns the heap in use after garbage collection, in MiB. */
export type Heap = () => Promise<number>;

type Devtools = (method: "HeapProfiler.collectGarbage" | "Runtime.getHeapUsage") => Promise<object>;

export async function heapOfPage(page: Page): Promise<Heap> {
  const devtools = await page.context().newCDPSession(page);
  return createHeapProbe((method) => devtools.send(method));
}

/** Measures a local Node process started with `--inspect` on `port`. */
export async function heapOfNode(port: number): Promise<Heap & { readonly close: () => void }> {
  const [target] = (await (await fetch(`http://127.0.0.1:${port}/json/list`)).json()) as readonly {
    readonly webSocketDebuggerUrl: string;
  }[];
  const socket = new WebSocket(target?.webSocketDebuggerUrl ?? "");
  await once(socket, "open");
  // Requests are sequential, so the next message is the response.
  const heap = createHeapProbe(async (method) => {
    socket.send(JSON.stringify({ id: 1, method }));
    const [answer] = await once(socket, "message");
    return JSON.parse(String(answer)).result;
  });
  return Object.assign(heap, { close: () => socket.close() });
}

function createHeapProbe(send: Devtools): Heap {
  return async () => {
    // The second collection frees what the first one finalised.
    for (let n = 0; n < 2; n += 1) await send("HeapProfiler.collectGarbage");
    return (
      (await (send("Runtime.getHeapUsage") as Promise<{ readonly usedSize: number }>)).usedSize / 2 ** 20
    );
  };
}
