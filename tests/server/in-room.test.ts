import { expect, test } from "vitest";
import { inAct } from "./in-act";

test("a failed assertion in a simulated class keeps its message and its diff", async () => {
  const failing = inAct("close-the-tab", async (room) => expect(room.phones.length, "phones").toBe(5));
  await expect(failing).rejects.toMatchObject({
    message: expect.stringContaining("phones: expected 4 to be 5"),
    actual: 4,
    expected: 5,
  });
});

test("a broken invariant fails the test with its description", async () => {
  const broken = inAct("close-the-tab", async ({ ledger }) => ledger.broke("continues", "Next is stuck"));
  await expect(broken).rejects.toThrow("continues: Next is stuck");
});
