import { createSocket } from "node:dgram";
import dns from "node:dns/promises";
import { once } from "node:events";
import { onTestFinished } from "vitest";

export type FakeDns = {
  readonly port: number;
  /** What the zone's name server says of any tunnel. If `intercepted`, a resolver answers in its place. */
  state: "missing" | "published" | "intercepted";
  readonly queries: { readonly name: string; readonly isRecursive: boolean }[];
};

const nameServer = Buffer.from("\x02ns\x04test\0", "latin1");
const loopback = Buffer.from([127, 0, 0, 1]);
const [nsType, authoritative, noSuchName, refused] = [2, 0x0400, 3, 5];

/** Plays both the campus's resolver and Cloudflare's name server, and is this process's resolver until the test ends. */
export async function startFakeDns(): Promise<FakeDns> {
  const socket = createSocket("udp4");
  await once(socket.bind(0, "127.0.0.1"), "listening");
  const fake: FakeDns = { port: socket.address().port, state: "missing", queries: [] };
  socket.on("message", (query, from) => {
    const end = query.indexOf(0, 12);
    const name = query
      .toString("latin1", 13, end)
      .replace(/[^\w-]/g, ".")
      .toLowerCase();
    fake.queries.push({ name, isRecursive: (query.readUInt16BE(2) & 0x0100) !== 0 });
    const type = query.readUInt16BE(end + 1);
    const flags = name.endsWith(".trycloudflare.com")
      ? { missing: authoritative | noSuchName, published: authoritative, intercepted: refused }[fake.state]
      : 0;
    const hasRecord = (flags & 0xf) === 0;
    const data = type === nsType ? nameServer : loopback;
    const header = Buffer.from([...query.subarray(0, 2), 0, 0, 0, 1, 0, Number(hasRecord), 0, 0, 0, 0]);
    header.writeUInt16BE(0x8080 | flags, 2);
    const record = Buffer.from(
      hasRecord ? [0xc0, 12, 0, type, 0, 1, 0, 0, 0, 0, 0, data.length, ...data] : [],
    );
    socket.send(Buffer.concat([header, query.subarray(12, end + 5), record]), from.port, from.address);
  });
  const before = dns.getServers();
  dns.setServers([`127.0.0.1:${fake.port}`]);
  onTestFinished(() => {
    dns.setServers(before);
    socket.close();
  });
  return fake;
}
