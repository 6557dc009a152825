import { gzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { readFileText } from "@/app/_shared/ui/file-text";

const lesson = "name: São Paulo\nacts: []\n";
const utf16 = Buffer.from(`\ufeff${lesson.replaceAll("\n", "\r\n")}`, "utf16le");
const read = (bytes: Uint8Array, longest = 1000) =>
  readFileText(new Blob([new Uint8Array(bytes)]), longest, "too long");

test("reads plain, gzipped and UTF-16 files, and rejects oversized and zip files", async () => {
  for (const bytes of [Buffer.from(lesson), gzipSync(lesson), utf16, gzipSync(utf16)])
    expect(await read(bytes)).toEqual({ ok: true, value: lesson });
  const long = Buffer.alloc(100_000, "a");
  for (const bytes of [long, gzipSync(long)])
    expect(await read(bytes)).toEqual({ ok: false, error: "too long" });
  expect(await read(Buffer.from("PK\u0003\u0004"))).toMatchObject({ error: expect.stringContaining("zip") });
});
