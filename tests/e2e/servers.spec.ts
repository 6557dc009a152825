import { expect, test } from "@playwright/test";
import { hasNginx, startNginx } from "../server/proxies";
import { hasRedis, startRedis, type TestRedis } from "../server/redis";
import { createLab, type LabServer, startLabServer } from "./lab-server";
import { openClass, primaryOf, state, type Tab, waitForMesh } from "./tabs";

let redis: TestRedis;
let servers: LabServer[];
let balancer: Awaited<ReturnType<typeof startNginx>>;

test.skip(!hasRedis || !hasNginx, "redis-server or nginx is not installed");
test.beforeAll(async () => {
  redis = await startRedis();
  const env = {
    REDIS_URL: `redis://127.0.0.1:${redis.port}`,
    HOST: "127.0.0.1",
    TRUST_PROXY: "1",
    OPEN_CREATE: "true",
  };
  servers = await Promise.all([startLabServer(env), startLabServer(env)]);
  const [one, other] = servers.map(({ port }) => `127.0.0.1:${port}`) as [string, string];
  balancer = await startNginx("nginx-many.conf", { "10.0.0.5:3000": one, "10.0.0.6:3000": other });
});
test.afterAll(async () => {
  await balancer.stop();
  await Promise.all(servers.map((server) => server.close()));
  await redis.remove();
});

/** Writes ten times a second and resolves with the longest gap between acknowledgements. */
function longestOutage({ page }: Tab, forMs: number): Promise<number> {
  return page.evaluate(async (lastsMs) => {
    const { faultline } = window as unknown as {
      faultline: { put: (key: string, value: number) => Promise<{ status: string }> };
    };
    const endsAt = performance.now() + lastsMs;
    let [ackedAt, longest] = [performance.now(), 0];
    while (performance.now() < endsAt) {
      const { status } = await faultline.put("seat", ackedAt);
      longest = Math.max(longest, performance.now() - ackedAt);
      if (status === "ok") ackedAt = performance.now();
      await new Promise((resolve) => setTimeout(resolve, 100));
    }
    return longest;
  }, forMs);
}

test("a class fails over to another lab server when its own is killed", async ({ context }) => {
  const lab = await createLab(balancer, { preset: "postgres-sync", sites: 2 });
  const tabs = await openClass(context, balancer, lab, 2);
  await waitForMesh(tabs);
  const primary = await primaryOf(tabs);
  const { epoch } = await state(primary);
  const labsAt = await Promise.all(
    servers.map(async ({ origin }) => (await fetch(`${origin}/metrics`)).text()),
  );
  const owner = servers[labsAt.findIndex((text) => /^faultline_labs 1$/m.test(text))];
  const writing = longestOutage(primary, 8_000);
  await owner?.kill();
  expect(await writing).toBeLessThan(5_000);
  expect((await state(primary)).epoch).toBeGreaterThanOrEqual(epoch);
  const [other] = servers.filter((server) => server !== owner);
  expect(await (await fetch(`${other?.origin}/metrics`)).text()).toMatch(/^faultline_seats_connected 2$/m);
});
