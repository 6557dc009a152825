import fc from "fast-check";
import { expect, test } from "vitest";
import { setOf } from "../../lib/cluster/merge/typed-value";
import { createRedactor, textId } from "../../lib/protocol/lab/redaction";

test("removing a word that the protocol also uses masks only the student's data", () => {
  const { within } = createRedactor([textId("ok")]);
  expect(within({ status: "ok", value: { ok: ["ok", "okay"] } })).toEqual({
    status: "ok",
    value: { "[removed 1]": ["[removed 1]", "okay"] },
  });
});

test("only the value of a traced write's last-write-wins stamp is masked", () => {
  const { within } = createRedactor(["cassandra", "order"].map(textId));
  const lww = { order: "cassandra", value: { type: "register", value: "cassandra" } };
  expect(within({ kind: "append", f: "put", lww }).lww).toEqual({
    order: "cassandra",
    value: { type: "register", value: "[removed 1]" },
  });
  expect(within({ own: 1, lww: { order: "cassandra" } }).lww).toEqual({ "[removed 2]": "[removed 1]" });
});

test("a message's key is masked even if it contains quotes, and so is a caption's element", () => {
  const { within } = createRedactor([textId('so "rude"')]);
  expect(within({ text: '"so "rude"": settled.' }).text).toBe('"[removed 1]": settled.');
  expect(within({ site: "lima", outcome: "lost", value: 'add so "rude"' }).value).toBe("add [removed 1]");
});

const letters = fc.array(fc.constantFrom("a", "b", "c", "d"), { minLength: 1, maxLength: 3 });
const { value } = createRedactor(["c", "a", "d"].map(textId));

test("a masked set is the set of its masked members", () =>
  fc.assert(
    fc.property(letters, (members) => {
      expect(value(setOf(members)?.value ?? null)).toEqual(setOf(members.map(value))?.value);
    }),
  ));

test("two orders of a list stay different when masked", () =>
  fc.assert(
    fc.property(letters, (list) => {
      const reversed = list.toReversed();
      expect(String(value(list)) === String(value(reversed))).toBe(String(list) === String(reversed));
    }),
  ));
