import { expect, test } from "vitest";
import { createReplaySites } from "@/lib/analysis/history/writes/replay-sites";
import { resolveCluster } from "@/lib/cluster/presets/cluster";
import { opIdOf, type SessionId, type SiteId } from "@/lib/protocol/ids";

test("a site whose first act is a read has the version that it returned", () => {
  const cluster = resolveCluster({ preset: "riak" });
  if (!cluster.ok) throw new Error(cluster.error.expected);
  const [mumbai, pune, session] = ["mumbai" as SiteId, "pune" as SiteId, "ann" as SessionId];
  const sites = createReplaySites(cluster.value);
  const op = { f: "put", key: "x", value: 1 } as const;
  const written = sites
    .at(mumbai)
    .accept({ opId: opIdOf(session, 1), session, op, wall: 1, context: null, holders: [] }, "siblings");
  if (!written.ok) throw new Error(written.error.why);
  sites.record("ann:1", written.value.op);
  sites.deliver(pune, "ann:1");
  expect(sites.at(pune).context("x")).toEqual({ mumbai: 1 });
});
