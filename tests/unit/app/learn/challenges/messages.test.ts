import { expect, test } from "vitest";
import { readHandIns } from "@/app/(learn)/challenges/_components/review/hand-ins";
import { nameOf, reviewCsv, rowsOf } from "@/app/(learn)/challenges/_components/review/rows";
import { setsIn } from "@/app/(learn)/challenges/_components/review/set-choice";
import { itemsWithIds } from "@/lib/teaching/challenge/homework/course";
import { linkWith, submissionWith } from "../../../../support/submissions";

/** The link of the nth student, for a set of two items. It is told from the others by its year. */
async function linkOf(n: number, name = "", set = "split-brain,trip"): Promise<string> {
  const link = await linkWith({ name, createdAt: `202${n}-12-01T10:00:00.000Z` });
  return link.replace("#", `?set=${set}#`);
}
const items = itemsWithIds(["split-brain", "trip"]);
const links = await Promise.all([1, 2, 3, 4].map((n) => linkOf(n)));
const [a = "", b = "", c = "", d = ""] = links;
const rowsIn = async (text: string) => rowsOf(await readHandIns(text, [], 100), items);

/** Each row's name, or "?" for none. Fails unless the rows are the links from the first on, each once. */
async function namesIn(text: string): Promise<string> {
  const rows = await rowsIn(text);
  const pasted = Math.max(2, links.filter((link) => text.includes(link)).length);
  expect(rows.map(({ createdAt }) => createdAt?.[3]).join("")).toBe("1234".slice(0, pasted));
  return rows.map((row) => nameOf(row).replace(/^No name.*/, "?")).join("|");
}
const wrapped = (link: string) => link.replace(/.{40}/g, "$&\n");
const escaped = (link: string) =>
  `https://scan.example/?url=${encodeURIComponent(link)}&data=05%7C&reserved=0`;

test.each([
  ["before the link", `Ana Lee: ${a}\nBo Ito: ${b}`],
  ["before the link, after a comma", `Ana Lee, ${a}\nBo Ito, ${b}`],
  ["in a numbered list", `1. Ana Lee - ${a}\n2) Bo Ito – ${b}`],
  ["after the link", `${a} - Ana Lee\n${b} (Bo Ito)`],
  ["before one link and after another", `Ana Lee ${a}\n${b} Bo Ito`],
  ["before two links on a line", `Ana Lee: ${a}, Bo Ito: ${b}`],
  ["after two links on a line", `${a} Ana Lee ${b} Bo Ito`],
  ["above the link", `Ana Lee\n${a}\nBo Ito\n${b}`],
  ["below the link", `${a}\nAna Lee\n${b}\nBo Ito`],
  ["above one link and below another", `Ana Lee\n${a}\n\n${b}\nBo Ito`],
  ["above a greeting", `Ana Lee\nHi Prof! ${a}\nBo Ito\nHello, mine is ${b}`],
  ["in fields", `Name: Ana Lee\nLink: ${a}\nName: Bo Ito\nLink: ${b}`],
  ["in an introduction", `Hi, my name is Ana Lee and my link is ${a}\nHello! This is Bo Ito.\n${b}`],
  [
    "in a sign-off",
    `Hi Prof, here is my link\n${a}\nThanks, Ana Lee\n\nHi Prof, here is my link\n${b}\nThanks, Bo Ito`,
  ],
  [
    "in a sign-off, with a comma on every line",
    `Hi Prof, here is my link: ${a}\nThanks, Ana Lee\nHi Prof, ${b}\nCheers, Bo Ito`,
  ],
  ["in a sign-off on the link's line", `Hi, ${a}. Thanks, Ana Lee\nHi, ${b} thanks! Bo Ito`],
  ["in a sign-off above the link", `Hi, link below. Thanks, Ana Lee\n${a}\nHi\n${b}\nThanks, Bo Ito`],
  [
    "above a signature",
    `Dear Dr Wu,\r\n\r\n${a}\r\n\r\nKind regards,\r\nAna Lee\r\nComputer Science\r\n\r\n${b}\r\n\r\nBest,\r\n\r\nBo Ito\r\nSent from my iPhone`,
  ],
  [
    "in mail headers",
    `From: Ana Lee <ana@school.example>\nSent: Monday, January 4, 2027 10:01\nTo: Dee Wu\nSubject: Week Three\n\nHi,\n${a}\nThanks, Ana\n\nFrom: "Bo Ito" <bo@school.example>\nTo: Dee Wu\n\n${b}\nComputer Science`,
  ],
  [
    "in Gmail's page",
    `Ana Lee <ana@school.example>\nMon 10:01\nto me\n\nHi\n${a}\n\nBo Ito <bo@school.example>\nJan 4, 2027, 10:05 AM (1 day ago)\nto me\n\n${b}`,
  ],
  [
    "in replies above and below the teacher's mail",
    `${a}\nThanks, Ana Lee\n\nOn Mon, 4 Jan 2027 at 09:00, Dee Wu <dw2@school.example> wrote:\n> Do https://lab.example/challenges?set=split-brain,trip\n> Thanks, Dee Wu\n\nFrom: Bo Ito\nOn 4 Jan 2027, at 09:00, Dee Wu wrote:\n> Send your link.\n> Thanks, Dee Wu\n\n${b}`,
  ],
  [
    "in the teacher's replies",
    `Got it.\nThanks, Dee Wu\n\nOn Mon, Jan 4, 2027 at 9:00 AM Ana Lee <\nal2@school.example> wrote:\n\n> ${wrapped(a).replaceAll("\n", "\n> ")}\n\nAm 04.01.27 um 09:00 schrieb Bo Ito:\n> ${b}`,
  ],
  [
    "in WhatsApp",
    `[04/01/2027, 10:01:22] Ana Lee: hi, here it is\n${a}\n[04/01/2027, 10:02:00] Cy Oz: late, sorry\n1/4/27, 10:03\u202fAM - Bo Ito: mine, ${b}`,
  ],
  ["in Slack", `Ana Lee\n  10:01 AM\n${a}\nCy Oz  10:02 AM\nnot yet\nBo Ito  [10:03 AM]\nDone: ${b}`],
  ["in Telegram", `Ana Lee, [4 Jan 2027 at 10:01:02]:\n${a}\nBo Ito, [04.01.2027 10:03]\n${b}`],
  [
    "in Moodle's forum",
    `by Ana Lee - Monday, 4 January 2027, 10:01 AM\n${a}\nby Bo Ito - Monday, 4 January 2027, 11:01\n${b}`,
  ],
  ["above a time", `Ana Lee\nMonday 10:01\n${a}\n\nBo Ito\nYesterday 9:15 PM\n${b}`],
  [
    "above recipients and unknown words",
    `From: Ana Lee\nCc: Cy <c@x>,\n Di <d@x>\n${a}\nFrom: Bo Ito\nVoici: ${b}`,
  ],
  ["in Discord", `Ana Lee — Today at 10:01\n${a}\nBo Ito — 04/01/2027 10:03\n${b}`],
  ["in Teams", `[Yesterday 10:01] Ana Lee\n${a}\n[10:03 AM] Bo Ito\nhere\n${b}`],
  ["in Zoom", `10:01:02 From Ana Lee to Everyone:\n\t${a}\n10:01:09\t From  Bo Ito : ${b}`],
  [
    "in HTML",
    `<p>Ana Lee: <a href="${a}" target="_blank">${a}</a></p><p><a href="${b}">my link</a><br>Thanks, Bo Ito</p>`,
  ],
  ["in Markdown", `- **Ana Lee**: [${a}](${a})\n- [homework](${b}) - Bo Ito`],
  ["around wrapped links", `Ana Lee: ${wrapped(a)}\n${wrapped(b)} Bo Ito`],
  ["around a mail scanner's links", `Ana Lee: ${escaped(a)}\n${escaped(b)} - Bo Ito`],
  ["in a sheet whose links are not quoted", `Name,Link,Group\nAna Lee,${a},1\nBo Ito,${b},2`],
])("a name %s is its link's name", async (_, text) => {
  expect(await namesIn(text)).toBe("Ana Lee|Bo Ito");
});

test.each([" ", ",", ", ", ";", "\t", " and ", ""])(
  "links separated by %j on a line all count",
  async (by) => {
    expect(await namesIn(`${a}${by}${b}\n${c}${by}${d}`)).toBe("?|?|?|?");
  },
);

test.each([
  [`Ana: ${a} ${b}\nBo: ${c}, ${d}`, "Ana|Ana|Bo|Bo"],
  [`Ana,${a},Bo,${b}\nCy,${c},Di,${d}`, "Ana|Bo|Cy|Di"],
  [`Name,First try,Second try\nAna,${a},${b}\nBo,${c},${d}`, "Ana|Ana|Bo|Bo"],
  [`Name,Link,Partner's link\nAna,${a},${b}\nBo,${b},${a}`, "Ana|Bo"],
  [`From: Dee Wu\nAna\n${a}\nBo\n${b}`, "Ana|Bo"],
  [`From: Ana\n${a}\nand the fixed one:\n${b}`, "Ana|Ana"],
  [
    `josé garcía: ${a}\n佐々木太郎：${b}\nJan van der Berg ${c}\ndi@school.example ${d}`,
    "josé garcía|佐々木太郎|Jan van der Berg|di@school.example",
  ],
  [`Lee, Ana: ${a}\nO’Neil-Ito, Bo: ${b}`, "Lee, Ana|O’Neil-Ito, Bo"],
  [`Ana\n${a}\nthanks\nBo\n${b}`, "Ana|Bo"],
  [`41001: ${a}\nTeam 3: ${b}\nCy Oz (41003): ${c}\nDi Wu 41004 ${d}`, "41001|Team 3|Cy Oz|Di Wu"],
])("several links and unusual names are told apart (%#)", async (text, names) => {
  expect(await namesIn(text)).toBe(names);
});

test.each([
  [`Ana: ${a}\n${b}`, "Ana|?"],
  [`Aufgabe: ${a}\nDevoir : ${b}\nTarea: ${c}`, "?|?|?"],
  [`Ana\n${a}\nBo\n${b}\nCy`, "?|?"],
  [`Hi Prof, ${a}\nHere is my link: ${b} Thanks!`, "?|?"],
  [`Hi\n${a}\nHi, I have no link yet.\nThanks, Cy\nHi\n${b}`, "?|?"],
  [`From: Ana\n${a}\n\nHi Prof,\n${b}`, "Ana|?"],
  [`${a}\n> Send your link.\n> Thanks, Dee\n${b}\nThanks Professor`, "?|?"],
  [`Ana: ${a} and this is from a friend ${b}`, "Ana|?"],
  [`Hi Dee, ${a}\nThanks Dee!\nAttempt 2: ${b}`, "?|?"],
  [`Ana: ${a}\nThanks, Ana\n${b}`, "Ana|?"],
  [`Name,Link\nAna,${a}\nBo,${b}\nCy,${c}\n${d}`, "Ana|Bo|Cy|?"],
])("a link gets no name that may be somebody else's (%#)", async (text, names) => {
  expect(await namesIn(text)).toBe(names);
});

test("the name in a link wins over the message's, and a different one is noted", async () => {
  const [ana, bo] = await Promise.all([linkOf(1, "Ana Lee"), linkOf(2, "Bo Ito")]);
  expect(await rowsIn(`Hi Prof, ${ana}\nThanks, Ana\nCy: ${bo}`)).toMatchObject([
    { name: "Ana Lee", note: "" },
    { name: "Bo Ito", note: "The message names “Cy”." },
  ]);
});

test("a message's name reaches the CSV, but not as typed", async () => {
  const [, line] = reviewCsv(await rowsIn(`Ana: ${a}`), [], new Map(), 1).split("\r\n");
  expect(line).toBe("Ana,Line 1: Ana,2021-12-01T10:00:00.000Z,,0,0,1,,,,0");
});

test.each([
  ["a message", a],
  ["a wrapped message", wrapped(a)],
  ["a mail scanner's link", escaped(a)],
  ["a mail's source", a.replace("=", "=3D")],
  ["a link with a tracker", a.replace("#", "&utm_source=chat#")],
  ["a sheet", `Name,Link\nAna,"${a}"`],
])("the homework set is read from %s", async (_, text) => {
  expect(await readHandIns(text, [], 10)).toMatchObject([{ set: ["split-brain", "trip"] }]);
});

test("files name their set, and a hand-in for another set is flagged", async () => {
  const sets = [{ set: ["trip", "split-brain"] }, { set: ["split-brain", "trip"] }, { set: ["trip"] }, {}];
  const files = sets.map(
    (set, n) => new File([JSON.stringify(submissionWith({ name: `Student ${n}`, ...set }))], "progress.json"),
  );
  const received = await readHandIns("", files, 10);
  expect(setsIn(received)).toMatchObject([{ ids: ["split-brain", "trip"], count: 2 }, { ids: ["trip"] }]);
  expect(rowsOf(received, items).map(({ note }) => note)).toEqual([
    "",
    "",
    "Made for a different set: Grow-only set (G-Set).",
    "",
  ]);
});

test("the set inside a link wins over an edited address", async () => {
  const link = (await linkWith({ set: ["split-brain", "trip"] })).replace("#", "?set=trip#");
  expect(setsIn(await readHandIns(link, [], 10))).toMatchObject([{ ids: ["split-brain", "trip"] }]);
});
