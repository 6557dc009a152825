// Node 20's own TextDecoder reads Windows-1252 as Latin-1, which garbles ’, € and Š.
import { getBOMEncoding, TextDecoder } from "@exodus/bytes/encoding-lite.js";
import { windows1252fromString } from "@exodus/bytes/single-byte.js";
import { chardet } from "jschardet";
import { err, ok, type Result } from "../../../kernel/result";
import { maxDecompressedBytes, normaliseText } from "./text";

/** The encodings that Excel and Notepad write: the decoder's label for each of the detector's names. */
const labels: Readonly<Record<string, string>> = {
  ascii: "utf-8",
  "utf-8": "utf-8",
  "utf-8-sig": "utf-8",
  "utf-16": "utf-16",
  "utf-16-le": "utf-16le",
  "utf-16-be": "utf-16be",
  cp1252: "windows-1252",
};

const detection = {
  includeEncodings: Object.keys(labels),
  compatNames: false,
  // A file's only accent may be in its last line.
  maxBytes: maxDecompressedBytes,
};

const singleBytePages = ["cp1250", "cp1251", "cp1252", "cp1253", "cp1254", "cp1255", "cp1256", "cp1257"];
const codePages = {
  includeEncodings: [...singleBytePages, "cp874", "cp932", "cp949", "gb18030", "big5hkscs"],
  compatNames: false,
  ignoreThreshold: true,
};
/** Characters outside ASCII, with their neighbours in the word. */
const accents = /[@-~]{0,3}(?:[^\0-\x7f]+[@-~]{0,3}){1,40}/g;
/** Windows-1250's ł, ą, ż, ľ and ş are symbols in Windows-1252, which the detector does not hold against it. */
const symbolInWord = /[£ª¯¹³¼¾][a-z]|[a-z][¿º][a-z]|[a-z]{3}³/;

/**
 * Decodes UTF-8, UTF-16 or Windows-1252. Errors are user-facing messages. The detector's models take 700 KB
 * compressed, so pages import this module lazily.
 */
export function decodeFile(bytes: Uint8Array): Result<string, string> {
  const text = decodeText(bytes);
  return text.ok ? normaliseText(text.value) : text;
}

function decodeText(bytes: Uint8Array): Result<string, string> {
  const { encoding, mimeType } = chardet.detect(bytes, detection);
  if (mimeType === "application/zip") return err("This is a zip archive: extract it first");
  if (encoding === null) return err("This is not a text file: it contains invalid characters");
  // The detector does not report the byte order that a mark gives.
  const decoder = new TextDecoder(getBOMEncoding(bytes) ?? labels[encoding], { fatal: true });
  let text: string;
  try {
    // Streaming drops the incomplete last character of a truncated file.
    text = decoder.decode(bytes, { stream: true });
  } catch {
    return err(`This file is damaged: it is not valid ${decoder.encoding.toUpperCase()}`);
  }
  if (encoding !== "cp1252" || isWestern(text)) return ok(text);
  return err("This file's encoding is unclear or unsupported: save it as UTF-8");
}

/**
 * False if another code page explains the bytes of this Windows-1252 text more than twice as well. Only the accents are
 * scored, since links and English headings drown them out. They are joined by a character that no language uses.
 */
function isWestern(text: string): boolean {
  const words = text.match(accents);
  if (words === null) return true;
  if (words.some((word) => symbolInWord.test(word))) return false;
  const sample = ["", ...words, ""].join("\x7f");
  const bytes = windows1252fromString(sample);
  const guesses = chardet.detectAll(bytes, codePages);
  const best = Math.max(...guesses.map(({ confidence }) => confidence));
  return guesses.some(
    ({ encoding, confidence }) =>
      encoding !== null &&
      confidence >= best / 2 &&
      singleBytePages.includes(encoding) &&
      new TextDecoder(encoding).decode(bytes) === sample,
  );
}
