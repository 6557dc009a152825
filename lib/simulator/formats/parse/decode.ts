// Node 20's own TextDecoder reads Windows-1252 as Latin-1, which garbles ’, € and Š.
import { getBOMEncoding, TextDecoder } from "@exodus/bytes/encoding-lite.js";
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

/**
 * Detected only to be refused. The other single-byte code pages are no candidates, because in a short file the
 * detector often prefers them to Windows-1252.
 */
const eastAsianCodePages = ["cp932", "cp949", "gb18030"];

const detection = {
  includeEncodings: [...Object.keys(labels), ...eastAsianCodePages],
  compatNames: false,
  // A file's only accent may be in its last line.
  maxBytes: maxDecompressedBytes,
};

/** Decodes a text file. The detector's models take 700 KB compressed, so pages import this module lazily. */
export function decodeFile(bytes: Uint8Array): Result<string, string> {
  const text = decodeText(bytes);
  return text.ok ? normaliseText(text.value) : text;
}

/** Decodes UTF-8, UTF-16 or Windows-1252. Errors are user-facing messages. */
export function decodeText(bytes: Uint8Array): Result<string, string> {
  const { encoding, mimeType } = chardet.detect(bytes, detection);
  if (mimeType === "application/zip") return err("This is a zip archive: extract it first");
  if (encoding === null) return err("This is not a text file: it contains invalid characters");
  const label = labels[encoding];
  if (label === undefined) return err("This file's encoding is unclear or unsupported: save it as UTF-8");
  // The detector does not report the byte order that a mark gives.
  const decoder = new TextDecoder(getBOMEncoding(bytes) ?? label, { fatal: true });
  try {
    // Streaming drops the incomplete last character of a truncated file.
    return ok(decoder.decode(bytes, { stream: true }));
  } catch {
    return err(`This file is damaged: it is not valid ${decoder.encoding.toUpperCase()}`);
  }
}
