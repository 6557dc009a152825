import { expect, test } from "vitest";
import { readConfig } from "../../server/config";
import { turnServers } from "../../server/turn";
import { claimSeat, createLab, startServer } from "./harness";

test("credentials follow coturn's shared-secret scheme and expire after a day", () => {
  const turn = { urls: ["turn:192.0.2.7:3478", "turns:192.0.2.7:443"], secret: "north" };
  // printf '1700086400:mumbai' | openssl dgst -sha1 -hmac north -binary | base64
  const credentials = { username: "1700086400:mumbai", credential: "PMTdfInvKj8deQBOVU2u3IE1bpk=" };
  expect(turnServers(turn, "mumbai", 1_700_000_000_000)).toEqual([
    { urls: "turn:192.0.2.7:3478", ...credentials },
    { urls: "turns:192.0.2.7:443", ...credentials },
  ]);
  expect(turnServers(null, "mumbai", 0)).toEqual([]);
});

test("each seat gets its own credentials; TURN_URL and TURN_SECRET must be set together", async () => {
  const env = { PORT: "0", HOST: "127.0.0.1", TURN_URL: "turn:192.0.2.7:3478", TURN_SECRET: "north" };
  const config = readConfig(env);
  if (!config.ok) throw new Error(config.error);
  const server = await startServer({ config: config.value });
  const { code } = await createLab(server);
  const { iceServers, seatId } = await claimSeat(server, code);
  expect(iceServers).toEqual([
    { urls: `stun::${server.port}` },
    {
      urls: env.TURN_URL,
      username: expect.stringMatching(`^\\d+:${seatId}$`),
      credential: expect.any(String),
    },
  ]);
  await server.close();
  expect(readConfig({ TURN_URL: env.TURN_URL })).toMatchObject({ ok: false });
  expect(readConfig({ TURN_SECRET: "north" })).toMatchObject({ ok: false });
});
