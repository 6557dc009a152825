import { afterEach, expect, test, vi } from "vitest";
import { linkWarning } from "@/app/_shared/homework/links";
import { joinOrigin } from "@/app/_shared/join/join-origins";

afterEach(() => vi.unstubAllGlobals());

const lan = "http://10.0.0.4:3000";
const school = "https://lab.school.example";
/** What a server reports if the request's host is localhost, as it also is behind some proxies. */
const local = [lan, "http://localhost:3000"];

test.each([
  ["https://name-3000.app.github.dev", "", "https://name-3000.app.github.dev"],
  ["https://localhost.tunnel.example", "", "https://localhost.tunnel.example"],
  ["http://localhost:3000", "", lan],
  ["http://lab.localhost:3000", "", lan],
  ["http://0.0.0.0:3000", "", lan],
  ["http://localhost:3000", school, school],
  [lan, school, school],
])("a console at %s with PUBLIC_URL '%s' sends students to %s", (origin, publicOrigin, expected) => {
  const current = publicOrigin === "" ? local : [publicOrigin, ...local];
  vi.stubGlobal("location", { origin });
  vi.stubGlobal("document", { documentElement: { dataset: { publicOrigin } } });
  expect(joinOrigin({ current, seen: current }, null)).toBe(expected);
  expect(joinOrigin({ current, seen: current }, lan)).toBe(lan);
});

test("a page that outlives its tunnel follows the restarted server", () => {
  vi.stubGlobal("location", { origin: "http://localhost:3000" });
  vi.stubGlobal("document", { documentElement: { dataset: { publicOrigin: "https://old.example" } } });
  for (const current of [local, ["https://new.example", ...local]])
    expect(joinOrigin({ current, seen: current }, null)).toBe(current[0]);
});

test.each([
  [
    "will not open from home",
    ["localhost", "192.168.1.4", "172.20.0.1", "[::1]", "laptop.local", "pc.home.arpa"],
  ],
  ["an IP address", ["172.32.0.1", "100.64.0.9", "[2001:db8::1]"]],
  ["temporary", ["four-random-words.trycloudflare.com", "name-3000.app.github.dev", "a1.ngrok-free.app"]],
])("homework links warn: %s", (text, hosts) => {
  for (const host of hosts) expect(linkWarning(`http://${host}:3000/`), host).toContain(text);
});

test("a homework link at a lasting public name has no warning", () => {
  for (const url of [school, "https://school.github.io/lab/", "https://10.school.example"])
    expect(linkWarning(url)).toBeNull();
});
