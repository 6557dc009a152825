import { expect, onTestFinished, test } from "vitest";
import { freePort } from "../support/free-port";
import { join } from "./fake-seat";
import { post, startServer, until } from "./harness";
import { hasNginx, startNginx } from "./proxies";

test.skipIf(!hasNginx)(
  `a seat joins through the example nginx configuration${hasNginx ? "" : " (skipped: nginx is not installed)"}`,
  async () => {
    const server = await startServer({ config: { trustProxy: 1 } });
    const proxy = await startNginx("nginx.conf", { "127.0.0.1:3000": `127.0.0.1:${server.port}` });
    const url = `${proxy.origin}/api/labs`;
    expect((await post(url, {})).status).toBe(401);
    const { body: lab } = await post(url, {}, { authorization: `Bearer ${server.createKey}` });
    expect(lab.consoleUrl).toContain(`${proxy.origin}/console/`);
    const seat = await join(proxy, lab.code);
    seat.keepBeating();
    await until("it is primary", () => seat.received.granted > 0);
    seat.close();
    await proxy.stop();
    await server.close();
  },
);

test.skipIf(!hasNginx).each(["nginx.conf", "nginx-many.conf"])(
  "%s redirects port 80 to https",
  async (example) => {
    const server = await startServer();
    onTestFinished(() => server.close());
    const [upstream, plain] = [`127.0.0.1:${server.port}`, `127.0.0.1:${await freePort()}`];
    const proxy = await startNginx(example, {
      "127.0.0.1:3000": upstream,
      "10.0.0.5:3000": upstream,
      "10.0.0.6:3000": upstream,
      "listen 80;": `listen ${plain};`,
    });
    onTestFinished(() => proxy.stop());
    const { headers } = await fetch(`http://${plain}/lab/ABCDEF`, { redirect: "manual" });
    expect(headers.get("location")).toBe("https://lab.school.example/lab/ABCDEF");
  },
);
