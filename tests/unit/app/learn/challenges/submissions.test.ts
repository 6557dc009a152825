import { expect, test } from "vitest";
import { idsInQuery } from "@/app/_shared/homework/links";
import { submissionsInFile } from "@/app/(learn)/_shared/progress/submission-file";
import { submissionsInText } from "@/app/(learn)/_shared/progress/submission-link";
import { handInsInMessages } from "@/app/(learn)/challenges/_components/review/messages";
import { reviewCsv, rowsOf } from "@/app/(learn)/challenges/_components/review/rows";
import { itemsWithIds } from "@/lib/teaching/challenge/homework/course";
import { maxSubmissionBytes, newerVersionMessage } from "@/lib/teaching/challenge/homework/submission";
import { dataLossSolution, linkWith, submissionWith } from "../../../../support/submissions";

const challenges = { "async-data-loss": dataLossSolution };
const ada = await linkWith({ name: "Ada", challenges });
const bo = await linkWith({ name: "Bo" });
const damaged = expect.stringContaining("damaged");

async function namesIn(input: string | File): Promise<readonly string[]> {
  const found = await (typeof input === "string"
    ? submissionsInText(input, 10)
    : submissionsInFile(input, 10));
  return found.map(({ submission }) => (submission.ok ? submission.value.name : submission.error));
}

test.each([
  ["in a sentence", `Here is mine (${ada}). And Bo's: <${bo}>, thanks!`],
  ["in a spreadsheet", `"Ada","${ada}"\r\nBo\t${bo}\t`],
  ["wrapped and quoted", `${ada}\nRegards\n${bo}`.replace(/.{33}/g, "$&\r\n> ")],
  ["with soft line breaks", `${ada} ${bo}`.replace(/.{75}/g, "$&=\n")],
  ["with no separator", `${ada}${bo}thanks`],
  ["behind a mail scanner", `https://scan.example/?url=${encodeURIComponent(ada)}&data=05 ${bo}`],
  ["from an export", `${ada.replace("#", "/index.html?utm_source=x#")} ${bo}`],
])("links are found %s", async (_, text) => {
  expect(await namesIn(text)).toEqual(["Ada", "Bo"]);
});

test("a link cut anywhere after its path spoils only its own row", async () => {
  for (let length = ada.indexOf("#"); length < ada.length; length += 1)
    expect(await namesIn(`${ada.slice(0, length)}\n${bo}`)).toEqual([
      expect.stringContaining("This link"),
      "Bo",
    ]);
});

test("a changed character is always noticed", async () => {
  for (let at = ada.lastIndexOf(".") + 1; at < ada.length; at += 1)
    expect(await namesIn(`${ada.slice(0, at)}${ada[at] === "A" ? "B" : "A"}${ada.slice(at + 1)}`)).toEqual([
      damaged,
    ]);
});

test("newer, oversized and invalid links are refused with a reason", async () => {
  const huge = { payments: { draft: { sites: [], cluster: { x: "x".repeat(maxSubmissionBytes) } } } };
  const links = [
    ada.replace("progress.1.", "progress.2."),
    await linkWith({ designs: huge }),
    await linkWith({ createdAt: "soon" }),
  ];
  const tooLarge = expect.stringContaining("too large");
  expect(await namesIn(links.join("\n"))).toEqual([newerVersionMessage, tooLarge, damaged]);
});

test("a progress file with a deeply nested setting is refused", async () => {
  const designs = { payments: { draft: { sites: [], cluster: { x: "here" } } } };
  const deep = "[".repeat(5000) + "]".repeat(5000);
  const text = JSON.stringify(submissionWith({ designs })).replace('"here"', deep);
  expect(await namesIn(new File([text], "homework"))).toEqual(["This progress is nested over 64 deep."]);
});

test("a file holds one submission or a list of links", async () => {
  const inFile = (text: string) => namesIn(new File([text], "homework"));
  expect(await inFile(JSON.stringify(submissionWith({ name: "Cy\u202e\n" })))).toEqual(["Cy"]);
  expect(await inFile(`${ada}\n${bo}`)).toEqual(["Ada", "Bo"]);
  expect(await inFile('{"format":"faultline-progress","version":2}')).toEqual([newerVersionMessage]);
  expect(await inFile('{"format":')).toEqual([damaged]);
});

test("a repeated link and a resubmission keep their rows, and are flagged", async () => {
  const later = await linkWith({ name: "ADA", createdAt: "2026-12-02T10:00:00.000Z" });
  const rows = rowsOf(await submissionsInText(`${ada}\n${ada}\n${later}`, 10), []);
  expect(rows.map(({ note }) => note)).toEqual([
    "One of 3 hand-ins with this name. Sent the same work as Line 2. A later submission has the same name.",
    "One of 3 hand-ins with this name. Sent the same work as Line 1. A later submission has the same name.",
    "One of 3 hand-ins with this name.",
  ]);
});

test("the CSV keeps names as text, and gives a damaged link its sender but no grade", async () => {
  const items = itemsWithIds(["async-data-loss"]);
  const text = `${await linkWith({ name: "=1+1", challenges })}\n\nBo: ${bo.slice(0, -9)}`;
  const rows = rowsOf(await handInsInMessages(text, 10), items);
  const [key = ""] = rows[0]?.answers.get("async-data-loss") ?? [];
  const [, first, second] = reviewCsv(
    rows,
    items,
    new Map([[key, { outcome: "revealed", detail: "No fix." }]]),
    1,
  ).split("\r\n");
  expect(first).toBe("'=1+1,Line 1,2026-12-01T10:00:00.000Z,,0,1,1,Revealed,No fix.,'=1+1,,,0");
  expect(second).toMatch(/^Bo,Line 3: Bo,,".*damaged.*",,,,,,,,,$/);
});

test("a homework link works with trailing punctuation", () => {
  expect(idsInQuery("?set=split-brain%2Ctrip).")).toEqual(["split-brain", "trip"]);
});
