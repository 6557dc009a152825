import { type ChildProcess, spawn } from "node:child_process";
import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "@playwright/test";
import WebSocket from "ws";
import { must } from "../../lib/kernel/assert";

/** A page of a stock Firefox. */
export type FirefoxPage = {
  /** Evaluates an expression in the page. */
  readonly read: (expression: string) => Promise<unknown>;
  /** Clicks the button with this accessible name once it is enabled. */
  readonly press: (button: string) => Promise<void>;
  readonly close: () => Promise<void>;
};
export type Firefox = {
  readonly open: (url: string) => Promise<FirefoxPage>;
  /** The folder in which it saves files. */
  readonly downloads: string;
  readonly close: () => void;
};

const installPaths = [
  "/usr/bin/firefox-esr",
  "/usr/bin/firefox",
  "/Applications/Firefox.app/Contents/MacOS/firefox",
];

const buttonTimeoutMs = 60_000;

/** Serialised into the page, so it must be self-contained. */
async function whenEnabled(button: Element): Promise<void> {
  while (button.matches(":disabled")) await new Promise((resolve) => setTimeout(resolve, 50));
}

/** `FAULTLINE_FIREFOX`, or one that is installed; null where the machine has none. */
export function findFirefox(): string | null {
  return process.env.FAULTLINE_FIREFOX || (installPaths.find((path) => existsSync(path)) ?? null);
}

/** Drives a stock Firefox over WebDriver BiDi, because Playwright supports only its own patched build. */
export async function startFirefox(program: string): Promise<Firefox> {
  const profile = mkdtempSync(join(tmpdir(), "faultline-firefox-"));
  const downloads = mkdtempSync(join(profile, "downloads-"));
  const preferences = {
    "media.peerconnection.ice.loopback": true,
    "browser.download.folderList": 2,
    "browser.download.dir": downloads,
  };
  const lines = Object.entries(preferences).map((pair) => `user_pref(${JSON.stringify(pair).slice(1, -1)});`);
  writeFileSync(join(profile, "user.js"), lines.join("\n"));
  const args = [
    "--headless",
    "--no-remote",
    "--remote-debugging-port=0",
    "--profile",
    profile,
    "about:blank",
  ];
  const child = spawn(program, args, {
    stdio: ["ignore", "ignore", "pipe"],
    env: { ...process.env, HOME: profile },
  });
  const socket = new WebSocket(`${await addressOf(child)}/session`);
  await new Promise((resolve, reject) => socket.once("open", resolve).once("error", reject));
  const send = createBidiClient(socket);
  await send("session.new", { capabilities: {} });

  async function open(url: string): Promise<FirefoxPage> {
    // One window per page, because background tabs are throttled.
    const { context } = await send("browsingContext.create", { type: "window" });
    await send("browsingContext.navigate", { context, url, wait: "complete" });
    async function read(expression: string): Promise<unknown> {
      const evaluateParams = { expression, target: { context }, awaitPromise: true };
      const { result, exceptionDetails } = await send("script.evaluate", evaluateParams);
      if (exceptionDetails !== undefined) throw new Error(JSON.stringify(exceptionDetails));
      return (result as { value?: unknown }).value;
    }
    /** Polls, because the accessibility tree lags behind the DOM. Without pauses, that starves the page's workers. */
    async function findButton(name: string): Promise<object> {
      const locator = { type: "accessibility", value: { role: "button", name } };
      let element: object | undefined;
      await expect(async () => {
        const { nodes } = await send("browsingContext.locateNodes", { context, locator });
        [element] = nodes as readonly object[];
        if (element === undefined)
          throw new Error(
            `no button “${name}” on a page that reads: ${await read("document.body.innerText")}`,
          );
      }).toPass({ timeout: buttonTimeoutMs });
      return must(element, "the button");
    }
    return {
      read,
      async press(name) {
        const element = await findButton(name);
        await send("script.callFunction", {
          functionDeclaration: String(whenEnabled),
          arguments: [element],
          target: { context },
          awaitPromise: true,
        });
        const move = { type: "pointerMove", x: 0, y: 0, origin: { type: "element", element } };
        const actions = [move, { type: "pointerDown", button: 0 }, { type: "pointerUp", button: 0 }];
        await send("input.performActions", { context, actions: [{ type: "pointer", id: "mouse", actions }] });
      },
      close: async () => void (await send("browsingContext.close", { context })),
    };
  }

  return {
    open,
    downloads,
    close() {
      socket.close();
      child.once("exit", () => rmSync(profile, { recursive: true, force: true }));
      child.kill("SIGKILL");
    },
  };
}

/** Reads the BiDi endpoint from Firefox's stderr. */
function addressOf({ stderr }: ChildProcess): Promise<string> {
  return new Promise((resolve, reject) => {
    let output = "";
    stderr?.on("data", (chunk: Buffer) => {
      output += chunk;
      const [, address] = /WebDriver BiDi listening on (ws:\S+)/.exec(output) ?? [];
      if (address !== undefined) resolve(address);
    });
    stderr?.once("close", () => reject(new Error(`Firefox did not start: ${output}`)));
  });
}

type Answer = Readonly<Record<string, unknown>>;

/** Returns a function that sends a BiDi command and awaits the response with the same id. */
function createBidiClient(socket: WebSocket): (method: string, params: object) => Promise<Answer> {
  const waiting = new Map<number, (answer: Answer) => void>();
  let last = 0;
  socket.on("message", (data) => {
    const answer = JSON.parse(String(data)) as Answer;
    waiting.get(Number(answer.id))?.(answer);
  });
  return async (method, params) => {
    last += 1;
    const id = last;
    const answered = new Promise<Answer>((resolve) => waiting.set(id, resolve));
    socket.send(JSON.stringify({ id, method, params }));
    const answer = await answered;
    waiting.delete(id);
    if (answer.type === "error") throw new Error(`${method}: ${answer.error}: ${answer.message}`);
    return answer.result as Answer;
  };
}
