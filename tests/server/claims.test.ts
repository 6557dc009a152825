import { expect, test } from "vitest";
import { presets } from "@/lib/cluster/presets/all";
import { randomCase } from "../soak/claims/case";
import { judgeCase } from "../soak/claims/judge";

/** Each of these once made a page say something false. */
const regressions = [
  "postgres-async 2 | crash B | 8s | isolate A",
  "cockroachdb 2 | pause A",
  "riak 3 | cut AB",
  "zookeeper 2 quiet | crash B",
  "etcd-raft 2 | pause B",
  "mysql-group-replication-multi 2 | crash A",
  "postgres-sync 2 | partition A",
  "postgres-async 2 quiet | pause A | 1.5s | crash B",
  "kafka 2 | cut AB | 8s | close A",
  "postgres-sync 2 | crash B",
  "postgres-sync 3 quiet | close C | 8s | cut AB",
  "cassandra-local-quorum 4 quiet | crash C | 1.5s | isolate B | 1.5s | partition BC",
  "keepalived-pair 3 | cut AB",
  "kafka 3 quiet | isolate A",
  "mysql-group-replication-multi 3 | cut AC",
  "yjs 3 | pause C | 8s | cut AB",
  "keepalived-pair 2 | cut AB | 8s | crash B",
  "postgres-async 3 | partition A | 1.5s | isolate A | 8s | heal",
  "cassandra-local-quorum 4 | pause A",
  "rds-multi-az-cluster 3 | pause C | 1.5s | offline B",
  "rds-multi-az 3 quiet | crash A | 1.5s | crash B | 8s | cut AC",
  "single 4 quiet | lose-server A",
  "kafka 3 | lose-server A | 8s | partition B",
  "postgres-sync 3 quiet | lose-server C | 8s | lose-server A",
  "mysql-semisync 3 | lose-server A",
  "keepalived-pair 3 | cut AB | 8s | lose-server B",
  "keepalived-pair 3 quiet | pause A | 1.5s | lose-server C | 8s | partition B",
  "keepalived-pair 2 | lose-server B | 8s | pause A",
  "keepalived-pair 3 | lose-server C | 1.5s | pause A | 8s | close B",
  "redis-sentinel 3 | lose-server B | 8s | pause A | 8s | crash C",
  "mongodb-replica-set 2 quiet | lose-server B | 1.5s | lose-server A",
  "etcd-raft 2 | crash A | 1.5s | lose-server B | 8s | restart A",
  "kafka 4 quiet | lose-server A | 1.5s | isolate B | 8s | offline D",
  "couchdb 2 | cut BA | 8s | lose-server B | 1.5s | offline A",
  "zookeeper 3 | lose-server A | 8s | partition C",
  "mysql-group-replication-multi 3 quiet | pause B | 8s | lose-server A",
  "keepalived-pair 5 | offline A | 1.5s | lose-server E | 1.5s | lose-server B",
  "redis-sentinel 5 | offline E | 8s | lose-server C | 8s | crash A",
  "rds-multi-az 4 | lose-server A | lose-server B | 8s | partition CA",
  "cassandra-local-quorum 5 | lose-server B | 8s | partition EA | 1.5s | pause C",
  "mongodb-replica-set 3 | lose-server B | 8s | cut CA | 1.5s | lose-server A",
  "mysql-group-replication 4 quiet | lose-server A | 8s | close B | 1.5s | pause A",
  "single 3 | lose-server A | 1.5s | pause A",
  "couchbase-xdcr 3 quiet | cut BC | 1.5s | lose-server A",
  "dynamodb-global-tables 4 quiet | lose-server D | 8s | offline B | 8s | cut CA",
  "consul 2 quiet | isolate A | 8s | pause B | 1.5s | isolate A",
  "mysql-group-replication 3 | lose-server C | 1.5s | cut AB | 8s | partition A",
  "redis-sentinel 3 quiet | pause B | 8s | partition C | 8s | lose-server A",
  "redis-cluster 4 quiet | partition DA | 1.5s | partition CB | 8s | lose-server A",
  "mysql-semisync 3 quiet | offline B | 1.5s | isolate A | 1.5s | pause C",
];

test.each([...regressions, ...presets.map((_, i) => randomCase(i + 1))])(
  "the pages tell the truth after %s",
  async (text) => {
    const { claims, falseClaims, outage } = await judgeCase(text);
    expect(falseClaims).toEqual([]);
    // Silence is no way to pass.
    expect(claims).not.toEqual([]);
    expect([null, "explained"]).toContain(outage);
  },
);
