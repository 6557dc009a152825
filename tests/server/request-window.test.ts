import { expect, test } from "vitest";
import { clientTimeoutMs } from "../../lib/protocol/limits";
import { createRequestWindow, windowSize } from "../../server/pod/request-window";

function openWindow() {
  const page = { nowMs: 0, sent: 0, rejected: 0, isSlow: false, confirm: () => {} };
  const offer = createRequestWindow({
    now: () => page.nowMs,
    requestCredit: (isSlow, confirm) => Object.assign(page, { isSlow, confirm }),
  });
  function request(count: number): void {
    for (let n = 0; n < count; n += 1) offer({ send: () => page.sent++, reject: () => page.rejected++ });
  }
  return { page, request };
}

test("a page that never confirms gets every request", () => {
  const { page, request } = openWindow();
  request(100);
  expect(page.sent).toBe(100);
});

test.each([
  ["a quick page has no request rejected", 100, { rejected: 0, isSlow: false }],
  ["a slow page's excess is rejected, and it is told", 900, { rejected: 5, isSlow: true }],
  ["a page that was away is not called slow", clientTimeoutMs + 1, { rejected: 0, isSlow: false }],
])("%s", (_, tookMs, expected) => {
  const { page, request } = openWindow();
  page.confirm();
  request(windowSize + 5);
  page.nowMs = tookMs;
  request(windowSize);
  expect(page).toMatchObject({ sent: windowSize, rejected: 0 });
  page.confirm();
  expect(page).toMatchObject({ sent: 2 * windowSize, ...expected });
});
