import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { nameOfWrite } from "../../../../app/lab/_components/feedback-lines";
import {
  createArrivalOrder,
  linesOf,
  linesOfOthers,
  withOwnLinesLast,
} from "../../../../app/lab/_components/tasks/lines";
import { PageSheets } from "../../../../app/lab/_components/tasks/page-sheets";
import { lab, op, pod, siteSeat } from "../../../pictures/seat-fixtures";

const page = (line: string, by: string) => ({ value: [{ line, by }], type: "set" as const, version: null });
const keys = {
  "page-tokyo": page("Mine", "tokyo"),
  "page-lima": page("Hello", "lima"),
  votes: page("No", "lima"),
};

test("with a page per city, another city's line appears once the local replica has it", () => {
  const quorum = siteSeat("tokyo", lab([pod("cassandra-one", null)]), { engine: { keys } });
  expect(linesOfOthers(quorum, "page-tokyo")).toEqual([{ text: "Hello", by: "lima", isLost: false }]);
  expect(linesOfOthers(quorum, "page")).toEqual([]);
  const replicated = pod("postgres-async", "lima");
  const view = { ...replicated.view, cluster: { ...replicated.view.cluster, readFrom: "token" as const } };
  const withToken = siteSeat("tokyo", lab([{ ...replicated, view }]), { engine: { keys } });
  expect(linesOfOthers(withToken, "page-tokyo")).toHaveLength(1);
  // A replica that does not serve reads must not be displayed.
  const leaderReads = siteSeat("tokyo", lab([pod("etcd-raft", "lima")]), { engine: { keys } });
  expect(linesOfOthers(leaderReads, "page-tokyo")).toEqual([]);
});

test("a student's own lines come last, and are marked as pending if a read misses them", () => {
  const line = (text: string, by = "tokyo") =>
    ({ f: "add", key: "page", value: { line: text, by } }) as const;
  const shown = linesOf([line("Apples").value, line("Bread", "lima").value, line("Matches").value]);
  const ops = [op(3, line("Torches"), "lima"), op(2, line("Apples"), "lima"), op(1, line("Matches"), "lima")];
  const view = siteSeat("tokyo", lab([pod("postgres-async", "lima")]), { ops });
  const texts = (isFresh: boolean) => withOwnLinesLast(shown, view, "page", isFresh).map(({ text }) => text);
  expect(texts(true)).toEqual(["Bread", "Matches", "Apples", "Torches"]);
  expect(withOwnLinesLast(shown, view, "page", true).at(-1)).toMatchObject({
    text: "Torches",
    isMissing: true,
  });
  // A read from before the write is not expected to contain it.
  expect(texts(false)).toEqual(["Bread", "Matches", "Apples"]);
});

test("lines are shown in arrival order, not the set's sort order", () => {
  const inOrder = createArrivalOrder();
  const shown = (...set: string[]) => inOrder(linesOf(set)).map(({ text }) => text);
  expect(shown("Matches", "Torches")).toEqual(["Matches", "Torches"]);
  expect(shown("Apples", "Matches", "Torches")).toEqual(["Matches", "Torches", "Apples"]);
  expect(shown("Apples", "Bread", "Torches")).toEqual(["Torches", "Apples", "Bread"]);
});

test.each(["🍕", "🇮🇳", "👍🏽"])("shortening a long line does not split %s", (emoji) => {
  const start = "a".repeat(21);
  const write = { f: "add", key: "page", value: { line: `${start}${emoji} and more` } } as const;
  expect(nameOfWrite(write, { do: "write", ask: "", key: "page", by: "site" })).toBe(`“${start}…”`);
});

test("an empty page says that it has no lines yet", () => {
  expect(renderToStaticMarkup(PageSheets({ lines: [], nameOf: String, sides: [] }))).toContain(
    "No lines yet",
  );
});
