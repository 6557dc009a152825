import { expect, test } from "vitest";
import type { Sender } from "@/app/(learn)/_shared/progress/submission-link";
import {
  gradebookCsv,
  readGradebook,
  unusableColumns,
} from "@/app/(learn)/challenges/_components/review/gradebook";
import { type FillOptions, fillMarks } from "@/app/(learn)/challenges/_components/review/gradebook-marks";
import { readHandIns } from "@/app/(learn)/challenges/_components/review/hand-ins";
import { suggestIdentity } from "@/app/(learn)/challenges/_components/review/identity";
import { rowsOf } from "@/app/(learn)/challenges/_components/review/rows";
import { must } from "@/lib/kernel/assert";
import { err, ok } from "@/lib/kernel/result";
import { submissionWith } from "../../../../support/submissions";

type Given = Partial<Sender> & { readonly share: number | null; readonly isDamaged?: true };

const csv = (...lines: string[]) => `\ufeff${lines.join("\r\n")}\r\n`;
const moodle = (first = "", second = "") =>
  csv(
    "Identifier,Full name,Email address,Status,Grade,Maximum Grade,Grade can be changed,Last modified (grade),Feedback comments",
    `Participant 701,Ann Lee,a@school.example,Submitted,${first},20.00,Yes,-,"Good,\r\nthanks"`,
    `Participant 702,Ann Lee,b@school.example,Submitted,${second},20.00,Yes,-,`,
  );
const canvas = (first = "", second = "") =>
  csv(
    "Student;ID;SIS User ID;SIS Login ID;Section;Essay (7);Faultline (8);Current Score",
    ";;;;;Manual Posting;;",
    '"    Points Possible";;;;;1.000,00;10,00;(schreibgeschützt)',
    `Müller, Bo;31;32;bo;A;-1,50;${first};0,00`,
    `Ito, Cy;32;0099;cy;A;EX;${second};0,00`,
  );

/** The files to import, with a row for each student who is given a mark. */
const forMoodle = (first: string, second = "") =>
  csv(
    "Identifier,Full name,Grade,Last modified (grade)",
    ...(first ? [`Participant 701,Ann Lee,${first},-`] : []),
    ...(second ? [`Participant 702,Ann Lee,${second},-`] : []),
  );
const forCanvas = (first: string, second = "") =>
  csv(
    "Student;ID;SIS User ID;SIS Login ID;Section;Faultline (8)",
    ...(first ? [`Müller, Bo;31;32;bo;A;${first}`] : []),
    ...(second ? [`Ito, Cy;32;0099;cy;A;${second}`] : []),
  );

function fill(text: string, given: readonly Given[], options: Partial<FillOptions> = {}) {
  const read = readGradebook(text);
  if (!read.ok) throw new Error(read.error);
  const book = read.value;
  const assignment = must(book.assignments.at(-1), "an assignment");
  const received = given.map((each) => ({
    source: "Form",
    sender: { name: "", email: "", id: "", ...each },
    submission: each.isDamaged ? err("Damaged.") : ok(submissionWith({})),
  }));
  const filled = fillMarks(
    book,
    assignment,
    rowsOf(received, []),
    ({ number }) => given[number - 1]?.share ?? null,
    { matchesNames: false, replacesMarks: false, ...options },
  );
  return { ...filled, book, text: gradebookCsv(book, assignment, filled.points) };
}

test("Moodle's worksheet gets scaled marks by participant number or email", () => {
  const { text } = fill(moodle(), [
    { platform: "Moodle", name: "Ann Lee", id: "702", share: 2 / 3 },
    { email: "A@School.example", share: 0.1 },
  ]);
  expect(text).toBe(forMoodle("2", "13.33"));
});

test("Canvas's file names no other assignment, note, maximum or student, which its import would all write back", () => {
  const sheet = csv(
    "Student,ID,SIS Login ID,Section,Notes,Essay (7),Lab (8),Override Score",
    "Points Possible,,,,,10,4,",
    "Bo,31,bo,A,ill,,,70",
    "Cy,32,cy,A,,9,,",
  );
  expect(fill(sheet, [{ id: "bo", share: 1 }]).text).toBe(
    csv("Student,ID,SIS Login ID,Section,Lab (8)", "Bo,31,bo,A,4"),
  );
});

test("Moodle's file has no feedback, other marker's mark or other student, but the dates that its import needs", () => {
  const date = '"Monday, 4 January 2027, 9:05 AM"';
  const sheet = csv(
    "Identifier,Full name,Email address,Status,Marker 1,Grade,Maximum grade,Grade can be changed,Last modified (submission),Online text,Last modified (grade),Feedback comments",
    `Participant 1,Bo,bo@x,Submitted,3,,10,Yes,${date},my link,-,- good start`,
    `Participant 2,Cy,cy@x,No submission,,,10,Yes,-,,${date},`,
  );
  expect(fill(sheet, [{ email: "bo@x", share: 1 }]).text).toBe(
    csv(
      "Identifier,Full name,Grade,Last modified (submission),Last modified (grade)",
      `Participant 1,Bo,10,${date},-`,
    ),
  );
});

test("a zero is listed for entry by hand in Moodle, whose import skips it, and is written for Canvas", () => {
  const zeros = ["a", "b"].map((user) => ({ email: `${user}@school.example`, share: 0 }));
  expect(fill(moodle("", "7"), zeros, { replacesMarks: true })).toMatchObject({
    text: forMoodle(""),
    points: new Map(),
    byHand: ["Ann Lee (701)", "Ann Lee (702): 0 replaces 7."],
  });
  expect(fill(moodle("0.00", "7"), zeros).byHand).toEqual([]);
  expect(fill(canvas(), [{ id: "bo", share: 0 }])).toMatchObject({ text: forCanvas("0"), byHand: [] });
});

test("a mark that is already there is not written again, in case it has been changed since", () => {
  const { text, unchanged } = fill(canvas("10,00"), [{ id: "bo", share: 1 }], { replacesMarks: true });
  expect(text).toBe(forCanvas(""));
  expect(unchanged).toContain("Müller, Bo (31): Already marked 10,00. The hand-in earns 10.");
});

test("a translated, anonymous worksheet keeps its titles and decimal comma", () => {
  const sheet = csv(
    "ID,Stand,Bewertung,Bestwertung,Änderbar,Zuletzt geändert",
    'Teilnehmer/in701,Abgegeben,,"5,00",Ja,-',
  );
  expect(fill(sheet, [{ platform: "Moodle", name: "Teilnehmerin", id: "701", share: 0.5 }]).text).toBe(
    csv("ID,Bewertung,Zuletzt geändert", 'Teilnehmer/in701,"2,5",-'),
  );
});

test("Canvas's export offers each assignment, and its user IDs are not student numbers", () => {
  const { text, book, unmatched } = fill(canvas(), [
    { id: "32", share: 0.25 },
    { platform: "Canvas", id: "32", share: 0.5 },
    { platform: "Moodle", id: "32", share: 1 },
    { id: "31", share: 1 },
  ]);
  expect(book.assignments.map(({ maximum }) => maximum)).toEqual([1000, 10]);
  expect(text).toBe(forCanvas("2,5", "5"));
  expect(unmatched).toHaveLength(2);
});

test("Canvas's export with separate names loses its byte order mark", () => {
  const [header, row] = ["LastName,FirstName,ID,SIS Login ID,Section,Lab (1)", "Ito,Cy,32,cy,A,"];
  const { text } = fill(csv(header, "Points Possible,,,,,4", row), [{ id: "cy", share: 1 }]);
  expect(text).toBe(`${header}\r\n${row}4\r\n`);
});

test("namesakes and contradictory identifiers are listed, not marked", () => {
  const namesakes = fill(moodle(), [{ name: "Ann Lee", share: 1 }], { matchesNames: true });
  expect(namesakes.text).toBe(forMoodle(""));
  expect(namesakes.unmatched).toEqual(["Ann Lee (Form), mark 20: Could be Ann Lee (701) or Ann Lee (702)."]);
  expect(fill(canvas(), [{ email: "bo", id: "0099", share: 1 }]).text).toBe(forCanvas(""));
});

test("a name matches only on request, and only if its hand-ins agree", () => {
  const bo = { name: "bo müller", share: 1 };
  expect(fill(canvas(), [bo]).text).toBe(forCanvas(""));
  expect(fill(canvas(), [bo], { matchesNames: true })).toMatchObject({
    text: forCanvas("10"),
    toCheck: ["Müller, Bo (31): Matched by name only."],
  });
  expect(fill(canvas(), [bo, { ...bo, share: 0 }], { matchesNames: true }).text).toBe(forCanvas(""));
});

test("the highest hand-in counts, and a damaged or unchecked one is never a zero", () => {
  const damaged = { id: "bo", share: null, isDamaged: true } as const;
  const tries = [0.2, 0.8, 0.5].map((share) => ({ id: "bo", share }));
  expect(fill(canvas(), [...tries, damaged]).text).toBe(forCanvas("8"));
  expect(fill(canvas(), [damaged, { id: "cy", share: null }, { id: "cy", share: 0 }]).unchanged).toEqual([
    "Müller, Bo (31): The hand-in could not be read.",
    "Ito, Cy (32): Some answers could not be checked.",
  ]);
});

test("an existing mark is replaced only on request, and an excusal never", () => {
  const given = ["bo", "cy"].map((id) => ({ id, share: 1 }));
  expect(fill(canvas("3,00", "EX"), given).text).toBe(forCanvas(""));
  expect(fill(canvas("3,00", "EX"), given, { replacesMarks: true }).text).toBe(forCanvas("10"));
});

test("a student's text never becomes a formula", () => {
  const { text } = fill(canvas().replace("Ito, Cy", "=1+1,@A1"), [{ id: "cy", share: 1 }]);
  expect(text).toContain("\n'=1+1,'@A1;32;");
});

test.each(["", "0,00", "ten"])("a Canvas assignment out of %j is listed as unusable", (maximum) => {
  expect(unusableColumns(fill(canvas().replace("1.000,00", maximum), []).book)).toEqual(["Essay (7)"]);
});

test.each([
  ["neither Moodle", ""],
  ["neither Moodle", "Name,Link\nA,B"],
  [
    "any other platform",
    "OrgDefinedId,Username,Last Name,First Name,Lab,End-of-Line Indicator\n#71,#a,A,B,,#",
  ],
  ["Download grading worksheet", "First name,Last name,ID number,Institution,Email,Lab\nUser1,A,,,a@b,-"],
  ["in points", moodle().replaceAll("20.00", '"Fail\nPass"')],
  ["“Ito, Cy” has 7 cells", canvas().replace("0099;", "")],
])("an unusable file is refused: %s", (reason, text) => {
  expect(readGradebook(text)).toEqual(err(expect.stringContaining(reason)));
});

test("a mistyped ID does not give the mark to another student", () => {
  const { points, unmatched } = fill(canvas(), [{ name: "Bo Müller", id: "0099", share: 1 }]);
  expect(points.size).toBe(0);
  expect(unmatched).toEqual([
    "Bo Müller (Form), mark 10: The ID or email matches Ito, Cy (32), but the name matches Müller, Bo (31).",
  ]);
});

test("a mark that was handed in under an unknown name is listed for checking", () => {
  const { toCheck } = fill(canvas(), [
    { name: "Bo", id: "bo", share: 1 },
    { name: "Dee", id: "0099", share: 1 },
  ]);
  expect(toCheck).toEqual(["Ito, Cy (32): Handed in as “Dee”."]);
});

async function fillFromFiles(text: string, ...names: string[]) {
  const handIns = await readHandIns(
    "",
    names.map((name) => new File([""], name)),
    100,
  );
  const filled = fill(
    text,
    handIns.map(({ sender }) => ({ ...sender, share: 1 })),
  );
  const marked = filled.book.students.filter(({ line }) => filled.points.has(line));
  return { ...filled, ids: marked.map(({ platformId }) => Number(platformId)) };
}

const moodleFile = (prefix: string) => `${prefix}_assignsubmission_file_a.txt`;
const teams = csv(
  "Identifier,Full name,Status,Group,Grade,Maximum grade,Grade can be changed,Last modified (grade)",
  ...[
    "Ann Lee,,Team Red",
    "Bo O'Red,,R&D_1",
    "Cy Ito,,Team Red",
    "Di Wu,,Default group",
    "Ed Ay,,A/B",
    "Flo Oz,,AB",
  ].map((cells, index) => `Participant ${11 + index},${cells},,10,Yes,-`),
);

test.each([
  [["Team Red_12"], [11, 13]],
  [["Ramp;D 1_11"], [12]],
  [["Default group"], [14]],
  [["Team Red-Ann Lee_11"], [11]],
  [["Bo ORed_12"], [12]],
  [["Participant_12"], [12]],
  [["Team Lee_11"], []],
  [["Ann Lee_12"], []],
  [["AB_15"], []],
  [["Team Red_11", "Team Red_12"], []],
])("Moodle's files %j mark participants %j", async (prefixes, ids) => {
  expect((await fillFromFiles(teams, ...prefixes.map(moodleFile))).ids).toEqual(ids);
});

test("a group's number marks nobody if the worksheet's language hides the group column", async () => {
  const { ids, unmatched } = await fillFromFiles(
    teams.replace("Status,Group", "Tila,Ryhmä"),
    moodleFile("Team Red_12"),
  );
  expect(ids).toEqual([]);
  expect(unmatched.join()).toContain("The number matches Bo O'Red (12), but the name does not.");
});

test.each([
  ["team_32_31_text.html", [31]],
  ["team_32_LATE_31_link.html", [31]],
  ["team_32_LATE_31_9001_a.json", [31]],
  ["team_2_31_9001_a.json", [31]],
  ["team_32_31_9001_a.json", []],
  ["team_32_77_9001_a.json", []],
  ["müllerbo_31_32_1_a.json", [31]],
  ["müllerbo_31_9001_itocy_32_text.html", [31]],
  ["müllerbo_31_9001_itocy_32_1_2_a.json", [31]],
  ["müllerbo_31_32_text.html", []],
])("Canvas's file %s marks users %j", async (name, ids) => {
  expect((await fillFromFiles(canvas(), name)).ids).toEqual(ids);
});

test("Canvas's late and group files are listed", async () => {
  expect(
    (await fillFromFiles(canvas(), "müllerbo_LATE_31_text.html", "team_2_32_text.html")).toCheck,
  ).toEqual([
    "Müller, Bo (31): Handed in late.",
    "Ito, Cy (32): Handed in as “team_2”. If that is a group, check its other members’ marks.",
  ]);
});

test.each(["", "Workflow,"])("locked, draft and late rows are listed (extra column: %j)", async (extra) => {
  const sheet = csv(
    `Identifier,Status,Grade,Maximum Grade,${extra}Grade can be changed,Last modified (grade)`,
    `Participant 1,Submitted for grading - 1 day late,,10,${extra}No,-`,
    `Participant 2,Draft (not submitted),,10,${extra}Yes,-`,
    `Participant 3,Submitted for grading - 3 days late,,10,${extra}Yes,-`,
    `Participant 4,Submitted for grading,,10,${extra}Yes,-`,
  );
  expect(
    await fillFromFiles(sheet, ...[1, 2, 3, 4].map((id) => moodleFile(`Participant_${id}`))),
  ).toMatchObject({
    ids: [2, 3, 4],
    unchanged: [
      "Participant 1 (1): The grade is locked or overridden in Moodle. The hand-in earns 10. Moodle’s status is “Submitted for grading - 1 day late”.",
    ],
    toCheck: [expect.stringContaining("Draft (not submitted)"), expect.stringContaining("3 days late")],
  });
});

test.each(["First name,Last name", "Surname,First name", "Vorname,Nachname", "Prénom,Nom de famille"])(
  "a worksheet's columns %s are one name",
  (titles) => {
    const sheet = moodle()
      .replace("Full name", titles)
      .replace("Ann Lee", "Ann,Wu")
      .replace("Ann Lee", "Ann,Lee");
    const { points, toCheck } = fill(
      sheet,
      [
        { name: "Ann Lee", share: 0.5 },
        { id: "Wu", share: 1 },
      ],
      { matchesNames: true },
    );
    expect([...points]).toEqual([[2, 10]]);
    expect(toCheck).toEqual(["Ann Lee (702): Matched by name only."]);
  },
);

test.each([
  ["Your last name,Your first name", 1, 0],
  ["Forename,Surname", 0, 1],
  ["Name,Surname", 0, 1],
  ["Name,Vorname", 1, 0],
  ["First name and last name,Course", 0, -1],
  ["Full name,Surname", 0, -1],
])("a form's columns %s give the whole name", (titles, name, familyName) => {
  expect(suggestIdentity(titles.split(","), [["Ann", "Lee"]], 2)).toMatchObject({ name, familyName });
});

test.each([
  ["Üne, Stüdent", "Student Une"],
  ["T’wo, Student", "Student T'wo"],
  ["Three-Four, Student", "Student Three Four"],
  ["Garcia, Jose", "José García"],
  ["Größe, Jürgen", "Juergen Groesse"],
  ["Yıldız-Sørensen, Łukasz", "Lukasz Yildiz Sorensen"],
])("%s is suggested for %s, but not marked", (listed, name) => {
  const { points, unmatched } = fill(canvas().replace("Ito, Cy", listed), [{ name, share: 1 }], {
    matchesNames: true,
  });
  expect(points.size).toBe(0);
  expect(unmatched).toEqual([`${name} (Form), mark 10: No exact match. Could be ${listed} (32).`]);
});

test("a name without its accents still reveals a mistyped ID", () => {
  const sheet = canvas().replace("Ito, Cy", "Ito, Bo");
  expect(fill(sheet, [{ name: "Bo Muller", id: "0099", share: 1 }]).points.size).toBe(0);
});

test.each([
  ["41001", "41001.0", [10]],
  ["41001.0", "41001", [10]],
  ["41001", "41001,00", [10]],
  ["41", "41.000", []],
  ["41001", "41001.5", []],
])("the student ID %s, handed in as %s, gets the marks %j", (listed, id, marks) => {
  expect([...fill(canvas().replace("0099", listed), [{ id, share: 1 }]).points.values()]).toEqual(marks);
});

test("an ID that has lost its leading zeros is only suggested", () => {
  expect(fill(canvas(), [{ id: "99.0", share: 1 }]).unmatched.join()).toContain("Could be Ito, Cy (32).");
});

test.each([
  ["moved Moodle columns", moodle().replace(/(Identifier|Participant \d+),([^,]+)/g, "$2,$1")],
  ["moved Canvas columns", canvas().replace(/^([^;]*);([^;]*)/gm, "$2;$1")],
  ["titles in lower case", canvas().toLowerCase()],
  ["no date of the last grade", moodle().replace(/Last modified \(grade\),|-,/g, "")],
  ["a totals row", `${moodle()}Total,,,,0,40,,,`],
  ["a missing cell", canvas().replace("0099;", "")],
])("a gradebook with %s is refused as edited", (_, text) => {
  expect(readGradebook(text)).toEqual(err(expect.stringMatching(/looks edited.*fresh download/)));
});
