import { expect, test } from "vitest";
import type { SiteId } from "../../../lib/protocol/ids";
import { createPageHost } from "../../../lib/session/seat/page-host";

function openHost(clientId: number) {
  return createPageHost({
    site: "mumbai" as SiteId,
    city: "Mumbai",
    clientId,
    wall: () => 1_000,
    peers: () => [],
    send: () => {},
    onChange: () => {},
    onDropped: () => {},
  });
}

test("both shared pages survive a reload unless the generation has changed", async () => {
  const before = openHost(1);
  before.open();
  await expect.poll(() => before.view().ready).toBe(true);
  before.document()?.text.insert(0, "typed together");
  before.writeLww("typed alone");
  const stored = JSON.parse(JSON.stringify(before.state()));
  before.close();

  const after = openHost(2);
  after.restore(stored);
  await expect.poll(() => after.view().text).toBe("typed together");
  expect(after.view().lwwText).toBe("typed alone");
  expect(after.document()?.undoManager.canUndo()).toBe(false);
  after.close();

  const afterReset = openHost(3);
  afterReset.enter(1, true);
  afterReset.restore(stored);
  expect(afterReset.view()).toMatchObject({ ready: false, lwwText: "" });
  afterReset.close();
});
