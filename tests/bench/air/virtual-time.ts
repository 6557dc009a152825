import { syncBuiltinESMExports } from "node:module";
import timers from "node:timers";
import promises from "node:timers/promises";
import { createDice, createTime, epochMs, type Time } from "../../soak/class/time";

/** As much of a `MessageChannel` as `createNextTask` uses. */
class NextTaskChannel {
  readonly port1 = { onmessage() {} };
  readonly port2 = { postMessage: () => setImmediate(() => this.port1.onmessage()) };
}

/** Puts this whole process, its packages included, on a virtual clock with seeded randomness. It cannot be undone. */
export function installVirtualTime(): Time {
  const time = createTime(1);

  function start(run: (...args: unknown[]) => void, ms: number, args: unknown[], repeats: boolean) {
    let cancel = () => {};
    const timer = {
      close: () => cancel(),
      unref: () => timer,
      refresh() {
        cancel();
        cancel = time.after(ms, () => {
          if (repeats) timer.refresh();
          run(...args);
        });
        return timer;
      },
    };
    return timer.refresh();
  }

  const clear = (timer?: { close?: () => void } | null) => timer?.close?.();
  const replacements = {
    setTimeout: (run: () => void, ms = 0, ...args: unknown[]) => start(run, Math.max(1, ms), args, false),
    setInterval: (run: () => void, ms = 0, ...args: unknown[]) => start(run, Math.max(1, ms), args, true),
    setImmediate: (run: () => void, ...args: unknown[]) => start(run, 1, args, false),
    clearTimeout: clear,
    clearInterval: clear,
    clearImmediate: clear,
  };
  Object.assign(globalThis, replacements, { MessageChannel: NextTaskChannel });
  Object.assign(timers, replacements);
  Object.assign(promises, { setTimeout: time.sleep });
  syncBuiltinESMExports();
  Date.now = () => epochMs + time.now();
  performance.now = time.now;
  Math.random = createDice(1, "hall").unit;
  return time;
}
