import { err, type Result } from "@/lib/kernel/result";
import { isGzip } from "@/lib/simulator/formats/parse/text";
import { unpack } from "./unpack";

/** Reads a file as text, decompressing gzip. Fails with `tooLongMessage` above `maxBytes`, compressed or not. */
export async function readFileText(
  file: Blob,
  maxBytes: number,
  tooLongMessage: string,
): Promise<Result<string, string>> {
  if (file.size > maxBytes) return err(tooLongMessage);
  const { decodeFile } = await import("@/lib/simulator/formats/parse/decode");
  if (!isGzip(new Uint8Array(await file.slice(0, 2).arrayBuffer())))
    return decodeFile(new Uint8Array(await file.arrayBuffer()));
  const unpacked = await unpack(file, "gzip", maxBytes);
  return unpacked.end === "too long" ? err(tooLongMessage) : decodeFile(unpacked.bytes);
}
