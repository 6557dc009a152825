import { err, type Result } from "@/lib/kernel/result";
import { isGzip, normaliseText } from "@/lib/simulator/formats/parse/text";
import { unpack } from "./unpack";

declare const FAULTLINE_SINGLE_FILE: true | undefined;

/** Reads a file as text, decompressing gzip. Fails with `tooLongMessage` above `maxBytes`, compressed or not. */
export async function readFileText(
  file: Blob,
  maxBytes: number,
  tooLongMessage: string,
): Promise<Result<string, string>> {
  if (file.size > maxBytes) return err(tooLongMessage);
  // A saved page reads only the traces that it writes itself, so it does without the detector's 1.2 MB of models.
  const decodeFile =
    typeof FAULTLINE_SINGLE_FILE === "undefined"
      ? (await import("@/lib/simulator/formats/parse/decode")).decodeFile
      : (bytes: Uint8Array) => normaliseText(new TextDecoder().decode(bytes));
  if (!isGzip(new Uint8Array(await file.slice(0, 2).arrayBuffer())))
    return decodeFile(new Uint8Array(await file.arrayBuffer()));
  const unpacked = await unpack(file, "gzip", maxBytes);
  return unpacked.end === "too long" ? err(tooLongMessage) : decodeFile(unpacked.bytes);
}
