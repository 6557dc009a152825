import { randomInt } from "node:crypto";
import { createSocket } from "node:dgram";
import dns from "node:dns/promises";
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { tunnelDomain } from "../lib/protocol/tunnel";

/** Public reports put the delay at 8 to 25 s. This is the wait if the name servers cannot be asked. */
const blindWaitMs = 40_000;
const giveUpMs = 180_000;
const queryEveryMs = 1_000;

type Answer = "published" | "missing" | "unknown";

/**
 * Resolves once the tunnel's name exists. A resolver that is asked any sooner caches "no such name" for 30 minutes,
 * for the whole campus. So this asks only the domain's own name servers, which have no cache.
 */
export async function waitUntilPublished(name: string, signal: AbortSignal, port: number): Promise<void> {
  const startMs = performance.now();
  let servers: readonly string[] = [];
  // Not awaited, because a resolver that never answers must not prolong the blind wait.
  void findNameServers().then((found) => {
    servers = found;
  });
  let isMissing = false;
  for (;;) {
    const answers = await Promise.all(servers.map((server) => ask(name, server, port)));
    if (answers.includes("missing")) isMissing = true;
    else if (answers.includes("published")) return;
    const waitedMs = performance.now() - startMs;
    if (!isMissing && waitedMs >= blindWaitMs) return;
    if (waitedMs >= giveUpMs)
      throw new Error("Cloudflare has not published the tunnel's address. Try again.");
    await sleep(queryEveryMs, undefined, { signal });
  }
}

async function findNameServers(): Promise<readonly string[]> {
  const names = await dns.resolveNs(tunnelDomain).catch(() => []);
  return (await Promise.all(names.map((name) => dns.resolve4(name).catch(() => [])))).flat();
}

/**
 * One query for an A record (RFC 1035, 4.1). Node's resolver always asks for recursion, so on a network that diverts
 * port 53 to its own resolver, it would cause the very lookup that must not happen.
 */
async function ask(name: string, server: string, port: number): Promise<Answer> {
  const id = [randomInt(256), randomInt(256)];
  const labels = name.split(".").flatMap((label) => [label.length, ...Buffer.from(label)]);
  // No flags, one question and no records; then the name, type A and class IN.
  const query = Buffer.from([...id, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0, ...labels, 0, 0, 1, 0, 1]);
  const socket = createSocket("udp4");
  try {
    socket.send(query, port, server);
    const [reply] = (await once(socket, "message", { signal: AbortSignal.timeout(queryEveryMs) })) as [
      Buffer,
    ];
    return reply.readUInt16BE(0) === query.readUInt16BE(0) ? answerIn(reply) : "unknown";
  } catch {
    return "unknown";
  } finally {
    socket.close();
  }
}

function answerIn(reply: Buffer): Answer {
  const isAuthoritative = (reply.readUInt16BE(2) & 0x0400) !== 0;
  if (!isAuthoritative) return "unknown";
  return reply.readUInt16BE(6) > 0 ? "published" : "missing";
}
