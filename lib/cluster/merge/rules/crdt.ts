import * as Y from "yjs";
import { decodeBase64, encodeBase64 } from "../../../kernel/base64";
import { err, ok, type Result } from "../../../kernel/result";
import type { OpId } from "../../../protocol/ids";
import { limits } from "../../../protocol/limits";
import type { WriteOperation } from "../../../protocol/operation";
import type { TypedValue } from "../../../protocol/site/replicated-op";
import { applyWrite, type Refusal, tooLarge, wrongType } from "../typed-value";
import {
  applyToDocument,
  type Content,
  openContent,
  readAuthor,
  readTyped,
  type StoredEntry,
  storedEntries,
  textShape,
  toWrites,
} from "./crdt-content";
import { inspectUpdate, type UpdateRefusal } from "./crdt-guard";

/**
 * Wraps the Yjs document behind the `crdt` rule. Concurrent operations all take effect, except on a register or
 * record field, where the put with the higher client id wins regardless of time.
 */
export type Crdt = {
  /** The value a local write would produce, or why it is rejected. */
  readonly plan: (op: WriteOperation) => Result<TypedValue | null, Refusal>;
  /** True at the item limit. Yjs never discards overwritten items. */
  readonly isFull: () => boolean;
  /** The key's visible value and type, or null if it is absent. */
  readonly typed: (key: string) => TypedValue | null;
  readonly stored: (key: string) => readonly StoredEntry[];
  /** Id of the write visible in a register or record field, or null. */
  readonly author: (key: string, field: string | null) => OpId | null;
  /** Applies a local write as `actor`. Returns the base64 update, empty if nothing changed. */
  readonly write: (op: WriteOperation, opId: OpId, actor: number) => string;
  /**
   * Merges a remote write's update and returns null on success. With `isComplete`, applying it may be deferred until
   * the key is read.
   */
  readonly merge: (update: string, from: UpdateOrigin) => UpdateRefusal | null;
  /** True while Yjs has items with missing dependencies. The next update may then change any key. */
  readonly isWaiting: () => boolean;
  /** Writes a value to an absent key when data is carried over from primary-replica mode. */
  readonly seed: (key: string, value: TypedValue, opId: OpId, actor: number) => void;
  /** Encodes the whole document as a base64 update, which `install` merges. */
  readonly copy: () => string;
  readonly install: (copy: string) => UpdateRefusal | null;
};

/** An update's actor and key, and whether all its causal dependencies have arrived. */
type UpdateOrigin = { readonly actor: number; readonly key: string; readonly isComplete: boolean };

/** Updates are batched because one transaction for all is much cheaper than one each. */
const maxDeferred = 100;

/**
 * The client id between writes. Yjs picks a new random id if a remote update carries its own, so the real id is set
 * only during a local write.
 */
const idleClientId = 0;

export function createCrdt(): Crdt {
  // The guid is unused, and Yjs would draw 32 random numbers to generate one.
  const doc = new Y.Doc({ guid: "" });
  const content = openContent(doc);
  doc.clientID = idleClientId;
  /** The next expected Yjs clock of each actor. Items arrive in order, exactly once. */
  const clocks = new Map<number, number>();

  /** Validated but not yet applied. */
  const deferred = { updates: [] as Uint8Array[], keys: new Set<string>() };

  function isWaiting(): boolean {
    return doc.store.pendingStructs !== null || doc.store.pendingDs !== null;
  }

  function isFull(): boolean {
    let items = deferred.updates.length;
    for (const structs of doc.store.clients.values()) items += structs.length;
    return items >= limits.documentItems;
  }

  /** Returns false if Yjs cannot apply the update. */
  function tryApply(update: Uint8Array): boolean {
    try {
      Y.applyUpdate(doc, update);
      return true;
    } catch {
      return false;
    }
  }

  function flushDeferred(): void {
    if (deferred.updates.length === 0) return;
    doc.transact(() => {
      for (const update of deferred.updates) tryApply(update);
    });
    deferred.updates.length = 0;
    deferred.keys.clear();
  }

  /** The content, after applying deferred updates if any affects `key`. */
  function contentOf(key: string): Content {
    if (deferred.keys.has(key)) flushDeferred();
    return content;
  }

  /** Runs a transaction as `actor` and returns its update. */
  function transact(actor: number, change: () => void): Uint8Array {
    let captured: Uint8Array = new Uint8Array();
    const capture = (update: Uint8Array) => {
      captured = update;
    };
    doc.clientID = actor;
    doc.on("update", capture);
    doc.transact(change);
    doc.off("update", capture);
    doc.clientID = idleClientId;
    return captured;
  }

  /** `from` is null for a snapshot, which may contain items from any actor. */
  function admit(text: string, from: UpdateOrigin | null): UpdateRefusal | null {
    const update = decodeBase64(text);
    if (update === null) return "UPDATE_UNREADABLE";
    const inspected = inspectUpdate(update);
    if (!inspected.ok) return inspected.error;
    for (const [client, span] of from === null ? [] : inspected.value) {
      if (client !== from?.actor) return "UPDATE_FORGED";
      if (span.from !== (clocks.get(client) ?? 0)) return "UPDATE_OUT_OF_TURN";
    }
    if (from?.isComplete && !isWaiting()) {
      deferred.updates.push(update);
      deferred.keys.add(from.key);
      if (deferred.updates.length >= maxDeferred) flushDeferred();
    } else {
      flushDeferred();
      if (!tryApply(update)) return "UPDATE_UNREADABLE";
    }
    for (const [client, { to }] of inspected.value) clocks.set(client, Math.max(to, clocks.get(client) ?? 0));
    return null;
  }

  /** An edit of a text is planned without reading the text. */
  function plan(op: WriteOperation): Result<TypedValue | null, Refusal> {
    if (op.f !== "insert" && op.f !== "erase") return applyWrite(readTyped(contentOf(op.key), op.key), op);
    const { shows, units } = textShape(contentOf(op.key), op.key);
    if (shows !== null && shows !== "text") return err(wrongType(op.key, shows, "text"));
    return op.f === "insert" && units + op.text.length > limits.valueBytes ? err(tooLarge) : ok(null);
  }

  return {
    plan,
    isFull,
    typed: (key) => readTyped(contentOf(key), key),
    stored: (key) => storedEntries(contentOf(key), key),
    author: (key, field) => readAuthor(contentOf(key), key, field),
    write(op, opId, actor) {
      const current = contentOf(op.key);
      return encodeBase64(transact(actor, () => applyToDocument(current, op, opId, actor)));
    },
    merge: (update, from) => (update === "" ? null : admit(update, from)),
    isWaiting,
    seed(key, value, opId, actor) {
      transact(actor, () => {
        for (const op of toWrites(key, value)) applyToDocument(content, op, opId, actor);
      });
    },
    copy() {
      flushDeferred();
      return encodeBase64(Y.encodeStateAsUpdate(doc));
    },
    install: (copy) => admit(copy, null),
  };
}
