import { strToU8, zipSync } from "fflate";
import { expect, test } from "vitest";
import { isLocalUrl } from "@/app/_shared/homework/links";
import { readHandIns } from "@/app/challenges/_components/review/hand-ins";
import { nameOf, reviewCsv, rowsOf } from "@/app/challenges/_components/review/rows";
import { markAnswer } from "@/lib/challenge/homework/mark";
import { exercises } from "@/lib/exercise/exercises";
import { linkWith, submissionWith } from "../../../submissions";

const link = await linkWith({ name: "" });
const other = await linkWith({ name: "", createdAt: "2026-12-02T10:00:00.000Z" });
const fileOf = (text: string, name = "hand-in.txt") => new File([text], name);
const zipOf = (files: Record<string, string>) =>
  new File(
    [zipSync(Object.fromEntries(Object.entries(files).map(([path, text]) => [path, strToU8(text)])))],
    "all.zip",
  );
const rowsIn = async (...files: File[]) => rowsOf(await readHandIns("", files, 100), []);
const linesIn = async (...files: File[]) =>
  (await rowsIn(...files)).map((row) => `${nameOf(row)}: ${row.error ?? row.note}`);

test.each([",", ";", "\t"])(
  "a sheet separated by %j has a row for a copied, a wrong and a missing link",
  async (by) => {
    const sheet = [
      ["Name", "Link"],
      ["A", link],
      ["B", link],
      ["C", "https://drive.example/1"],
      ["D", ""],
    ];
    expect(await linesIn(fileOf(sheet.map((row) => row.join(by)).join("\r\n")))).toEqual([
      "A: Sent the same link as B.",
      "B: Sent the same link as A.",
      expect.stringMatching(/^C: This link contains no progress/),
      "D: No link was handed in.",
    ]);
  },
);

test("a plain list has a row for a copied and a wrong link", async () => {
  const rows = await rowsIn(fileOf(`A: ${link}\nB: ${link}\nC: https://drive.example/1`));
  expect(rows.map(({ note, error }) => error ?? note)).toEqual([
    "Sent the same link as B.",
    "Sent the same link as A.",
    expect.stringContaining("no progress"),
  ]);
});

test("a form's name, email and ID reach the CSV in their own columns, with a mark only if the set is known", async () => {
  const form = `ID,Start time,Email,Name,Your link\n7,12/20/26 10:01,b@school.example,"B, Student",${link}`;
  const rows = await rowsIn(fileOf(form));
  const lineWith = (total: number | null) => reviewCsv(rows, [], new Map(), total).split("\r\n")[1];
  expect(lineWith(3)).toMatch(/^"B, Student",.*,0,0,3,,b@school.example,7,0$/);
  expect(lineWith(null)).toMatch(/,0,0,,,b@school.example,7,$/);
});

test("Moodle's and Canvas's archives give one row for each student", async () => {
  const rows = await rowsIn(
    zipOf({
      "Student A_701_assignsubmission_onlinetext/onlinetext.html": `<p><a href="${link}">${link}</a></p>`,
      "Student A_701_assignsubmission_file/photo.txt": "not a link",
      "Student B_702_assignsubmission_file/notes.txt": "I forgot",
      "cstudent_LATE_31_9001_progress.json": JSON.stringify(submissionWith({ name: "C" })),
      "dstudent_32_text.html": `<p>${other}</p>`,
      "__MACOSX/._dstudent_32_text.html": "",
    }),
  );
  expect(rows.map(({ sender, error }) => [sender?.name, sender?.id, error === null])).toEqual([
    ["Student A", "701", true],
    ["Student B", "702", false],
    ["cstudent", "31", true],
    ["dstudent", "32", true],
  ]);
});

test.each([
  ["a clickable link", `<a href="${link}">${link}</a>`],
  ["a link with a break tag", `<a href="${link}">${link.slice(0, 80)}<wbr>${link.slice(80)}</a>`],
  [
    "a reply that quotes the homework link",
    `${link}\n\n> Please do https://lab.example/challenges?set=payments`,
  ],
])("%s is one hand-in", async (_, text) => {
  expect(await rowsIn(fileOf(text))).toMatchObject([{ error: null, note: "" }]);
});

test("a workbook, a damaged archive and one that unpacks to too much each say so", async () => {
  const huge = zipSync({ "a.txt": new Uint8Array(101 * 2 ** 20) }, { level: 1 });
  expect(
    await linesIn(
      zipOf({ "xl/workbook.xml": "" }),
      fileOf("PK\u0003\u0004 cut"),
      new File([huge], "huge.zip"),
    ),
  ).toEqual([
    expect.stringContaining("then CSV"),
    expect.stringContaining("damaged"),
    expect.stringContaining("more than 100 MB"),
  ]);
});

test("a ready answer is marked as one", async () => {
  const code = exercises.find(({ id }) => id === "cart")?.answers[0]?.code ?? "";
  const mark = (version: string) => markAnswer({ kind: "exercise", id: "cart", versions: [version] });
  expect(await mark(code)).toMatchObject({ outcome: "solved", remark: "ready answer" });
});

test("only a public address counts as reachable from home", () => {
  const hosts = [
    "localhost",
    "192.168.1.4",
    "172.20.0.1",
    "[::1]",
    "laptop.local",
    "lab.school.example",
    "172.32.0.1",
  ];
  expect(hosts.filter((host) => !isLocalUrl(`http://${host}:3000/`))).toEqual([
    "lab.school.example",
    "172.32.0.1",
  ]);
});
