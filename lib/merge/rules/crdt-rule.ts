import { covers } from "../../clock/vector";
import { canonicalJson } from "../../kernel/json";
import { err } from "../../kernel/result";
import type { OpId } from "../../protocol/ids";
import { limits } from "../../protocol/limits";
import type { WriteOperation } from "../../protocol/operation";
import type { Write } from "../../protocol/site/merge-copy";
import type { DataType } from "../../protocol/site/replicated-op";
import { createFrontier, type KnownWrite } from "../conflicts";
import { kept, overwritten, type Receipt } from "../receipts";
import type { ShownValue } from "../rule-view";
import { typeOfWrite } from "../typed-value";
import { streamOf } from "../write";
import { type Crdt, createCrdt } from "./crdt";
import { absentFrom, type Planned, type Rule, type RuleSite, type WantedWrite } from "./rule";

/** Whoever shows what the document shows, where it has nothing of its own to say. */
export type Follower = {
  readonly changed: (key: string) => void;
  /** Two concurrent writes met in the document, and this is what became of them there. */
  readonly met: (key: string, a: KnownWrite, b: KnownWrite, receipts: readonly Receipt[]) => void;
};

/** Keeps the effect of every write, in one Yjs document. */
export function createCrdtRule(site: RuleSite, follower: Follower): Rule {
  const { receipts } = site;
  const crdt = createCrdt();
  /** Of the writes that are in the document. */
  const frontier = createFrontier();

  /** The plan of the write under way, for which the follower asks as well. */
  let latest: { readonly wanted: WantedWrite; readonly result: Planned } | null = null;

  function touch(key: string): void {
    site.touch("crdt", key);
    follower.changed(key);
  }

  function touchAll(): void {
    for (const key of site.apart()) touch(key);
  }

  /** Notes a write whose effect is in the document. */
  function note(key: string, known: KnownWrite): void {
    touch(key);
    const others = frontier.add(key, known);
    if (receipts === null) return;
    for (const other of others) {
      const told = crdtReceipts(crdt, key, known, other);
      for (const receipt of told) receipts.add(receipt);
      follower.met(key, known, other, told);
    }
  }

  /** A text may be longer where it is not written whole. A full document takes deletes, which make it no larger. */
  function planned(op: WriteOperation, same: Planned | null): Planned {
    if (op.f !== "delete" && crdt.isFull()) return err({ error: "DOCUMENT_FULL", why: whyFull });
    return same?.ok ? same : crdt.plan(op);
  }

  /** A register names the write it shows; of a merged value, the latest write that is in it. */
  const version = (key: string) => crdt.author(key, null) ?? frontier.latest(key)?.opId ?? null;

  return {
    plan(wanted, same) {
      if (latest?.wanted !== wanted) latest = { wanted, result: planned(wanted.op, same) };
      return { result: latest.result };
    },
    write(made, isRefused) {
      if (!isRefused) made.update = crdt.write(made.op, made.opId, made.actor);
      if (crdt.isWaiting()) made.apart = true;
    },
    admit({ update, actor, origin, seq, shadow, op }, seen) {
      const wasWaiting = crdt.isWaiting();
      // Of its own stream all is here that came before it. What this site wrote itself, before it was
      // restarted, must be in the document before it writes there again.
      const isOurs = actor === site.actor;
      const isComplete = !isOurs && covers({ ...seen, [streamOf(origin, actor)]: seq }, shadow);
      const refusal = crdt.merge(update, { actor, key: op.key, isComplete });
      // Items that were waiting for this update may belong to any key.
      if (wasWaiting) touchAll();
      return refusal;
    },
    take: (op, write) => note(op.op.key, { write, op: op.op }),
    adopt(key, { write, op }, knowledge) {
      const isGone = knowledge?.here(write) === true && frontier.latest(key) === null;
      if (!isGone) note(key, { write, op });
    },
    show(key) {
      // A key that was apart and forgotten may have been agreed on anew since it was touched.
      if (site.agreed(key)) return nothing;
      const { type, value } = crdt.typed(key) ?? nothing;
      return { type, value, version: version(key) };
    },
    version,
    versionOfField: ({ key, field }) => crdt.author(key, field),
    isPlain: () => !crdt.isWaiting(),
    // Yjs remembers a deletion that the other rules have forgotten, and would not show a value that came back.
    mayAgree: (key, value) => value === undefined || canonicalJson(crdt.typed(key)) === canonicalJson(value),
    alsoRefuses: ", or its document was full,",
    holds: (key) => frontier.latest(key) !== null || crdt.typed(key) !== null,
    // Yjs remembers for itself what was deleted; what is forgotten is who wrote it.
    grave: (key) => (crdt.typed(key) === null && !crdt.isWaiting() ? frontier.heads(key) : null),
    bury(key) {
      frontier.bury(key);
      touch(key);
    },
    seed(key, value, { opId }) {
      if (value !== null) crdt.seed(key, value, opId, site.actor);
    },
    copies: {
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
          if (!isGone) note(key, { write, op: null });
        }
        touchAll();
      },
      drop(copy, agreed, { there }) {
        for (const key of absentFrom(copy.crdt.latest, agreed, frontier.keys())) {
          const heads = frontier.heads(key) ?? [];
          if (crdt.typed(key) === null && heads.every(there)) frontier.bury(key);
        }
      },
    },
  };
}

const nothing: ShownValue = { value: null, type: null, version: null };

const whyFull = `The document of the rule crdt remembers all that was overwritten, ${limits.documentItems} pieces by now, and takes no more: another mode, or a reset, begins a new one.`;

/** The one place that a write fills whole: a register or one field of a record. Others add to what is there. */
type Cell = { readonly type: DataType; readonly field: string | null } | null;

function cellOf(op: WriteOperation | null, shows: DataType | null): Cell {
  // A write that came in a copy: if the key shows a register, that is what it wrote.
  if (op === null) return shows === "register" ? { type: "register", field: null } : null;
  if (op.f === "put" || op.f === "cas") return { type: "register", field: null };
  return op.f === "patch" ? { type: "record", field: op.field } : null;
}

/** What the `crdt` rule did with two concurrent writes of a key, both in the document already. */
function crdtReceipts(crdt: Crdt, key: string, a: KnownWrite, b: KnownWrite): readonly Receipt[] {
  const shows = crdt.typed(key)?.type ?? null;
  const hidden = [a, b].find(({ op }) => isHidden(op, shows));
  if (hidden !== undefined) return hiddenBehind(key, hidden.write, (hidden === a ? b : a).write, shows);
  const cellA = cellOf(a.op, shows);
  const cellB = cellOf(b.op, shows);
  const author = cellA === null ? null : crdt.author(key, cellA.field);
  if (cellA?.type !== cellB?.type || cellA?.field !== cellB?.field || author === null) {
    return [merged(key, a.write), merged(key, b.write)];
  }
  return [a, b].map(({ write }) => oneCell(key, write, author));
}

function oneCell(key: string, write: Write, author: OpId): Receipt {
  if (write.opId === author) return kept("crdt", key, write, "Its site has the higher Yjs client id.");
  const why = `Only one value can be kept. The concurrent write ${author} wins because it has the higher Yjs client id, regardless of time.`;
  return overwritten("crdt", key, write, author, why);
}

function isHidden(op: WriteOperation | null, shows: DataType | null): boolean {
  const type = op === null ? null : typeOfWrite[op.f];
  return type !== null && shows !== null && type !== shows;
}

/** Two sites made the key at once with different types of data; every site shows the same one of them. */
function hiddenBehind(key: string, loser: Write, winner: Write, shows: DataType | null): readonly Receipt[] {
  const why = `A concurrent write, ${winner.opId}, made the key a ${shows}, and that type wins.`;
  return [
    overwritten("crdt", key, loser, winner.opId, why),
    kept("crdt", key, winner, `The key is now a ${shows}.`),
  ];
}

function merged(key: string, write: Write): Receipt {
  const why = "Both concurrent writes take effect.";
  return { op: write.opId, key, merge: "crdt", outcome: "merged", by: null, unseen: false, why };
}
