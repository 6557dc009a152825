import { expect, test } from "vitest";
import { createMergeStore } from "@/lib/cluster/merge/store";
import { actorOf } from "@/lib/cluster/merge/write";
import { byteCodec } from "@/lib/cluster/runtime/codec";
import { assert } from "@/lib/kernel/assert";
import { opIdOf, type SessionId, type SiteId } from "@/lib/protocol/ids";
import type { ReplicatedOp } from "@/lib/protocol/site/replicated-op";
import { withSharedWrites } from "@/server/bots/shared-writes";

function voteOf(by: number): ReplicatedOp {
  const session = "mumbai.1" as SessionId;
  const op = { f: "increment", key: "votes", by } as const;
  const request = { opId: opIdOf(session, 1), session, op, wall: 1, context: null, holders: ["mumbai"] };
  const accepted = createMergeStore("mumbai" as SiteId, actorOf(0, 1)).accept(request, "crdt");
  assert(accepted.ok, "the vote is accepted");
  return accepted.value.op;
}

test("bots keep one copy of a write between them, but never take another write for it because of its id", () => {
  const codec = withSharedWrites(byteCodec);
  function receive(op: ReplicatedOp) {
    const frame = codec.encode({ m: { type: "ops", generation: 1, ops: [op] }, t: { hlc: op.hlc } });
    const decoded = frame.ok ? codec.decode(frame.value) : frame;
    assert(decoded.ok && decoded.value.m.type === "ops", "the message arrives");
    return decoded.value.m.ops[0];
  }
  expect(receive(voteOf(1))).toBe(receive(voteOf(1)));
  expect(receive(voteOf(2))).toEqual(voteOf(2));
});
