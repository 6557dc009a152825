import { PassThrough } from "node:stream";
import { text } from "node:stream/consumers";
import { expect, test } from "vitest";
import type { LabCode } from "../../lib/protocol/ids";
import { readConfig } from "../../server/config";
import { startLabServer } from "../../server/lab-server";
import { createLog } from "../../server/serve";
import { createLab } from "./harness";
import { createMemoryStore } from "./memory-store";

test("the log includes the lab code but not its key or store commands", async () => {
  const lines = new PassThrough();
  const log = createLog("info", lines);
  const config = readConfig({ PORT: "0", HOST: "127.0.0.1" });
  if (!config.ok) throw new Error(config.error);
  const store = createMemoryStore();
  const refused = Object.assign(new Error("WRONGPASS"), { command: { name: "auth", args: ["north"] } });
  const server = await startLabServer({
    config: config.value,
    dev: false,
    version: "test",
    store: {
      ...store,
      labs: async () => new Map([["K7M2PQ" as LabCode, null]]),
      read: () => Promise.reject(refused),
    },
    onError: (err, place, lab) => log.error({ err, place, lab }, "unexpected error"),
    onLifecycle: (news, lab) => log.info({ lab }, news),
  });
  await server.labs.open("K7M2PQ" as LabCode);
  const { code, key } = await createLab({ origin: `http://127.0.0.1:${server.port}` });
  await server.close();
  const written = await text(lines.end());
  const [error, news] = written.split("\n").map((line) => (line === "" ? null : JSON.parse(line)));
  expect(error).toMatchObject({ lab: "K7M2PQ", place: "lab", err: { message: "WRONGPASS" } });
  expect(news).toMatchObject({ lab: code, msg: "created" });
  expect(written).not.toContain("north");
  expect(written).not.toContain(key);
});
