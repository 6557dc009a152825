import { expect, test } from "vitest";
import { bannerText } from "../../server/banner";
import { readConfig, validateIceServers } from "../../server/config";

const credentials = { username: "class", credential: "north" };
const refusalOf = (entry: unknown) => validateIceServers("ICE_SERVERS", [entry]).refused.join();

test("accepts valid ICE servers, including entries with several URLs", () => {
  const good = [
    { urls: "stun:192.0.2.7" },
    { urls: "stuns:stun.school.example:5349" },
    { urls: "stun:[2001:db8::7]:3478" },
    { urls: "turn:192.0.2.7:3478?transport=tcp", ...credentials },
    { urls: "turns:turn.school.example:443", ...credentials },
    { urls: "turn:schüler.example", ...credentials },
    { urls: "turn::3478", ...credentials },
  ];
  expect(validateIceServers("ICE_SERVERS", good)).toEqual({ valid: good, refused: [] });
  const several = { urls: ["stun:192.0.2.7", "turn:192.0.2.7"], ...credentials };
  expect(validateIceServers("ICE_SERVERS", [several]).valid.map(({ urls }) => urls)).toEqual(several.urls);
});

test("explains why each invalid ICE server is rejected", () => {
  const wrong: readonly (readonly [unknown, RegExp])[] = [
    [{ urls: "turn:192.0.2.7:3478" }, /turn:192\.0\.2\.7:3478.*"username" and "credential"/],
    [{ urls: "turn:192.0.2.7", username: "class", credential: "" }, /"username" and "credential"/],
    [{ urls: "turn://192.0.2.7", ...credentials }, /write turn:HOST:PORT, without \/\//],
    [{ urls: "turn:a.example,turn:b.example", ...credentials }, /expected turn:HOST:PORT/],
    [{ urls: "stun:192.0.2.7:70000" }, /between 1 and 65535/],
    [{ urls: "stun:" }, /expected stun:HOST:PORT/],
    [{ urls: "turn:class@192.0.2.7", ...credentials }, /expected turn:HOST:PORT/],
    [{ urls: "stun:2001:db8::7" }, /expected stun:HOST:PORT/],
    [{ urls: "stun:192.0.2.7?transport=udp" }, /only to TURN servers/],
    [{ urls: "turn:192.0.2.7?transport=tls", ...credentials }, /expected turn:HOST:PORT/],
    [{ urls: "192.0.2.7:3478" }, /must start with stun:/],
    [{ urls: "turn:192.0.2.7", ...credentials, username: "x".repeat(510) }, /more than 509/],
    [{ url: "stun:192.0.2.7" }, /needs "urls"/],
    ["stun:192.0.2.7", /needs "urls"/],
  ];
  for (const [entry, why] of wrong) expect(refusalOf(entry)).toMatch(why);
});

test("an invalid ICE server is skipped with a start-up warning", () => {
  const good = { urls: "stun:192.0.2.7" };
  const config = readConfig({
    ICE_SERVERS: JSON.stringify([{ urls: "turn:192.0.2.8" }, good]),
    TURN_URL: "turn://192.0.2.9,turn:192.0.2.9",
    TURN_SECRET: "secret of the school",
  });
  if (!config.ok) throw new Error(config.error);
  expect(config.value.iceServers).toEqual([good]);
  expect(config.value.turn?.urls).toEqual(["turn:192.0.2.9"]);
  const banner = bannerText(config.value, 3000, "http://localhost:3000");
  expect(banner).toMatch(/ICE_SERVERS: entry 1 \(turn:192\.0\.2\.8\) was skipped/);
  expect(banner).toMatch(/TURN_URL: entry 1 \(turn:\/\/192\.0\.2\.9\) was skipped/);
  expect(banner).not.toContain("secret of the school");
});

test.each([
  ["turn:192.0.2.9", [expect.stringContaining("?transport=tcp")]],
  ["turn:192.0.2.9,turn:192.0.2.9?transport=tcp", []],
  ["turns:192.0.2.9", []],
])("TURN_URL=%s gets a warning only if it depends on UDP", (urls, warnings) => {
  expect(readConfig({ TURN_URL: urls, TURN_SECRET: "north" })).toMatchObject({ value: { warnings } });
});
