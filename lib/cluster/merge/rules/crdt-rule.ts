import { canonicalJson } from "../../../kernel/json";
import { err } from "../../../kernel/result";
import { describeWrite } from "../../../protocol/format";
import type { OpId } from "../../../protocol/ids";
import { limits } from "../../../protocol/limits";
import type { WriteOperation } from "../../../protocol/operation";
import type { Write } from "../../../protocol/site/merge-full-sync";
import type { DataType } from "../../../protocol/site/replicated-op";
import { covers } from "../../clock/vector";
import { createFrontier, type KnownWrite } from "../conflicts";
import { keptReceipt, overwrittenReceipt, type Receipt } from "../receipts";
import type { ShownValue } from "../rule-view";
import { typeOfWrite } from "../typed-value";
import { streamOf } from "../write";
import { type Crdt, createCrdt } from "./crdt";
import { absentFrom, type Planned, type ProposedWrite, type Rule, type RuleHost } from "./rule";

/** Callbacks for a rule that delegates some keys to the Yjs document. */
export type CrdtObserver = {
  readonly onChange: (key: string) => void;
  /** Reports two concurrent writes and their receipts under `crdt`. */
  readonly onConflict: (key: string, a: KnownWrite, b: KnownWrite, receipts: readonly Receipt[]) => void;
};

/** The `crdt` merge rule, backed by one Yjs document. */
export function createCrdtRule(site: RuleHost, observer: CrdtObserver): Rule {
  const { receipts } = site;
  const crdt = createCrdt();
  /** Covers only writes applied to the document. */
  const frontier = createFrontier();
  /** Each key's last delete. */
  const deletions = new Map<string, OpId>();

  /** Caches the current write's plan, which the `bounded` rule also requests. */
  let latest: { readonly request: ProposedWrite; readonly result: Planned } | null = null;

  function touch(key: string): void {
    site.touch("crdt", key);
    observer.onChange(key);
  }

  function touchAll(): void {
    for (const key of site.splitKeys()) touch(key);
  }

  /** Records a write applied to the document and issues receipts for its conflicts. */
  function recordWrite(key: string, known: KnownWrite): void {
    touch(key);
    if (known.op?.f === "delete") deletions.set(key, known.write.opId);
    const others = frontier.add(key, known);
    if (receipts === null || others.length === 0) return;
    const shows = crdt.typed(key)?.type ?? null;
    for (const other of others) {
      const issued = crdtReceipts(crdt, key, shows, known, other);
      for (const receipt of issued) receipts.add(receipt);
      observer.onConflict(key, known, other, issued);
    }
  }

  /**
   * Replans a rejected write, since a Y.Text may grow longer than a whole value. A full document still accepts
   * deletes, which do not grow it.
   */
  function planWrite(op: WriteOperation, agreedResult: Planned | null): Planned {
    if (op.f !== "delete" && crdt.isFull()) return err({ error: "DOCUMENT_FULL", why: whyFull });
    return agreedResult?.ok ? agreedResult : crdt.plan(op);
  }

  /** The visible write for a register, or the latest write for a merged value. */
  const version = (key: string) => crdt.author(key, null) ?? frontier.latest(key)?.opId ?? null;

  return {
    plan(request, agreedResult) {
      if (latest?.request !== request) latest = { request, result: planWrite(request.op, agreedResult) };
      return { result: latest.result };
    },
    write(made, isRefused) {
      if (!isRefused) made.update = crdt.write(made.op, made.opId, made.actor);
      if (crdt.isWaiting()) made.apart = true;
    },
    admit({ update, actor, origin, seq, shadow, op }, seen) {
      const wasWaiting = crdt.isWaiting();
      // Earlier writes of the same stream have all arrived. This site's own writes, replayed after a restart, cannot
      // be deferred: they must be in the document before it writes again.
      const isOurs = actor === site.actor;
      const isComplete = !isOurs && covers({ ...seen, [streamOf(origin, actor)]: seq }, shadow);
      const refusal = crdt.merge(update, { actor, key: op.key, isComplete });
      // Items that were waiting for this update may belong to any key.
      if (wasWaiting) touchAll();
      return refusal;
    },
    apply: (op, write) => recordWrite(op.op.key, { write, op: op.op }),
    adopt(key, { write, op }, knowledge) {
      const isGone = knowledge?.here(write) === true && frontier.latest(key) === null;
      if (!isGone) recordWrite(key, { write, op });
    },
    show(key) {
      // A split key may have been purged and recreated as an agreed key since it was touched.
      if (site.agreed(key)) return absent;
      const { type, value } = crdt.typed(key) ?? absent;
      return { type, value, version: version(key) };
    },
    stored: crdt.stored,
    version,
    // A put or patch that lost to one that has been deleted is not visible, although it may be the latest write.
    versionReplacedBy(op) {
      const deletion = site.agreed(op.key) || crdt.isWaiting() ? undefined : deletions.get(op.key);
      if (op.f === "patch") return crdt.author(op.key, op.field) ?? deletion ?? null;
      return deletion === undefined || crdt.typed(op.key) !== null ? undefined : deletion;
    },
    isPlain: () => !crdt.isWaiting(),
    // Yjs retains deletions that other rules have purged, so it would not show a resurrected value.
    mayAgree: (key, value) => value === undefined || canonicalJson(crdt.typed(key)) === canonicalJson(value),
    alsoRefuses: ", or its document was full,",
    holds: (key) => frontier.latest(key) !== null || crdt.typed(key) !== null,
    // Yjs keeps its own delete set. Only the write metadata is purged.
    tombstonesOf: (key) => (crdt.typed(key) === null && !crdt.isWaiting() ? frontier.heads(key) : null),
    purge(key) {
      frontier.purge(key);
      deletions.delete(key);
      touch(key);
    },
    seed(key, value, { opId }) {
      if (value !== null) crdt.seed(key, value, opId, site.actor);
    },
    snapshots: {
      make() {
        const latest = [...frontier.keys()].flatMap((key) => {
          const write = frontier.latest(key);
          return write === null ? [] : [{ key, write }];
        });
        return { crdt: { update: crdt.copy(), latest } };
      },
      keysIn: (copy) => copy.crdt.latest,
      admit: (copy) => crdt.install(copy.crdt.update),
      install(copy, knowledge) {
        for (const { key, write } of copy.crdt.latest) {
          const isGone = knowledge?.here(write) === true && frontier.latest(key) === null;
          if (!isGone) recordWrite(key, { write, op: null });
        }
        touchAll();
      },
      drop(copy, agreed, { there }) {
        for (const key of absentFrom(copy.crdt.latest, agreed, frontier.keys())) {
          const heads = frontier.heads(key) ?? [];
          if (crdt.typed(key) === null && heads.every(there)) frontier.purge(key);
        }
      },
    },
  };
}

const absent: ShownValue = { value: null, type: null, version: null };

const whyFull = `The CRDT document has reached its limit of ${limits.documentItems} items, including overwritten ones. Reset the lab or change the mode.`;

/** The register or record field that a write overwrites. Null for other operations. */
type Cell = { readonly type: DataType; readonly field: string | null } | null;

function cellOf(op: WriteOperation | null, shows: DataType | null): Cell {
  // Snapshots omit the operation, so infer it from the key's type.
  if (op === null) return shows === "register" ? { type: "register", field: null } : null;
  if (op.f === "put" || op.f === "cas") return { type: "register", field: null };
  return op.f === "patch" ? { type: "record", field: op.field } : null;
}

/** Receipts for two concurrent writes to a key, both already applied. `shows` is its visible type. */
function crdtReceipts(
  crdt: Crdt,
  key: string,
  shows: DataType | null,
  a: KnownWrite,
  b: KnownWrite,
): readonly Receipt[] {
  const hidden = [a, b].find(({ op }) => isHidden(op, shows));
  if (hidden !== undefined)
    return typeConflictReceipts(key, hidden.write, (hidden === a ? b : a).write, shows);
  const cellA = cellOf(a.op, shows);
  const cellB = cellOf(b.op, shows);
  const author = cellA === null ? null : crdt.author(key, cellA.field);
  if (cellA?.type !== cellB?.type || cellA?.field !== cellB?.field || author === null) {
    return [mergedReceipt(key, a.write), mergedReceipt(key, b.write)];
  }
  return [a, b].map(({ write }) => registerReceipt(key, write, author));
}

function registerReceipt(key: string, write: Write, author: OpId): Receipt {
  if (write.opId === author) return keptReceipt("crdt", key, write, "Its site has the higher Yjs client id.");
  const why = `Only one value can be kept. ${describeWrite(author)} was concurrent and wins because it has the higher Yjs client id, regardless of time.`;
  return overwrittenReceipt("crdt", key, write, author, why);
}

function isHidden(op: WriteOperation | null, shows: DataType | null): boolean {
  const type = op === null ? null : typeOfWrite[op.f];
  return type !== null && shows !== null && type !== shows;
}

/** Receipts for a key created concurrently with different types. Every site picks the same type. */
function typeConflictReceipts(
  key: string,
  loser: Write,
  winner: Write,
  shows: DataType | null,
): readonly Receipt[] {
  const why = `The key became a ${shows} in ${describeWrite(winner.opId)}, which was concurrent. That type wins.`;
  return [
    overwrittenReceipt("crdt", key, loser, winner.opId, why),
    keptReceipt("crdt", key, winner, `The key is now a ${shows}.`),
  ];
}

function mergedReceipt(key: string, write: Write): Receipt {
  const why = "Both concurrent writes take effect.";
  return { op: write.opId, key, merge: "crdt", outcome: "merged", by: null, unseen: false, why };
}
