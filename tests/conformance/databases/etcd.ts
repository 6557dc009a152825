import { join } from "node:path";
import * as z from "zod/mini";
import { timeoutMs } from "../schedule";
import { acknowledged, firstHealthySite, type RealSystem } from "./system";

const port = 2379;
const name = (index: number) => `site${index}`;
const encode = (text: string) => Buffer.from(text).toString("base64");

const statusSchema = z.object({ leader: z.string(), header: z.object({ member_id: z.string() }) });
const rangeSchema = z.object({ kvs: z._default(z.array(z.object({ key: z.string() })), []) });
const errorSchema = z.object({ error: z.string() });

/** An etcd cluster, accessed through its HTTP gateway. */
export const etcd: RealSystem = {
  packages: ["etcd-server"],
  versions: (of) => `etcd ${of("etcd-server")}, three members`,
  convergenceTimeoutMs: 8000,
  prepare(sites, { index, network, disk }) {
    const peer = (address: string) => `http://${address}:2380`;
    const cluster = sites.map((site) => `${name(site.index)}=${peer(site.network.address)}`).join(",");
    const flags = {
      name: name(index),
      "data-dir": join(disk, "etcd"),
      "listen-client-urls": `http://0.0.0.0:${port}`,
      "advertise-client-urls": `http://${network.address}:${port}`,
      "listen-peer-urls": "http://0.0.0.0:2380",
      "initial-advertise-peer-urls": peer(network.address),
      "initial-cluster": cluster,
      "heartbeat-interval": "300",
      "election-timeout": `${timeoutMs}`,
    };
    return [etcdCommand(flags)];
  },
  async put(address, key, requestTimeoutMs) {
    try {
      await request(address, "kv/put", { key: encode(key), value: encode("1") }, requestTimeoutMs);
      return acknowledged;
    } catch (error) {
      const timedOut = error instanceof Error && error.name === "TimeoutError";
      return {
        status: timedOut ? "unknown" : "fail",
        errorMessage: error instanceof EtcdError ? error.message : null,
      };
    }
  },
  async has(address, key, requestTimeoutMs) {
    const { kvs } = rangeSchema.parse(
      await request(address, "kv/range", { key: encode(key) }, requestTimeoutMs),
    );
    return kvs.length > 0;
  },
  find: firstHealthySite,
  async inspect(address) {
    const { leader, header } = statusSchema.parse(await request(address, "maintenance/status", {}, 5000));
    const all = { key: encode("\0"), range_end: encode("\0"), keys_only: true };
    const { kvs } = rangeSchema.parse(await request(address, "kv/range", all, 5000));
    return {
      isPrimary: leader === header.member_id,
      keys: kvs.map(({ key }) => Buffer.from(key, "base64").toString()),
    };
  },
};

export function etcdCommand(flags: Readonly<Record<string, string>>): string {
  return ["etcd", ...Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`)].join(" ");
}

/** An error returned by etcd, as opposed to a network error. */
class EtcdError extends Error {}

async function request(
  address: string,
  path: string,
  body: object,
  requestTimeoutMs: number,
): Promise<unknown> {
  const response = await fetch(`http://${address}:${port}/v3/${path}`, {
    method: "POST",
    body: JSON.stringify(body),
    signal: AbortSignal.timeout(requestTimeoutMs),
  });
  if (!response.ok) throw new EtcdError(errorSchema.parse(await response.json()).error);
  return response.json();
}
