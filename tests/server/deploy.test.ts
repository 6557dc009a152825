import { expect, test } from "vitest";
import { join } from "./fake-seat";
import { createLab, startServer, until } from "./harness";
import { hasNginx, startNginx } from "./proxies";

test.skipIf(!hasNginx)(
  `a seat joins through the example nginx configuration${hasNginx ? "" : " (skipped: nginx is not installed)"}`,
  async () => {
    const server = await startServer({ config: { trustProxy: 1 } });
    const proxy = await startNginx("nginx.conf", { "127.0.0.1:3000": `127.0.0.1:${server.port}` });
    const lab = await createLab(proxy);
    expect(lab.consoleUrl).toContain(`${proxy.origin}/console/`);
    const seat = await join(proxy, lab.code);
    seat.keepBeating();
    await until("it is primary", () => seat.received.granted > 0);
    seat.close();
    await proxy.stop();
    await server.close();
  },
);
