import { err, type Result } from "@/lib/kernel/result";
import { isGzip, textOf } from "@/lib/tools/reading/text";
import { inPieces, unpackedBytes } from "./fragment";

/** Reads a file as text, decompressing gzip. Fails with `tooLongMessage` above `maxBytes`, compressed or not. */
export async function textIn(file: Blob, longest: number, tooLong: string): Promise<Result<string, string>> {
  if (file.size > longest) return err(tooLong);
  if (!isGzip(new Uint8Array(await file.slice(0, 2).arrayBuffer())))
    return textOf(new Uint8Array(await file.arrayBuffer()));
  const stream = file.stream().pipeThrough(inPieces()).pipeThrough(new DecompressionStream("gzip"));
  const unpacked = await unpackedBytes(stream, longest);
  return unpacked.end === "too long" ? err(tooLong) : textOf(unpacked.bytes);
}
