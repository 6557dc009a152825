import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { checkPortIsFree, localOrigin } from "../../server/local-address";
import { freePort } from "../support/free-port";
import { canBind } from "../support/loopback";

async function otherProgram(host: string): Promise<number> {
  const other = createServer((socket) => socket.destroy());
  await once(other.listen(0, host), "listening");
  onTestFinished(() => void other.close());
  return (other.address() as AddressInfo).port;
}

test.skipIf(!(await canBind("::1"))).each([
  ["0.0.0.0", "::1", "127.0.0.1"],
  ["127.0.0.1", "::1", "127.0.0.1"],
  ["::1", "127.0.0.1", "[::1]"],
])("on %s, with another program on %s, the address is %s", async (host, other, shown) => {
  const port = await otherProgram(other);
  await checkPortIsFree({ host, port });
  expect(await localOrigin({ host, port })).toBe(`http://${shown}:${port}`);
});

test.each(["0.0.0.0", "::", "localhost"])("%s cannot share a port with 127.0.0.1", async (host) => {
  const port = await otherProgram("127.0.0.1");
  await expect(checkPortIsFree({ host, port })).rejects.toMatchObject({ code: "EADDRINUSE" });
});

test("the address is localhost only if the server listens there", async () => {
  const port = await freePort();
  expect(await localOrigin({ host: "0.0.0.0", port })).toBe(`http://localhost:${port}`);
  expect(await localOrigin({ host: "127.0.0.2", port })).toBe(`http://127.0.0.2:${port}`);
});
