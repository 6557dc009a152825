import { err, ok, type Result } from "../../../kernel/result";
import { cityOf, describeWrite, listOf } from "../../../protocol/format";
import type { SiteId } from "../../../protocol/ids";
import type { WriteOperation } from "../../../protocol/operation";
import type { Write } from "../../../protocol/site/merge-full-sync";
import type { ReplicatedOp, TypedValue } from "../../../protocol/site/replicated-op";
import type { KnownWrite } from "../conflicts";
import { overwrittenReceipt, type Receipt } from "../receipts";
import { applyWrite, type Refusal } from "../typed-value";
import { type Accounts, addedBy, createAccounts, isTransfer, sharesOf, showBounded, usedBy } from "./bounded";
import type { CrdtObserver } from "./crdt-rule";
import type { Rule, RuleHost } from "./rule";

export type Counters = Rule & CrdtObserver;

/** The `bounded` merge rule: counters never go below zero, and all other keys are delegated to the `crdt` rule. */
export function createCounterRule(site: RuleHost, crdt: () => Rule): Counters {
  const { receipts } = site;
  const accounts = createAccounts();
  const touch = (key: string) => site.touch("bounded", key);

  return {
    plan(wanted, agreedResult) {
      const { op, holders } = wanted;
      const agreed = site.agreed(op.key);
      const counted = planBounded({ accounts, stream: site.stream }, op, holders, () => {
        const { type } = agreed === null ? crdt().show(op.key) : { type: agreed?.value?.type ?? null };
        // A counter that exists only in the Yjs document went below zero, and counts as absent here.
        return type === null || type === "counter";
      });
      if (counted === null)
        return {
          ...crdt().plan(wanted, agreedResult),
          ...(op.f === "reserve" && { carries: { uncounted: true } }),
        };
      if (!counted.ok) return { result: counted };
      const { rights } = counted.value;
      return { result: ok(typedCount(counted.value)), ...(rights !== null && { carries: { rights } }) };
    },
    apply(op) {
      if (isCounted(op)) accounts.apply(op);
      touch(op.op.key);
    },
    adopt: () => {},
    show(key) {
      const counted = showBounded(accounts, key);
      if (counted !== null) return counted;
      const shown = crdt().show(key);
      return shown.type === "counter" ? { value: null, type: null, version: null } : shown;
    },
    versionReplacedBy: (op) => (accounts.has(op.key) ? undefined : crdt().versionReplacedBy?.(op)),
    isPlain: (op) => !isCounted(op),
    isOwn: isTransfer,
    mayAgree: (key, value) => !accounts.has(key) && !(value?.type === "counter" && value.value < 0),
    alsoRefuses: ", or its document was full,",
    holds: accounts.has,
    seed(key, value, write) {
      if (value?.type === "counter" && value.value >= 0) accounts.open(key, value.value, write);
    },
    snapshots: {
      make: () => ({ bounded: accounts.copy() }),
      keysIn: (copy) => copy.bounded,
      install(copy) {
        for (const one of copy.bounded) accounts.install(one);
      },
    },
    onChange: touch,
    onConflict(key, a, b, crdtReceipts) {
      // Keys other than bounded counters get the same receipts as under `crdt`.
      const own = accounts.has(key) ? boundedReceipts(key, a, b) : crdtReceipts;
      for (const receipt of own) receipts?.add({ ...receipt, merge: "bounded" });
    },
    rights: accounts.holders,
    transferRights(key, to, amount) {
      const given = Math.min(amount, accounts.rights(key, site.stream));
      if (given <= 0 || to === site.stream) return null;
      return { op: { f: "increment", key, by: 0 }, rights: { [to]: given } };
    },
  };
}

/** True if the write creates or spends rights to a bounded counter. */
function isCounted({ op, rights, uncounted }: ReplicatedOp): boolean {
  return rights !== undefined || (!uncounted && (op.f === "increment" || op.f === "reserve"));
}

/** The count after a write, and the rights it creates. */
type BoundedPlan = { readonly count: number; readonly rights: Record<string, number> | null };

/** A site's counters and the stream whose rights it spends. */
type CounterSite = { readonly accounts: Accounts; readonly stream: string };

/**
 * Plans a write under `bounded`, or returns null to delegate to `crdt`. `holders` are the streams that share new
 * rights. `isAbsent` is true if the key has no other value.
 */
function planBounded(
  site: CounterSite,
  op: WriteOperation,
  holders: readonly string[],
  isAbsent: () => boolean,
): Result<BoundedPlan, Refusal> | null {
  const { accounts, stream } = site;
  const isOpen = accounts.has(op.key);
  const added = addedBy(op);
  if (!isOpen && added !== null && isAbsent()) {
    return ok({ count: added, rights: isZeroIncrement(op) ? null : sharesOf(added, holders) });
  }
  const isDecrement = op.f === "reserve" || (op.f === "increment" && op.by < 0);
  if (!isOpen && !(isDecrement && isAbsent())) return null;
  const count = accounts.value(op.key);
  if (isDecrement) {
    const used = usedBy(op);
    if (used <= accounts.rights(op.key, stream)) return ok({ count: count - used, rights: null });
    return err(rightsExhausted(site, op.key, used));
  }
  if (op.f === "delete") return err({ error: "UNSUPPORTED", why: whyNoDelete });
  const next = applyWrite({ type: "counter", value: count }, op);
  if (!next.ok) return next;
  return ok({
    count: count + (added ?? 0),
    rights: added === null || added === 0 ? null : sharesOf(added, holders),
  });
}

/** A zero increment must carry no rights, or it would be read as a transfer. */
function isZeroIncrement(op: WriteOperation): boolean {
  return op.f === "increment" && op.by === 0;
}

const whyNoDelete = "A bounded counter cannot be deleted, because other sites may be spending their shares.";

/** Receipts for two concurrent writes to a bounded counter. A write of any other type loses. */
function boundedReceipts(key: string, a: KnownWrite, b: KnownWrite): readonly Receipt[] {
  const [counted, others] = [[a, b].filter(isCount), [a, b].filter((each) => !isCount(each))];
  const [first, second] = counted;
  if (first === undefined) return [];
  if (second !== undefined) return counted.map(({ write }) => mergedReceipt(key, write));
  const { opId } = first.write;
  const why = `The key became a bounded counter in ${describeWrite(opId)}, which was concurrent. That type wins.`;
  return others.map(({ write }) => overwrittenReceipt("bounded", key, write, opId, why));
}

function isCount({ op }: KnownWrite): boolean {
  return op !== null && (addedBy(op) !== null || usedBy(op) > 0);
}

function mergedReceipt(key: string, { opId }: Write): Receipt {
  const why = "Both concurrent writes take effect.";
  return { op: opId, key, merge: "bounded", outcome: "merged", by: null, unseen: false, why };
}

function typedCount({ count }: BoundedPlan): TypedValue {
  return { type: "counter", value: count };
}

function rightsExhausted({ accounts, stream }: CounterSite, key: string, wanted: number): Refusal {
  const own = accounts.rights(key, stream);
  const others = Object.entries(accounts.holders(key)).filter(([holder, n]) => holder !== stream && n > 0);
  const elsewhere =
    others.length === 0
      ? "No other site holds any"
      : listOf(others.map(([holder, n]) => `${cityOf(holder.replace(/#\d+$/, "") as SiteId)} holds ${n}`));
  const why = `This site's share of "${key}" is ${own}, and the request needs ${wanted}. ${elsewhere}.`;
  return { error: "RIGHTS_EXHAUSTED", why, value: accounts.value(key) };
}
