export const tagline =
  "Learn high availability hands on: replication, failover, network partitions and CRDTs.";
