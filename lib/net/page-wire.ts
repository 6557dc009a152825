import {
  createDecoder,
  type Decoder,
  hasContent,
  readVarString,
  readVarUint,
  readVarUint8Array,
} from "lib0/decoding";
import { encode, writeVarUint, writeVarUint8Array } from "lib0/encoding";
import { writeSyncStep1 } from "y-protocols/sync";
import * as Y from "yjs";
import type { AwarenessState } from "./page-awareness";

/**
 * What y-webrtc puts on a connection, as far as it must be known here: to check what comes in (y-webrtc
 * throws on malformed bytes, in the middle of a stream's event) and to choose what goes out.
 */
export type PageMessage =
  /** "This is what I have": a state vector; the answer is what is missing. */
  | { readonly kind: "sync-step-1" }
  /** The answer to it. */
  | { readonly kind: "sync-step-2" }
  /** An edit as it happens. */
  | { readonly kind: "update" }
  /** Presence of some clients; null is a client that went. */
  | {
      readonly kind: "awareness";
      readonly clients: readonly { readonly id: number; readonly state: AwarenessState | null }[];
    };

const sync = 0;
const awareness = 1;
const clientsMax = 64;

/** Reads one message of y-webrtc 10.3.0; null when it is not well formed. Updates are not looked into. */
export function parsePageMessage(bytes: Uint8Array): PageMessage | null {
  const decoder = createDecoder(bytes);
  try {
    switch (readVarUint(decoder)) {
      case sync:
        return parseSync(decoder);
      case awareness:
        return parseAwareness(createDecoder(readVarUint8Array(decoder)));
      default:
        return null;
    }
  } catch {
    // Any way of being malformed ends here: bytes that are too few, text that is no JSON, a bad state vector.
    return null;
  }
}

function parseSync(decoder: Decoder): PageMessage | null {
  const step = readVarUint(decoder);
  const content = readVarUint8Array(decoder);
  if (step > 2 || hasContent(decoder)) return null;
  if (step === 0) Y.decodeStateVector(content);
  return { kind: (["sync-step-1", "sync-step-2", "update"] as const)[step] ?? "update" };
}

function parseAwareness(decoder: Decoder): PageMessage | null {
  const count = readVarUint(decoder);
  if (count > clientsMax) return null;
  const clients: { id: number; state: AwarenessState | null }[] = [];
  for (let i = 0; i < count; i += 1) {
    const id = readVarUint(decoder);
    readVarUint(decoder);
    const state: AwarenessState | null = JSON.parse(readVarString(decoder));
    if (typeof state !== "object") return null;
    clients.push({ id, state });
  }
  return hasContent(decoder) ? null : { kind: "awareness", clients };
}

/** "This is what I have", to be answered by what is missing here. */
export function syncStep1(doc: Y.Doc): Uint8Array {
  return encode((encoder) => {
    writeVarUint(encoder, sync);
    writeSyncStep1(encoder, doc);
  });
}

/** An awareness message around an encoded awareness update. */
export function awarenessMessage(update: Uint8Array): Uint8Array {
  return encode((encoder) => {
    writeVarUint(encoder, awareness);
    writeVarUint8Array(encoder, update);
  });
}
