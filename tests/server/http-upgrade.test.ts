import { connect } from "node:net";
import { afterAll, beforeAll, expect, test } from "vitest";
import { socketPath } from "../../lib/protocol/lab/wire";
import { startServer, type TestServer, until } from "./harness";

let server: TestServer;
beforeAll(async () => {
  server = await startServer();
});
afterAll(async () => {
  await server.close();
  expect(server.errors).toEqual([]);
});

/** Sends requests with an `Upgrade` header in turn on one connection, and returns their statuses. */
async function ask(upgrade: string, requests: readonly (readonly [line: string, body?: string])[]) {
  const socket = connect(server.port, "127.0.0.1");
  let received = "";
  socket.on("data", (data) => {
    received += data;
  });
  const answers = () => received.match(/HTTP\/1\.1 \d+/g) ?? [];
  for (const [i, [line, body = ""]] of requests.entries()) {
    socket.write(
      `${line} HTTP/1.1\r\nHost: localhost:${server.port}\r\nConnection: Upgrade, HTTP2-Settings\r\nUpgrade: ${upgrade}\r\n` +
        `HTTP2-Settings: AAMAAABkAAQCAAAAAAIAAAAA\r\nContent-Length: ${body.length}\r\n\r\n${body}`,
    );
    await until(`${line} is answered`, () => answers().length > i);
  }
  socket.destroy();
  return answers().map((answer) => Number(answer.slice(-3)));
}

test("an h2c upgrade is ignored and the HTTP/1.1 connection stays usable", async () => {
  const handshake = `GET ${socketPath}/?EIO=4&transport=polling`;
  expect(await ask("h2c", [["GET /"], ["POST /api/labs", "{}"], [handshake], ["GET /healthz"]])).toEqual([
    200, 201, 200, 200,
  ]);
});

test("a body that spans many packets survives an h2c upgrade", async () => {
  const body = `{${" ".repeat(100_000)}}`;
  expect(await ask("h2c", [["POST /api/labs", body], ["GET /healthz"]])).toEqual([201, 200]);
});

test("a WebSocket upgrade on another path gets a normal response", async () => {
  expect(await ask("websocket", [["GET /healthz"], ["GET /"]])).toEqual([200, 200]);
});
