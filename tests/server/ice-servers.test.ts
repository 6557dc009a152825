import { expect, test } from "vitest";
import { bannerText } from "../../server/banner";
import { judgeIceServers, readConfig } from "../../server/config";

const proof = { username: "class", credential: "north" };
const refusalOf = (entry: unknown) => judgeIceServers("ICE_SERVERS", [entry]).refused.join();

test("accepts valid ICE servers, including entries with several URLs", () => {
  const good = [
    { urls: "stun:192.0.2.7" },
    { urls: "stuns:stun.school.example:5349" },
    { urls: "stun:[2001:db8::7]:3478" },
    { urls: "turn:192.0.2.7:3478?transport=tcp", ...proof },
    { urls: "turns:turn.school.example:443", ...proof },
    { urls: "turn:schüler.example", ...proof },
    { urls: "turn::3478", ...proof },
  ];
  expect(judgeIceServers("ICE_SERVERS", good)).toEqual({ taken: good, refused: [] });
  const several = { urls: ["stun:192.0.2.7", "turn:192.0.2.7"], ...proof };
  expect(judgeIceServers("ICE_SERVERS", [several]).taken.map(({ urls }) => urls)).toEqual(several.urls);
});

test("explains why each invalid ICE server is rejected", () => {
  const wrong: readonly (readonly [unknown, RegExp])[] = [
    [{ urls: "turn:192.0.2.7:3478" }, /turn:192\.0\.2\.7:3478.*"username" and "credential"/],
    [{ urls: "turn:192.0.2.7", username: "class", credential: "" }, /"username" and "credential"/],
    [{ urls: "turn://192.0.2.7", ...proof }, /write turn:HOST:PORT, without \/\//],
    [{ urls: "turn:a.example,turn:b.example", ...proof }, /expected turn:HOST:PORT/],
    [{ urls: "stun:192.0.2.7:70000" }, /between 1 and 65535/],
    [{ urls: "stun:" }, /expected stun:HOST:PORT/],
    [{ urls: "turn:class@192.0.2.7", ...proof }, /expected turn:HOST:PORT/],
    [{ urls: "stun:2001:db8::7" }, /expected stun:HOST:PORT/],
    [{ urls: "stun:192.0.2.7?transport=udp" }, /only to TURN servers/],
    [{ urls: "turn:192.0.2.7?transport=tls", ...proof }, /expected turn:HOST:PORT/],
    [{ urls: "192.0.2.7:3478" }, /must start with stun:/],
    [{ urls: "turn:192.0.2.7", ...proof, username: "x".repeat(510) }, /more than 509/],
    [{ url: "stun:192.0.2.7" }, /needs "urls"/],
    ["stun:192.0.2.7", /needs "urls"/],
  ];
  for (const [entry, why] of wrong) expect(refusalOf(entry)).toMatch(why);
});

test("an invalid ICE server is skipped with a start-up warning", () => {
  const good = { urls: "stun:192.0.2.7" };
  const config = readConfig({
    ICE_SERVERS: JSON.stringify([{ urls: "turn:192.0.2.8" }, good]),
    ...{ TURN_URL: "turn://192.0.2.9,turn:192.0.2.9", TURN_SECRET: "secret of the school" },
  });
  if (!config.ok) throw new Error(config.error);
  expect(config.value.iceServers).toEqual([good]);
  expect(config.value.turn?.urls).toEqual(["turn:192.0.2.9"]);
  const told = bannerText(config.value, 3000);
  expect(told).toMatch(/ICE_SERVERS: entry 1 \(turn:192\.0\.2\.8\) was skipped/);
  expect(told).toMatch(/TURN_URL: entry 1 \(turn:\/\/192\.0\.2\.9\) was skipped/);
  expect(told).not.toContain("secret of the school");
});
