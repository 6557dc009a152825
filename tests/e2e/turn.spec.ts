import { type ChildProcess, spawn } from "node:child_process";
import { expect, test } from "@playwright/test";
import { freePort } from "../free-port";
import { hasProgram } from "../programs";
import { createLab, type LabServer, startLabServer } from "./lab-server";
import { openClass, primaryOf, run, until, waitForMesh } from "./tabs";

const secret = "north by northwest";
let turn: ChildProcess;
let server: LabServer;

test.skip(!hasProgram("turnserver"), "no turnserver on this machine; Debian has it as coturn");
test.beforeAll(async () => {
  const port = await freePort();
  const documentedFlags = ["--use-auth-secret", `--static-auth-secret=${secret}`, "--realm=lab"];
  const loopbackFlags = ["--listening-ip=127.0.0.1", "--relay-ip=127.0.0.1", "--allow-loopback-peers"];
  const minimalFlags = ["--no-cli", "--no-tls", "--no-dtls", "--pidfile=/dev/null", "--log-file=stdout"];
  turn = spawn(
    "turnserver",
    ["-n", `--listening-port=${port}`, ...documentedFlags, ...loopbackFlags, ...minimalFlags],
    { stdio: "ignore" },
  );
  server = await startLabServer({ TURN_URL: `turn:127.0.0.1:${port}`, TURN_SECRET: secret });
});
test.afterAll(async () => {
  turn.kill();
  await server.close();
});

test("seats on restrictive networks replicate through a TURN server with shared-secret authentication", async ({
  context,
}) => {
  await context.addInitScript(() => {
    const Real = window.RTCPeerConnection;
    window.RTCPeerConnection = class extends Real {
      constructor(config?: RTCConfiguration) {
        super({ ...config, iceTransportPolicy: "relay" });
      }
    };
  });
  const lab = await createLab(server, { preset: "postgres-sync", sites: 2 });
  const tabs = await openClass(context, server, lab, 2);
  await waitForMesh(tabs, "turn");
  expect(await run(await primaryOf(tabs), "put", "seat", "A1")).toMatchObject({ status: "ok" });
  for (const tab of tabs) await until(tab, "has it", ({ keys }) => "seat" in keys);
});
