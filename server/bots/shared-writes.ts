import { isDeepStrictEqual } from "node:util";
import type { Codec } from "../../lib/cluster/runtime/codec";
import { createRecent } from "../../lib/kernel/recent";
import { ok } from "../../lib/kernel/result";
import { limits } from "../../lib/protocol/limits";
import type { SiteMessage } from "../../lib/protocol/site/message";

/**
 * Decodes equal writes to the same object.
 *
 * Every site keeps its last `logEntries` writes in its log and journal, at over 1 KB each. The bots of a lab share one
 * heap, so they need only one copy between them. Sites never mutate a write.
 */
export function withSharedWrites<Frame>(codec: Codec<Frame>): Codec<Frame> {
  const known = createRecent<string, object>(limits.logEntries);

  /** An id is not enough: a retried write has a new position, and a site can send anything under any id. */
  function shared<Write extends object>(id: string, write: Write): Write {
    const first = known.get(id);
    if (isDeepStrictEqual(first, write)) return first as Write;
    known.set(id, write);
    return write;
  }

  function share(message: SiteMessage): SiteMessage {
    switch (message.type) {
      case "ops":
        return { ...message, ops: message.ops.map((op) => shared(op.opId, op)) };
      case "append":
        return { ...message, entries: message.entries.map((entry) => shared(entry.opId, entry)) };
      case "entries":
        return { ...message, entries: message.entries.map((entry) => shared(`${entry.lsn}`, entry)) };
      default:
        return message;
    }
  }

  return {
    ...codec,
    decode(frame) {
      const envelope = codec.decode(frame);
      return envelope.ok ? ok({ ...envelope.value, m: share(envelope.value.m) }) : envelope;
    },
  };
}
