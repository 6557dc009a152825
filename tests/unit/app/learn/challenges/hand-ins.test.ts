import { strToU8, zipSync } from "fflate";
import { expect, test } from "vitest";
import { isLocalUrl } from "@/app/_shared/homework/links";
import { readHandIns } from "@/app/(learn)/challenges/_components/review/hand-ins";
import { sheetKey } from "@/app/(learn)/challenges/_components/review/identity";
import { nameOf, reviewCsv, rowsOf } from "@/app/(learn)/challenges/_components/review/rows";
import { must } from "@/lib/kernel/assert";
import { markAnswer } from "@/lib/teaching/challenge/homework/mark";
import { exercises } from "@/lib/teaching/exercise/exercises";
import { linkWith, submissionWith } from "../../../../support/submissions";

const link = await linkWith({ name: "" });
const other = await linkWith({ name: "", createdAt: "2026-12-02T10:00:00.000Z" });
const fileOf = (text: string, name = "hand-in.txt") => new File([text], name);
const zipOf = (files: Record<string, string>, name = "all.zip") =>
  new File(
    [zipSync(Object.fromEntries(Object.entries(files).map(([path, text]) => [path, strToU8(text)])))],
    name,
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
      "A: Sent the same work as B.",
      "B: Sent the same work as A.",
      expect.stringMatching(/^C: This link contains no progress/),
      "D: No link was handed in.",
    ]);
  },
);

test("a plain list has a row for a copied and a wrong link", async () => {
  const rows = await rowsIn(fileOf(`A: ${link}\nB: ${link}\nC: https://drive.example/1`));
  expect(rows.map(({ note, error }) => error ?? note)).toEqual([
    "Sent the same work as B.",
    "Sent the same work as A.",
    expect.stringContaining("no progress"),
  ]);
});

test("a form's name, email and ID reach the CSV in their own columns, with a mark only if the set is known", async () => {
  const form = `ID,Start time,Email,Name,Your link\n7,12/20/26 10:01,b@school.example,"B, Student",${link}`;
  const rows = await rowsIn(fileOf(form));
  const lineWith = (total: number | null) => reviewCsv(rows, [], new Map(), total).split("\r\n")[1];
  expect(lineWith(3)).toMatch(/^"B, Student",.*,0,0,3,,b@school.example,7,0,7,12/);
  expect(lineWith(null)).toMatch(/,0,0,,,b@school.example,7,,7,12/);
});

test("Moodle's and Canvas's archives give one row for each file", async () => {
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
    ["Student A", "701", false],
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

const namesIn = async (file: File) => (await rowsIn(file)).map(nameOf);

test("an anonymous form is named by its own question", async () => {
  const names = ["A", "B", "C", "D"];
  const lines = names.map((name, index) => `${index},10:00,10:01,anonymous,,${name},${link}`);
  const form = ["ID,Start time,Completion time,Email,Name,Your name,Your link", ...lines].join("\n");
  expect((await rowsIn(fileOf(form))).map(({ sender }) => sender)).toEqual(
    names.map((name) => ({ name, email: "", id: "" })),
  );
});

test("the teacher's choice of columns names the rows, and every column reaches the CSV", async () => {
  const form = `Vorname,Nachname,Matrikelnummer,Link,Text,Text\nAnna,Alt,01,${link},=1+1,x\nAnna,Neu,02,${link},,`;
  const received = await readHandIns(form, [], 10);
  expect(rowsOf(received, []).map(nameOf)).toEqual(["Anna Alt", "Anna Neu"]);
  const { sheet } = must(received[0]?.original, "a sheet");
  const rows = rowsOf(
    received,
    [],
    new Map([[sheetKey(sheet), { name: 0, familyName: -1, email: -1, id: -1 }]]),
  );
  expect(rows.map(nameOf)).toEqual(["Anna", "Anna"]);
  expect(reviewCsv(rows, [], new Map(), 1)).toContain(`,Anna,Alt,01,${link},'=1+1,x\r\n`);
});

test.each([
  ["a heading", `Week 3\n\nName;Link\nA;\nB;${link}\nC;${link}`],
  ["uneven rows", `Name,Link,Comment\nA\nB,${link}\nC,${link},Hello`],
  ["mixed line endings", `Name,Link\r\nA,\nB,${link}\r\nC,${link}`],
  ["an unclosed quote", `Name\tLink\nA\t"sorry\nB\t${link}\nC\t${link}`],
  ["no header", `A,\nB,${link}\nC,${link}`],
  ["prose in its first row", `A,sorry\nB,${link}\nC,${link}`],
  ["prose about a link", `A,\nB,I will send my link tomorrow\nC,${link}`],
  ["prose in a comment", `A,no link,sent by email\nB,${link},\nC,${link},`],
  ["its header sorted into the middle", `A,sorry\nName,Link\nB,${link}\nC,${link}`],
  ["unfamiliar titles above numbers", `氏名,番号,提出\nA,1,\nB,2,${link}\nC,3,${link}`],
])("a sheet with %s keeps every student", async (_, text) => {
  expect(await namesIn(fileOf(text))).toEqual(["A", "B", "C"]);
});

test("a row that may be a header or a student is kept", async () => {
  const rows = await rowsIn(fileOf(`Ismail,forgot\nB,${link}`));
  expect(rows.map(nameOf)).toEqual(["Ismail", "B"]);
  expect(rows[0]?.error).toBe("No link was handed in, or this row holds the column titles.");
  expect(rows[0]?.original?.sheet.titles).toEqual(["Column 1 (Ismail)", "Column 2 (forgot)"]);
});

test("skipped headings are listed, and prose is not called a link", async () => {
  const [row] = await rowsIn(fileOf(`Week 3\n\nName,Link\nA,forgot\nB,${link}`));
  expect(row?.original?.sheet.headings).toEqual(["row 1 (“Week 3”)", "row 3 (“Name”)"]);
  expect(row?.error).toBe("No link was handed in.");
});

test("a gradebook among the hand-ins says where it belongs", async () => {
  const book = "Student,ID,Section,Lab (1)\nPoints Possible,,,4\nCy,32,A,";
  expect(await linesIn(fileOf(book))).toEqual([expect.stringContaining("“Add a gradebook”")]);
});

test("a date in a file's name is not a Canvas student", async () => {
  const sheet = `Name,Link\nA,${link}\nB,${link}`;
  for (const file of [
    fileOf(sheet, "responses_2026_12_20.csv"),
    fileOf(sheet, "cs_101_3_final.csv"),
    zipOf({ "responses_2026_12_20.csv": sheet }, "submissions_2026_12_20.zip"),
  ])
    expect(await namesIn(file)).toEqual(["A", "B"]);
});

test("Canvas's group, anonymous and non-Latin file names keep their senders", async () => {
  const files = ["group1_31", "LATE_anon_aB3x9", "佐々木太郎_35"].map((name) => [`${name}_text.html`, link]);
  expect(await namesIn(zipOf(Object.fromEntries(files)))).toEqual(["group1", "anon_aB3x9", "佐々木太郎"]);
});

test("Brightspace's and Blackboard's files are named, and a table of contents is not a hand-in", async () => {
  const zip = zipOf({
    "11-22 - Ann Lee-Wu - Dec 14, 2026 926 PM/link.txt": link,
    "12-22 - Bo Ito - Dec 14, 2026 927 PM/index.html": "",
    "index.html": "<table></table>",
    "Lab 1_c_ito_attempt_2026-12-14-21-26-03.txt": link,
  });
  expect(await namesIn(zip)).toEqual(["Ann Lee-Wu", "Bo Ito", "c_ito"]);
});

test("UTF-8 names are read with or without the zip's flag", async () => {
  const zip = zipOf({ "Zoë_701_assignsubmission_file/a.txt": link });
  const unflagged = Buffer.from(await zip.arrayBuffer());
  unflagged.writeUInt16LE(0, unflagged.lastIndexOf("PK\u0001\u0002") + 8);
  for (const file of [zip, new File([unflagged], "all.zip")]) expect(await namesIn(file)).toEqual(["Zoë"]);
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

test("a partner's details and a link quoted in a comment are not taken for the student's", async () => {
  const sheet = [
    "Tutor name,Name,Lab partner's email,Email,Link,Comment",
    `Dr X,Ann,bo@school.example,ann@school.example,${link},Compare ${other}`,
    `Dr X,Bo,ann@school.example,bo@school.example,${other},`,
  ];
  expect(await rowsIn(fileOf(sheet.join("\n")))).toMatchObject([
    { sender: { name: "Ann", email: "ann@school.example" }, note: "" },
    { sender: { name: "Bo", email: "bo@school.example" }, note: "" },
  ]);
});
