import type { Browser, Page } from "@playwright/test";
import type { PrivateSeatState } from "../../../lib/protocol/lab/seat";
import type { ScriptState } from "../../../lib/tab/scripting";
import type { OpLine } from "../../../lib/tab/view-model";
import { tapOf } from "./ledger";
import type { Room } from "./room";
import { clockScript } from "./slow-motion";

type SeatWindow = {
  readonly faultline: {
    readonly ready: Promise<void>;
    readonly state: () => ScriptState;
    readonly on: (name: "op", listener: (line: OpLine) => void) => void;
  };
};

export async function openDesktop(browser: Browser, url: string): Promise<Page> {
  // Without a GPU, animating the map would take a core from the server and the students.
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, reducedMotion: "reduce" });
  await page.addInitScript(clockScript());
  await page.goto(url);
  return page;
}

/** A student in a real browser, who presses the Vote button. */
export type Phone = Awaited<ReturnType<typeof openPhone>>;

export async function openPhone(browser: Browser, { lab }: Room) {
  const page = await browser.newPage({ viewport: { width: 390, height: 844 }, reducedMotion: "reduce" });
  await page.addInitScript(clockScript());
  const receipts = followReceipts(page);
  const files = new Set<string>();
  page.on("request", (request) => {
    if (request.url().startsWith("http") && !request.url().includes("/api/")) files.add(request.url());
  });
  // The other students' direct paths exist only inside the load generator, so this seat has to use the relay.
  await page.addInitScript(() => Reflect.deleteProperty(window, "RTCPeerConnection"));
  await page.goto(lab.seatUrl);
  await page.waitForFunction(() => "faultline" in window);
  const voter = await page.evaluateHandle(async () => {
    const { faultline } = window as unknown as SeatWindow;
    const state = { timer: 0, lines: [] as OpLine[] };
    await faultline.ready;
    faultline.on("op", (line) =>
      state.lines.push({ ...line, startedAt: Date.now() - performance.now() + line.startedAt }),
    );
    return state;
  });
  return {
    page,
    receipts,
    /** Everything that the page has downloaded. */
    files: () => [...files],
    startVoting: (everyMs: number) =>
      voter.evaluate((state, ms) => {
        const find = () => document.querySelector<HTMLElement>("button[aria-label=Vote]");
        state.timer = window.setInterval(() => find()?.click(), ms);
      }, everyMs),
    stopVoting: () => voter.evaluate(({ timer }) => clearInterval(timer)),
    async takeTaps() {
      const lines: OpLine[] = JSON.parse(
        await voter.evaluate(({ lines }) => JSON.stringify(lines.splice(0))),
      );
      return lines.flatMap(({ op, startedAt, outcome }) =>
        outcome === null || op.f === "get" ? [] : [tapOf(startedAt, outcome)],
      );
    },
    async whenStepEnds(step: string): Promise<number> {
      const endedAt = await page.waitForFunction(
        (old) => {
          const { act } = (window as unknown as SeatWindow).faultline.state();
          return `${act?.id} ${act?.step}` === old ? 0 : Date.now();
        },
        step,
        { polling: 20 },
      );
      return endedAt.jsonValue();
    },
  };
}

/** The scripting API does not expose receipts, so count them in the seat's private state on the wire. */
function followReceipts(page: Page): () => number {
  let count = 0;
  page.on("websocket", (socket) =>
    socket.on("framereceived", ({ payload }) => {
      const json =
        typeof payload === "string" ? /^42\/\w+,\["private-state",(.*)\]$/.exec(payload)?.[1] : undefined;
      if (json === undefined) return;
      const { lost, moreLost = 0 }: PrivateSeatState = JSON.parse(json);
      count = lost.length + moreLost;
    }),
  );
  return () => count;
}

/** Records when the votes shown on the sides of a partition reach each new total. Returns a reader. */
export async function watchVoteCount(projector: Page) {
  const log = await projector.evaluateHandle(() => {
    const shown: { atMs: number; votes: number }[] = [];
    new MutationObserver(() => {
      let votes = 0;
      for (const { textContent } of document.querySelectorAll("svg text"))
        votes += Number(/^(\d+)\s*votes?$/.exec(textContent?.replaceAll(",", "") ?? "")?.[1] ?? 0);
      if (votes > (shown.at(-1)?.votes ?? 0)) shown.push({ atMs: Date.now(), votes });
    }).observe(document.body, { subtree: true, childList: true, characterData: true });
    return shown;
  });
  return () => log.jsonValue();
}
