import { createElement } from "react";
import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";
import { expect, onTestFinished, test, vi } from "vitest";
import { useTapLimit } from "../../app/lab/_components/tasks/use-tap-limit";
import type { RunningSeat, Seat } from "../../lib/session/view-model";

function Vote({ sent, view }: { readonly sent: Seat["perform"]; readonly view: RunningSeat }) {
  const { perform, notice } = useTapLimit({ perform: sent }, view);
  return createElement("button", { type: "button", onClick: () => perform({ do: "vote" }) }, notice?.detail);
}

/** A Vote button in a class of 40 sites, with `clients` more students in the first city. */
function mount(clients: number, offline: RunningSeat["offline"] = null) {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance"] });
  const cities = Array.from({ length: 40 }, (_, n) => ({
    part: "site",
    isHere: true,
    ...(n === 0 && { clients }),
  }));
  const view = { snapshot: { cities }, offline } as RunningSeat;
  const sent = vi.fn<Seat["perform"]>();
  const container = document.body.appendChild(document.createElement("div"));
  const root = createRoot(container);
  flushSync(() => root.render(createElement(Vote, { sent, view })));
  onTestFinished(() => {
    root.unmount();
    vi.useRealTimers();
  });
  function tap(times: number, everyMs: number): void {
    for (let n = 0; n < times; n += 1) {
      flushSync(() => container.querySelector("button")?.click());
      flushSync(() => vi.advanceTimersByTime(everyMs));
    }
  }
  return { tap, sent, notice: () => container.textContent };
}

test("one of 300 students is slowed and told so, until they tap at a normal pace", () => {
  const { tap, sent, notice } = mount(260);
  tap(50, 200);
  expect(sent).toHaveBeenCalledTimes(10);
  expect(notice()).toBe("300 students get equal turns.");
  tap(5, 2000);
  expect(sent).toHaveBeenCalledTimes(15);
  expect(notice()).toBe("");
});

test.each([
  ["in a class of 40", 0, null],
  ["on an offline phone", 260, { sinceMs: 0, saved: 0 }],
])("every tap counts %s", (_, clients, offline) => {
  const { tap, sent, notice } = mount(clients, offline);
  tap(50, 10);
  expect(sent).toHaveBeenCalledTimes(50);
  expect(notice()).toBe("");
});
