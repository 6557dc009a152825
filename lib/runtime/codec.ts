import { err, ok, type Result } from "../kernel/result";
import { limits } from "../protocol/limits";
import { type CausalStamp, type SiteMessage, siteFrameSchema } from "../protocol/site/message";
import { packVectors, unpackVectors } from "./vector-rows";

/** A site-to-site message (`m`) with the sender's causal trace stamp (`t`). */
export type Envelope = { readonly m: SiteMessage; readonly t: CausalStamp };

/** Why an incoming frame was dropped. Also the name of its counter. */
type CodecError = "TOO_LARGE" | "NOT_JSON" | "MALFORMED";

/** Converts between envelopes and the frames that links carry. */
export type Codec<Frame> = {
  readonly encode: (envelope: Envelope) => Result<Frame, "TOO_LARGE">;
  readonly decode: (frame: Frame) => Result<Envelope, CodecError>;
  /** Bytes that a frame counts towards the inbox limit. */
  readonly sizeOf: (frame: Frame) => number;
};

const encoder = new TextEncoder();
const decoder = new TextDecoder("utf-8", { fatal: true });

/** UTF-8 JSON, as used between tabs. Decoding always validates and strips unknown members. */
export const byteCodec: Codec<Uint8Array> = {
  encode({ m, t }) {
    const bytes = encoder.encode(JSON.stringify({ m: packVectors(m), t }));
    return bytes.length > limits.streamMessageBytes ? err("TOO_LARGE") : ok(bytes);
  },
  decode(bytes) {
    if (bytes.length > limits.streamMessageBytes) return err("TOO_LARGE");
    const json = parse(bytes);
    if (!json.ok) return json;
    unpackVectors(json.value);
    const envelope = siteFrameSchema.safeParse(json.value);
    return envelope.success ? ok(envelope.data) : err("MALFORMED");
  },
  sizeOf: (bytes) => bytes.length,
};

/**
 * Passes envelopes by reference between trusted sites in one process. Safe because sent messages are never mutated; a
 * test compares both codecs on the same seeds.
 */
export const sharingCodec: Codec<Envelope> = { encode: ok, decode: ok, sizeOf: () => 0 };

function parse(bytes: Uint8Array): Result<unknown, CodecError> {
  try {
    return ok(JSON.parse(decoder.decode(bytes)));
  } catch {
    return err("NOT_JSON");
  }
}
