import { assert, must } from "../../../kernel/assert";
import type { Json } from "../../../kernel/json";
import { cityOf, listOf } from "../../../protocol/format";
import type { SiteId } from "../../../protocol/ids";
import { limits } from "../../../protocol/limits";
import { returnsCount, type WriteOperation } from "../../../protocol/operation";
import type { Version } from "../../../protocol/site/quorum";
import type { TypedValue } from "../../../protocol/site/replicated-op";
import type { Vector } from "../../../protocol/vector";
import { tooManySiblingsError, unresolvedSiblingsError } from "../../merge/rules/siblings";
import { applyWrite, setOf, typeOfWrite } from "../../merge/typed-value";
import { fail, finish, isOpen } from "../answer";
import { takeTurn } from "../capacity";
import { siteRules } from "../invariants";
import { whenDurable } from "../site";
import type { Request } from "../types";
import {
  answeringQuorumOf,
  failIfUnavailable,
  type PreferenceList,
  preferenceListOf,
  type RequestCoordinator,
  replicaSlotsOf,
  requiredQuorum,
} from "./preference-list";
import { markOf, read } from "./reading";
import { hasTooManySiblings, rememberWrite, storeVersion, streamIn, versionsHere } from "./state";
import {
  combineFields,
  join,
  none,
  readContext,
  storedValue,
  type Versions,
  visibleValue,
  withoutTombstones,
} from "./version";

/** Keeps one coordinator's timestamps strictly increasing, as in Cassandra. */
const stampStepMs = 1 / 1024;

/** A session's context names its generation in this entry, because the next one may use the same sequence numbers. */
const generationEntry = "#generation";

/** Coordinates a client request across the key's replicas, which need not include this site. */
export function coordinate(by: RequestCoordinator, request: Request): void {
  if (!takeTurn(by.state.site, request)) return;
  const { op } = request;
  const preferred = preferenceListOf(by, op.key);
  if (op.f !== "get") coordinateWrite(by, request, op, preferred);
  else if (!failIfUnavailable(by, request, preferred, "r"))
    read(by, request, preferred, (found) => answerRead(by, request, found));
}

function answerRead({ state }: RequestCoordinator, request: Request, found: Versions): void {
  const { value, version } = visibleValue(found);
  const context =
    state.rule === "siblings"
      ? { context: { ...readContext(found), [generationEntry]: state.site.generation } }
      : {};
  answer(state, request, value, version, { ...context, ...markOf(state, found[0] ?? null) });
}

function answer(
  { site }: RequestCoordinator["state"],
  request: Request,
  value: Json,
  version: string | null,
  sessionFields: object,
): void {
  const { epoch } = site.leadership;
  finish(site, request, {
    status: "ok",
    value,
    version,
    servedBy: site.identity.site,
    epoch,
    ...(request.quorum && { quorum: request.quorum }),
    ...sessionFields,
  });
}

function coordinateWrite(
  by: RequestCoordinator,
  request: Request,
  op: WriteOperation,
  preferred: PreferenceList,
): void {
  const { state } = by;
  const { held, hinted } = state;
  const isNew = !held.has(op.key) && !hinted.has(op.key);
  if (isNew && held.size + hinted.size >= limits.keysPerSite) {
    const why = `A site holds at most ${limits.keysPerSite} keys, including tombstones and hints.`;
    fail(state.site, request, { error: "TOO_MANY_KEYS", why });
    return;
  }
  if (failIfUnavailable(by, request, preferred, "w")) return;
  const context = writeContextOf(by, request, op);
  if (context !== null) write(by, request, preferred, { op, value: undefined, context });
  else if (!failIfUnavailable(by, request, preferred, "r"))
    read(by, request, preferred, (found) => modifyAndWrite(by, request, op, found));
}

/** The write's causal context, or null if it needs a quorum read first. Only puts and deletes can skip the read. */
function writeContextOf(
  { state }: RequestCoordinator,
  { token }: Request,
  { f }: WriteOperation,
): Vector | null {
  if (f !== "put" && f !== "delete") return null;
  if (state.rule === "lww") return {};
  if (token.context === "held") return null;
  const { [generationEntry]: generation, ...context } = token.context ?? {};
  if (generation === state.site.generation) return context;
  return f === "put" ? {} : null;
}

/** Second half of a read-modify-write. Not atomic: other writes may intervene. */
function modifyAndWrite(by: RequestCoordinator, request: Request, op: WriteOperation, found: Versions): void {
  const { site } = by.state;
  const present = withoutTombstones(found);
  const isWhole = op.f === "put" || op.f === "delete";
  const hasSiblings = by.state.rule === "siblings" && present.length > 1 && !isWhole;
  const settled = hasSiblings
    ? resolveSiblings(
        op,
        present.flatMap((version) => storedValue(version) ?? []),
      )
    : null;
  if (hasSiblings && settled === null) {
    fail(site, request, unresolvedSiblingsError(op, present.length, visibleValue(found).value));
    return;
  }
  const one = by.state.rule === "siblings" ? storedValue(present[0] ?? null) : combineFields(found);
  const result = applyWrite(settled ?? one, op);
  if (!result.ok) {
    fail(site, request, result.error);
    return;
  }
  const preferred = preferenceListOf(by, op.key);
  if (failIfUnavailable(by, request, preferred, "w")) return;
  const context = readContext(found);
  // Even a per-field patch has read a quorum first, to check that the key is a record.
  if (op.f === "patch" && isByField(by, found, op.field)) {
    const value = { type: "record", value: { [op.field]: op.value } } as const;
    write(by, request, preferred, { op, value, field: op.field, context, read: found });
  } else if (isWhole) write(by, request, preferred, { op, value: undefined, context });
  else {
    // Only one sibling counter survives; the others' increments are lost.
    const taken = present.find(
      (each) => settled?.type === "counter" && storedValue(each)?.value === settled.value,
    );
    write(by, request, preferred, { op, value: result.value, context, read: taken ? [taken] : found });
  }
}

/** With `lww.unit: field` each field is versioned separately, like a Cassandra column, up to the sibling limit. */
function isByField({ state: { site, rule } }: RequestCoordinator, found: Versions, field: string): boolean {
  if (rule !== "lww" || site.view?.cluster.lww.unit !== "field") return false;
  const parts = found.filter((version) => version.field !== undefined);
  return parts.length < limits.maxSiblings || parts.some((version) => version.field === field);
}

type Change = Pick<Version, "value" | "field"> & {
  readonly op: WriteOperation;
  readonly context: Vector;
  /** The versions the value was derived from; absent for a blind write. */
  readonly read?: Versions;
};

/** Sends a version to all owners, and answers once enough of them have it on their disks. */
function write(by: RequestCoordinator, request: Request, preferred: PreferenceList, made: Change): void {
  const { state, rpc, hints, waits } = by;
  const { site } = state;
  const me = site.identity.site;
  const { owners, standIns } = preferred;
  const version = versionOf(by, request, made);
  if (hasTooManySiblings(state, version)) {
    fail(site, request, tooManySiblingsError(version.key));
    return;
  }
  if (state.rule === "siblings") rememberWrite(state, version);
  const value = returnsCount(made.op) ? (made.value?.value ?? null) : null;
  const needed = requiredQuorum(by, preferred, "w");
  const least = minAcks(by, preferred);
  const ackedBy = new Set<SiteId>();
  request.mayHaveHappened = true;
  waits.add(request, () => {
    const who = ackedBy.size === 0 ? "No site" : `Only ${listOf([...ackedBy].map(cityOf))}`;
    const why = `${who} confirmed the write, which needs ${needed?.description}. It is not rolled back, so it may still appear.`;
    return { error: "TIMEOUT", why };
  });
  const count = (site: SiteId) => {
    ackedBy.add(site);
    const places = replicaSlotsOf(preferred, ackedBy);
    if (!needed?.isMet(places)) return;
    assert(places.length >= least, siteRules.quorum);
    if (!isOpen(state.site, request)) return;
    waits.onWritten();
    request.quorum = answeringQuorumOf(preferred, ackedBy);
    answer(state, request, value, version.opId, markOf(state, version));
  };
  const others = owners.filter((owner) => owner !== me);
  if (owners.includes(me)) {
    storeVersion(state, version, "append", made.read);
    for (const owner of others) hints.add(owner, version, false);
  } else hints.host(version, others, "append", made.read);
  if (owners.includes(me) || standIns.has(me)) whenDurable(site, () => count(me));
  // As in Riak, the replicas get the whole object, so they also learn of the versions that they have missed.
  const isWhole = state.rule === "lww" && version.field === undefined;
  const payload = isWhole ? [version] : join(state.rule, versionsHere(state, version.key), [version]);
  // Send only once durable: after a crash the sequence number would be reused.
  whenDurable(site, () => {
    for (const owner of others) {
      rpc.write(owner, payload, null, (site) => {
        hints.confirm(site, version);
        count(site);
      });
    }
    for (const [standIn, places] of standIns) {
      // A replica of the key has been sent the write as such; the hint for the replica that is down is kept here.
      if (standIn === me || owners.includes(standIn)) continue;
      for (const owner of places) rpc.write(standIn, payload, owner, count);
    }
  });
}

/** The fewest replicas that can acknowledge a write, whatever their regions. */
function minAcks({ state: { site } }: RequestCoordinator, { owners }: PreferenceList): number {
  const { w, scope } = must(site.view, "a request requires a view").cluster.quorum;
  return scope === "each" ? (owners.length >> 1) + 1 : w;
}

function versionOf(
  { state }: RequestCoordinator,
  { opId }: Request,
  { op, value, field, context }: Change,
): Version {
  const { site } = state;
  const stream = streamIn(state);
  const { wall } = site.now;
  // Two writes within one ms are stamped in the order in which they were seen here.
  const seen = [...versionsHere(state, op.key), ...(state.known.get(op.key) ?? none)];
  const now = seen.filter(({ stamp }) => stamp < wall + 1).map(({ stamp }) => stamp + stampStepMs);
  state.lastStamp = Math.max(wall, state.lastStamp + stampStepMs, ...now);
  const previous = state.lastWrites.get(op.key) ?? state.forgottenUpTo;
  return {
    key: op.key,
    opId,
    op,
    value,
    stamp: state.lastStamp,
    site: site.identity.site,
    stream,
    shadow: { ...site.shadow, [stream]: (site.shadow[stream] ?? 0) + 1 },
    ...(field !== undefined && { field }),
    ...(state.rule === "siblings" && { context, previous }),
  };
}

/**
 * Resolves siblings before a partial update, as in Riak's client examples: union for sets, maximum for counters
 * (which may lose increments). Null if the user must resolve them.
 */
function resolveSiblings(op: WriteOperation, values: readonly TypedValue[]): TypedValue | null {
  const counts = values.flatMap((each) => (each.type === "counter" ? [each.value] : []));
  const sets = values.flatMap((each) => (each.type === "set" ? [each.value] : []));
  const wanted = typeOfWrite[op.f] ?? "counter";
  if (wanted === "counter" && counts.length === values.length)
    return { type: "counter", value: Math.max(...counts) };
  return wanted === "set" && sets.length === values.length ? setOf(sets.flat()) : null;
}
