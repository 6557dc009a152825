import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { createSinglebyteEncoder } from "@exodus/bytes/single-byte.js";
import fc from "fast-check";
import { afterAll, expect, test } from "vitest";
import { parseFile, readText } from "@/lib/cli/command-line";
import { readHistories } from "@/lib/simulator/formats/histories/read-histories";
import { decodeFile } from "@/lib/simulator/formats/parse/decode";
import { readDocument, readYaml } from "@/lib/simulator/formats/parse/document";
import { readEdn } from "@/lib/simulator/formats/parse/edn";
import { parseJson } from "@/lib/simulator/formats/parse/json";

const folder = mkdtempSync(join(tmpdir(), "reading-"));
afterAll(() => rmSync(folder, { recursive: true }));

function writeTempFile(name: string, bytes: Uint8Array | string): string {
  writeFileSync(join(folder, name), bytes);
  return join(folder, name);
}

const scenario = '{\n  "name": "São Paulo",\n  "sites": ["mumbai"]\n}\n';
const utf16 = (text: string) => Buffer.from(text, "utf16le");

test("a file parses identically across encodings, line endings, compression and pasted formatting", () => {
  const variants: Readonly<Record<string, Uint8Array | string>> = {
    "plain.json": scenario,
    "notepad.json": `\ufeff${scenario.replaceAll("\n", "\r\n")}`,
    "powershell.json": utf16(`\ufeff${scenario}`),
    "no-mark.json": utf16(scenario),
    "big-endian.json": utf16(`\ufeff${scenario}`).swap16(),
    "old-mac.json": scenario.replaceAll("\n", "\r"),
    "old-windows.json": Buffer.from(scenario, "latin1"),
    "packed.json.gz": gzipSync(scenario),
    "no-name.yaml": scenario,
    "chat.json": `\`\`\`json\n${scenario}\`\`\`\n`,
    "web-page.yaml": "name:\u00a0São Paulo\nsites:\n\u00a0 - mumbai\n",
    "web-key.yaml": "name:\u00a0São Paulo\nsites: [mumbai]\n",
  };
  for (const [name, bytes] of Object.entries(variants)) {
    expect(parseFile(writeTempFile(name, bytes)), name).toEqual({ ok: true, value: JSON.parse(scenario) });
  }
});

test("binary files are rejected, and truncated files are read up to the truncation", () => {
  expect(decodeFile(Buffer.from("PK\u0003\u0004…"))).toMatchObject({ error: expect.stringContaining("zip") });
  expect(decodeFile(Buffer.from([1, 2, 3, 0, 0, 0]))).toMatchObject({ ok: false });
  expect(decodeFile(Buffer.from("Zoë café").subarray(0, -1))).toEqual({ ok: true, value: "Zoë caf" });
  const lines = Array.from({ length: 2000 }, (_, i) => `{"n":${i * 7919}}`).join("\n");
  const cut = readText(writeTempFile("cut.gz", gzipSync(lines).subarray(0, 3000)));
  if (!cut.ok) throw new Error(cut.error);
  expect(cut.value.length).toBeGreaterThan(1000);
  expect(lines.startsWith(cut.value)).toBe(true);
  expect(readText(join(folder, "nowhere"))).toMatchObject({ error: expect.stringContaining("ENOENT") });
});

/** Each name, and its Windows-1252 bytes. */
const accentedNames = {
  José: "Jos\xe9",
  Müller: "M\xfcller",
  Åsa: "\xc5sa",
  Nuñez: "Nu\xf1ez",
  François: "Fran\xe7ois",
  Šimon: "\x8aimon",
  "O’Brien": "O\x92Brien",
};

test.each(Object.entries(accentedNames))(
  "a file whose only accent is in %s opens as Excel and Notepad save it",
  (name, ansi) => {
    const longList = `Name,ID\n${"Ann Lee,41001\n".repeat(30_000)}`;
    for (const template of ["%", "Name,ID\n%,1\n", '{"name":"%"}', `${longList}%,1\n`]) {
      const text = template.replace("%", name);
      const files = {
        "UTF-8": Buffer.from(text),
        "UTF-8 with BOM": Buffer.from(`\ufeff${text}`),
        "UTF-16 LE": utf16(`\ufeff${text}`),
        "UTF-16 BE": utf16(`\ufeff${text}`).swap16(),
        ANSI: Buffer.from(template.replace("%", ansi), "latin1"),
      };
      for (const [encoding, bytes] of Object.entries(files))
        expect(decodeFile(bytes), encoding).toEqual({ ok: true, value: text });
    }
  },
);

/** Links and English headings are most of such a file, and the names may begin late in it. */
function sheetsWith(names: readonly string[]): readonly string[] {
  const link = `https://faultline.example/challenges#${gzipSync(String(names)).toString("base64url").repeat(9)}`;
  const rows = (cell: string) => names.map((name) => `${name},${cell}\n`).join("");
  return [
    `Student,ID,Section,Homework (12)\n${rows("41001,CS 340,")}`,
    `Name,Link\n${rows(link)}`,
    `Name,ID\n${"Ann Lee,41001\n".repeat(3000)}${rows("41002")}`,
  ];
}

test.each([
  ["windows-1250", "Łukasz Wójcik, Małgorzata Dąbrowska, Paweł Zieliński, Grażyna Kęsik"],
  ["windows-1250", "Jiří Dvořák, Zdeněk Černý, Kateřina Růžičková, Tomáš Němec"],
  ["windows-1251", "Иван Петров"],
  ["windows-1253", "Γιώργος Παπαδόπουλος"],
  ["windows-1254", "Ayşe Yılmaz, İbrahim Doğan, Barış Aydın, Çağla Şahin"],
  ["windows-1255", "דוד כהן"],
  ["windows-1256", "محمد علي"],
  ["windows-1257", "Jānis Bērziņš, Līga Kalniņa, Mārtiņš Liepiņš"],
  ["windows-874", "สมชาย ใจดี"],
])("a sheet in %s is refused instead of misread: %s", (encoding, names) => {
  for (const text of sheetsWith(names.split(", ")))
    expect(decodeFile(createSinglebyteEncoder(encoding)(text))).toEqual({
      ok: false,
      error: expect.stringContaining("save it as UTF-8"),
    });
});

test.each([
  "Jürgen Weiß, Björn Schäfer, Käthe Größl",
  "François Lefèvre, Amélie Côté, Jérôme Noël",
  "José Muñoz, María Ibáñez, João Conceição",
  "Søren Kjær, Åsa Lindström, Päivi Jääskeläinen",
  "“Saved” – it’s €5…",
])("a sheet in Windows-1252 opens: %s", (names) => {
  for (const text of sheetsWith(names.split(", ")))
    expect(decodeFile(createSinglebyteEncoder("windows-1252")(text))).toEqual({ ok: true, value: text });
});

test("Shift JIS, and invalid bytes after a byte order mark, are refused with the cause", () => {
  const shiftJis = Buffer.from("Name,ID\n\x8e\x52\x93\x63 \x82\xbd\x82\xeb\x82\xa4,1\n", "latin1");
  expect(decodeFile(shiftJis)).toMatchObject({ error: expect.stringContaining("save it as UTF-8") });
  const mixed = Buffer.from("\xef\xbb\xbfName,ID\nJos\xe9,1\n", "latin1");
  expect(decodeFile(mixed)).toMatchObject({ error: expect.stringContaining("not valid UTF-8") });
});

test("damaged JSON gives the same value as JSON.parse, or an error with a line", () => {
  const insertion = fc.constantFrom("", ...'{}[],:"\\/*-+.0eu \t\n\v\f\0\u00a0\u2028\ufeff');
  fc.assert(
    fc.property(
      fc.json({ maxDepth: 3 }),
      fc.nat(),
      fc.nat(2),
      insertion,
      (json, place, removed, inserted) => {
        const at = place % (json.length + 1);
        const text = json.slice(0, at) + inserted + json.slice(at + removed);
        const read = parseJson(text);
        if (read.ok) return void expect(read.value).toEqual(JSON.parse(text));
        expect(() => JSON.parse(text)).toThrow();
        expect(read.error).toMatch(/^expected JSON: line [12]: expected .+$/);
      },
    ),
    { numRuns: 5_000 },
  );
});

test("JSON may nest 64 deep, and a key named __proto__ is data", () => {
  const nested = (depth: number) => "[".repeat(depth) + "]".repeat(depth);
  expect(parseJson(nested(64)).ok).toBe(true);
  for (const depth of [65, 100_000])
    expect(parseJson(nested(depth))).toMatchObject({ error: expect.stringContaining("at most 64 deep") });
  expect(JSON.stringify(parseJson('{"__proto__":{"a":1}}'))).toContain('{"__proto__":{"a":1}}');
});

test("JSON and YAML errors give the line and the expected token", () => {
  const broken: readonly (readonly [string, number, string])[] = [
    ['{\n  "a": 1,\n}', 3, "a key in double quotes, found }"],
    ["[1,\n2,\n]", 3, "a value, found ]"],
    ['{"a": 1\n "b": 2}', 2, '"," or the closing bracket, found "'],
    ['{"a" 1}', 1, '":" after a key, found 1'],
    ['{"a": [1, 2}', 1, '"," or the closing bracket, found }'],
    ['{"a": "C:\\data"}', 1, "a string"],
    ['{"a": "b\n"}', 1, "a string"],
    ['{"a": 1} 2', 1, "the end of the input, found 2"],
    ["{\n'a': 1}", 2, "need straight double quotes), found '"],
    ['{\n// mine\n"a": 1}', 2, "no comments"],
    ['{"a": \u001b}', 1, "found U+001B"],
    ['{"a": [', 1, "found the end"],
  ];
  for (const [text, line, expected] of broken) {
    expect(() => JSON.parse(text), text).toThrow();
    const error = expect.stringMatching(new RegExp(`^expected JSON: line ${line}: expected `));
    expect(parseJson(text), text).toEqual({ ok: false, error });
    expect(parseJson(text), text).toMatchObject({ error: expect.stringContaining(expected) });
  }
  expect(readYaml("say: Yes -\u00a0no")).toEqual({ ok: true, value: { say: "Yes -\u00a0no" } });
  expect(readYaml('// mine\n{"a": 1}')).toMatchObject({ error: expect.stringContaining("JSON: line 1: ") });
  expect(readDocument("name: Tab\nsites:\n  - mumbai\n\t- pune\n")).toMatchObject({
    error: expect.stringContaining("line 4: "),
  });
});

test("EDN comments, tags, sets, characters and trailing whitespace are parsed", () => {
  const text = `; a comment
[{:process 0, :value #{1 "two"}} #_{:not "here"}
 #jepsen.history.Op{:process :nemesis :value {0 10N} :error \\a}, (:x 1.5e3 nil 12345678901234567890)]`;
  expect(readEdn(`${text}${" \n".repeat(1000)}`)).toEqual({
    ok: true,
    value: {
      values: [
        { value: { ":process": 0, ":value": [1, "two"] }, line: 2 },
        { value: { ":process": ":nemesis", ":value": { 0: 10 }, ":error": "\\a" }, line: 3 },
        // Top-level brackets are ignored, and an unsafe integer stays a string.
        ...[":x", 1500, null, "12345678901234567890"].map((value) => ({ value, line: 3 })),
      ],
      truncatedLine: null,
    },
  });
  expect(readEdn('{:a "x\\n\\u0041\\"" :b "two\nlines"}')).toMatchObject({
    value: { values: [{ value: { ":a": 'x\nA"', ":b": "two\nlines" } }] },
  });
});

test("JSON array members are identified by line, as in Jepsen's history.edn", () => {
  const array = '[{"a": [1,\n2]},\n\n {"b": "x,\\"]\\n"}, [3], 4\n,5]';
  const values = JSON.parse(array);
  expect(readDocument(array)).toEqual({
    ok: true,
    value: { is: "lines", values, lineNumbers: [1, 4, 4, 4, 5], truncatedLine: null },
  });
  const history = ["invoke", "ok"].map((type) => JSON.stringify({ process: 0, type, f: "read", value: 7 }));
  const read = readHistories(`[\n  ${history.join(",\n  ")}\n]`);
  expect(read.ok && read.value.subjects[0]?.checkers[0]?.().text).toContain("read 7 (line 2)");
});

test("a truncated last line is skipped and reported, but a malformed line is an error", () => {
  const edn = [0, 1, 2].map((value) => `{:process 0, :type :invoke, :f :write, :value ${value}}\n`);
  expect(readEdn(edn.join("").slice(0, -9))).toMatchObject({
    value: { values: { length: 2 }, truncatedLine: 3 },
  });
  expect(readEdn(edn.join("").replace("0}", "0 "))).toMatchObject({
    error: expect.stringContaining("line 1"),
  });
  const lines = ['{"a":1}', '{"a":2}', '{"a":3}'].join("\n");
  expect(readDocument(lines.slice(0, -2))).toMatchObject({
    value: { values: { length: 2 }, truncatedLine: 3 },
  });
  const last = '{"a":["b\\"",12]}';
  for (let end = 1; end < last.length; end += 1)
    expect(readDocument(`${lines}\n${last.slice(0, end)}`)).toMatchObject({ value: { truncatedLine: 4 } });
  // A malformed last line is not truncated: skipping it could change the verdict.
  for (const [broken, line] of [
    [lines.replace("2}", "2"), 2],
    [lines.replace("3}", "3,}"), 3],
    [`${lines},`, 3],
  ] as const)
    expect(readDocument(broken)).toMatchObject({ error: expect.stringContaining(`line ${line}: expected`) });
});

test("malformed JSON is never parsed as EDN, and files that are not histories are rejected", () => {
  const history = '{"model": "cas-register", "initial": 0, "ops": [],}';
  expect(readHistories(history)).toMatchObject({ error: expect.stringContaining("expected JSON: line 1: ") });
  expect(readHistories(history.replace(",}", "}"))).toMatchObject({
    error: expect.stringContaining("at least one"),
  });
  expect(readHistories("name: A scenario\nsites: [mumbai]\ndurationMs: 2000")).toMatchObject({
    error: expect.stringContaining("scenario"),
  });
  expect(readHistories("Dear diary")).toMatchObject({ ok: false });
  for (const otherJepsenFile of [
    "{:valid? false, :linear {:valid? false}}",
    "0\t:invoke\t:read\tnil\n0\t:ok\t:read\t3\n",
  ])
    expect(readHistories(otherJepsenFile)).toMatchObject({ error: expect.stringContaining("history.edn") });
});
