import { trimLink } from "./trim-link";

/** Encodes data as deflated base64url JSON for a URL fragment, which browsers never send to the server. */
export async function toFragment(data: unknown): Promise<string> {
  const packed = new Blob([JSON.stringify(data)]).stream().pipeThrough(new CompressionStream("deflate-raw"));
  const bytes = new Uint8Array(await new Response(packed).arrayBuffer());
  const text = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
  return text.replaceAll("+", "-").replaceAll("/", "_").replace(/=+$/, "");
}

/** Throws if the fragment is truncated or decompresses to more than `maxBytes`. */
export async function fromFragment(fragment: string, maxBytes: number): Promise<unknown> {
  const packed = atob(trimLink(fragment).replaceAll("-", "+").replaceAll("_", "/"));
  const bytes = Uint8Array.from(packed, (character) => character.charCodeAt(0));
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate-raw"));
  return JSON.parse(await readLimitedText(stream, maxBytes));
}

/** Throws if the stream is truncated or exceeds `maxBytes`. */
async function readLimitedText(stream: ReadableStream<Uint8Array>, maxBytes: number): Promise<string> {
  const { bytes, end } = await readLimitedBytes(stream, maxBytes);
  if (end !== "whole") throw new Error(end);
  return new TextDecoder().decode(bytes);
}

/** Reads up to `maxBytes` from a stream. `end` says whether it completed, failed partway or exceeded the limit. */
export async function readLimitedBytes(
  stream: ReadableStream<Uint8Array>,
  maxBytes: number,
): Promise<{ readonly bytes: Uint8Array; readonly end: "whole" | "cut off" | "too long" }> {
  const reader = stream.getReader();
  const parts: Uint8Array[] = [];
  let length = 0;
  let end: "whole" | "cut off" | "too long" = "whole";
  try {
    for (let part = await reader.read(); !part.done; part = await reader.read()) {
      parts.push(part.value);
      length += part.value.length;
      if (length <= maxBytes) continue;
      end = "too long";
      await reader.cancel();
      break;
    }
  } catch {
    end = "cut off";
  }
  const bytes = new Uint8Array(end === "too long" ? 0 : length);
  let at = 0;
  for (const part of end === "too long" ? [] : parts) {
    bytes.set(part, at);
    at += part.length;
  }
  return { bytes, end };
}

/** Splits compressed input into small chunks, so that a decompression bomb can be cancelled before it fills memory. */
export function splitIntoChunks(): TransformStream<Uint8Array<ArrayBuffer>, Uint8Array<ArrayBuffer>> {
  const chunkBytes = 16_384;
  return new TransformStream({
    transform(bytes, controller) {
      for (let at = 0; at < bytes.length; at += chunkBytes)
        controller.enqueue(bytes.subarray(at, at + chunkBytes));
    },
  });
}

/** Shared links start with a format version, which tells them from anchors such as `#main`. */
export const isDataFragment = (fragment: string) => /^\d/.test(fragment);
