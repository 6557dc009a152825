import { type BrowserContext, expect, test } from "@playwright/test";
import { hasCaddy, hasNginx, startCaddy, startNginx, type TestProxy } from "../server/proxies";
import { hasRedis, startRedis } from "../server/redis";
import { canBind } from "../support/loopback";
import { createLab, startLabServer } from "./lab-server";
import { openClass, waitForMesh } from "./tabs";

/**
 * Simulates a network without mDNS: host candidates are dropped, so tabs can connect only through STUN.
 * `excludePageHost` also removes the STUN server on the page's own host.
 */
async function requireStun(context: BrowserContext, excludePageHost = false): Promise<void> {
  await context.addInitScript((isElsewhere) => {
    const Real = window.RTCPeerConnection;
    window.RTCPeerConnection = class extends Real {
      constructor({ iceServers = [] }: RTCConfiguration = {}) {
        const here = `stun:${location.hostname}:`;
        super({ iceServers: iceServers.filter(({ urls }) => !isElsewhere || !urls.includes(here)) });
      }
    };
    const { addIceCandidate } = RTCPeerConnection.prototype;
    RTCPeerConnection.prototype.addIceCandidate = async function (
      this: RTCPeerConnection,
      candidate?: RTCIceCandidateInit | null,
    ) {
      if (!candidate?.candidate?.includes(" typ host"))
        await Reflect.apply(addIceCandidate, this, [candidate]);
    };
  }, excludePageHost);
}

async function expectDirectMesh(context: BrowserContext, proxy: TestProxy): Promise<void> {
  const lab = await createLab(proxy, { preset: "postgres-async", sites: 2 });
  await waitForMesh(await openClass(context, proxy, lab, 2), "direct");
}

test.beforeEach(async () => {
  for (const address of ["127.0.0.2", "127.0.0.3", "127.0.0.5"])
    test.skip(!(await canBind(address)), `needs a loopback alias: sudo ifconfig lo0 alias ${address}`);
});

// As in the example configurations, the server listens on an address that only the proxy uses.
const proxiedEnv = { HOST: "127.0.0.5", TRUST_PROXY: "1", OPEN_CREATE: "true" };
const examples = [
  { name: "nginx", isHere: hasNginx, start: (at: Record<string, string>) => startNginx("nginx.conf", at) },
  { name: "Caddy", isHere: hasCaddy, start: startCaddy },
];
for (const { name, isHere, start } of examples)
  test(`tabs connect directly behind the example ${name} configuration`, async ({ context }) => {
    test.skip(!isHere, `${name} is not installed`);
    const server = await startLabServer(proxiedEnv);
    const proxy = await start({ "127.0.0.1:3000": `127.0.0.5:${server.port}` });
    await requireStun(context);
    await expectDirectMesh(context, proxy);
    await proxy.stop();
    await server.close();
  });

test("with several servers, tabs use the STUN responder of the lab's owner, not the load balancer", async ({
  context,
}) => {
  test.skip(!hasRedis || !hasNginx, "redis-server or nginx is not installed");
  const redis = await startRedis();
  const env = { REDIS_URL: `redis://127.0.0.1:${redis.port}`, TRUST_PROXY: "1", OPEN_CREATE: "true" };
  const servers = await Promise.all(
    ["127.0.0.2", "127.0.0.3"].map((HOST) => startLabServer({ ...env, HOST })),
  );
  const [one, other] = servers.map(({ origin }) => new URL(origin).host) as [string, string];
  const balancer = await startNginx("nginx-many.conf", { "10.0.0.5:3000": one, "10.0.0.6:3000": other });
  await requireStun(context, true);
  await expectDirectMesh(context, balancer);
  await balancer.stop();
  await Promise.all(servers.map((server) => server.close()));
  await redis.remove();
  expect(servers).toHaveLength(2);
});
