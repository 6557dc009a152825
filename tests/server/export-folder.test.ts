import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { replaceExport } from "../../server/build/export-folder";

const base = mkdtempSync(join(tmpdir(), "faultline-export-test-"));
afterAll(() => rmSync(base, { recursive: true }));

function folderWith(files: Readonly<Record<string, string>>): string {
  const folder = mkdtempSync(join(base, "folder-"));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}
const read = (folder: string, name: string) => readFileSync(join(folder, name), "utf8");

test("an export replaces the previous one and keeps files that the user added or edited", () => {
  const target = folderWith({ "thesis.txt": "mine", "files/photo.jpg": "mine" });
  replaceExport(folderWith({ "index.html": "1", "files/old.js": "1", "edited.html": "1" }), target);
  writeFileSync(join(target, "edited.html"), "mine");
  replaceExport(folderWith({ "index.html": "2", "files/new.js": "2" }), target);
  expect(read(target, "index.html")).toBe("2");
  expect(readdirSync(join(target, "files")).sort()).toEqual(["new.js", "photo.jpg"]);
  for (const name of ["thesis.txt", "edited.html"]) expect(read(target, name)).toBe("mine");
});

test.each(["index.html", "files", ".faultline-export.json"])(
  "a foreign %s stops the export before any change",
  (name) => {
    const target = folderWith({ [name]: "mine" });
    const source = folderWith({ "a.html": "1", "index.html": "1", "files/a.js": "1" });
    expect(() => replaceExport(source, target)).toThrow(join(target, name));
    expect(readdirSync(target)).toEqual([name]);
    expect(read(target, name)).toBe("mine");
  },
);

test("an exported file that the user edited is not overwritten", () => {
  const target = folderWith({});
  replaceExport(folderWith({ "index.html": "1" }), target);
  writeFileSync(join(target, "index.html"), "mine");
  expect(() => replaceExport(folderWith({ "index.html": "2" }), target)).toThrow("index.html");
  expect(read(target, "index.html")).toBe("mine");
});

test("an export does not write through a symbolic link", () => {
  const [target, outside] = [folderWith({}), folderWith({})];
  symlinkSync(outside, join(target, "files"), "junction");
  expect(() => replaceExport(folderWith({ "files/a.js": "1" }), target)).toThrow("files");
  expect(existsSync(join(outside, "a.js"))).toBe(false);
});
