import { lookup } from "node:dns/promises";
import { hostname, networkInterfaces } from "node:os";
import { resolve } from "node:path";
import { afterEach, expect, onTestFinished, test, vi } from "vitest";
import { lanAddresses } from "../../server/adapters";
import { bannerText, showBanner } from "../../server/banner";
import { readConfig } from "../../server/config";
import { createHostPolicy } from "../../server/host-policy";
import { resolveLoopbackName } from "../../server/local-address";

vi.mock("node:os");
vi.mock("node:dns/promises");
afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

const local = "http://localhost:3000";
const server = { port: 3000, createKey: "the-key-in-the-store" };
const adapter = (address: string, mac = "3c:22:fb:00:00:01") => [
  { address, mac, family: "IPv4", internal: false, netmask: "255.255.255.0", cidr: null } as const,
];

test("Wi-Fi ranks above the virtual adapters of Windows", () => {
  vi.mocked(networkInterfaces).mockReturnValue({
    "VirtualBox Host-Only Network": adapter("192.168.56.1"),
    "VMware Network Adapter VMnet8": adapter("192.168.80.1"),
    "Ethernet 2": adapter("192.168.57.1", "0a:00:27:00:00:0c"),
    "Wi-Fi": adapter("10.4.0.9"),
  });
  expect(lanAddresses()[0]?.label).toBe("Wi-Fi");
});

test.each([
  ["NordLynx", "10.5.0.2", "00:00:00:00:00:00", "Wi-Fi", "10.20.1.14"],
  ["Ethernet 3", "10.99.0.7", "00:05:9a:3c:7a:00", "Wi-Fi", "10.20.1.14"],
  ["Ethernet", "192.168.7.2", "54:a1:b2:00:00:01", "WLAN", "203.0.113.9"],
  ["Ethernet 2", "10.99.0.7", "54:a1:b2:00:00:01", "Ethernet", "203.0.113.9"],
  ["Ethernet", "10.99.0.7", "02:12:34:00:00:01", "Ethernet 4", "10.20.1.14"],
  ["Campus", "192.168.7.2", "54:a1:b2:00:00:01", "Ethernet 2", "100.70.1.14"],
  ["en-office", "192.168.7.2", "00:00:00:00:00:00", "wlp2s0", "10.20.1.14"],
  ["Acme", "10.5.0.2", "00:ff:12:34:56:78", "Беспроводная сеть", "203.0.113.9"],
])("a VPN called %s (%s, %s) ranks below %s", (vpn, vpnAddress, mac, real, address) => {
  vi.mocked(networkInterfaces).mockReturnValue({ [vpn]: adapter(vpnAddress, mac), [real]: adapter(address) });
  expect(lanAddresses()[0]).toEqual({ address, label: real });
});

test("the terminal prints one new QR code when the address changes", () => {
  const config = readConfig({});
  if (!config.ok) throw new Error(config.error);
  vi.useFakeTimers();
  const write = vi.spyOn(process.stdout, "write").mockReturnValue(true);
  vi.mocked(networkInterfaces).mockReturnValue({ en0: adapter("10.4.0.9") });
  showBanner(config.value, server, local);
  vi.mocked(networkInterfaces).mockReturnValue({ en0: adapter("10.5.0.2") });
  vi.advanceTimersByTime(60_000);
  expect(write).toHaveBeenCalledTimes(2);
  expect(write).toHaveBeenLastCalledWith(expect.stringContaining("This QR code opens http://10.5.0.2:3000"));
});

test.each([
  ["/faultline", true],
  ["/", false],
])("a PUBLIC_URL that ends in %s gets a warning: %s", (path, isWarned) => {
  const config = readConfig({ PUBLIC_URL: `https://school.example${path}`, HOST: "127.0.0.1" });
  expect(config.ok && bannerText(config.value, 3000, local).includes("needs its own host name")).toBe(
    isWarned,
  );
});

test.each([
  [{}, `Labs are kept in:  ${resolve(".data")}\n`],
  [{ REDIS_URL: "redis://:secret@10.0.0.2" }, "Labs are kept in:  Redis (REDIS_URL)\n"],
  [{ HOST: "10.0.0.5" }, "This QR code opens http://10.0.0.5:3000\n"],
])("with %j the banner says %s", (env, line) => {
  const config = readConfig({ HOST: "127.0.0.1", ...env });
  expect(config.ok && bannerText(config.value, 3000, local)).toContain(line);
});

test.each([
  ["127.0.0.1", "other devices cannot join"],
  ["127.0.1.1", "other devices cannot join"],
  ["::1", "other devices cannot join"],
  ["10.0.0.5", "This QR code opens http://podium:3000"],
])("if the name in HOST resolves to %s, the banner says: %s", async (address, line) => {
  vi.mocked(lookup).mockResolvedValue({ address, family: address.includes(":") ? 6 : 4 });
  const config = readConfig({ HOST: "podium" });
  expect(config.ok && bannerText(await resolveLoopbackName(config.value), 3000, local)).toContain(line);
});

test("the server answers to the name in HOST, which its QR code opens", () => {
  vi.mocked(hostname).mockReturnValue("laptop");
  const config = readConfig({ HOST: "Podium.school.example" });
  if (!config.ok) throw new Error(config.error);
  const [, opened = ""] = /This QR code opens (\S+)/.exec(bannerText(config.value, 3000, local)) ?? [];
  const { isOurs } = createHostPolicy(config.value);
  expect([new URL(opened).host, "other.school.example:3000"].map(isOurs)).toEqual([true, false]);
});

function printedTo(output: "terminal" | "log", env: Record<string, string> = {}): string {
  const config = readConfig({ HOST: "10.0.0.5", ...env });
  if (!config.ok) throw new Error(config.error);
  const { isTTY } = process.stdout;
  process.stdout.isTTY = output === "terminal";
  onTestFinished(() => void Object.assign(process.stdout, { isTTY }));
  const write = vi.spyOn(process.stdout, "write").mockReturnValue(true);
  showBanner(config.value, { ...server, createKey: config.value.createKey ?? server.createKey }, local);
  return write.mock.calls.join("");
}

test("a terminal gets the key's link, at the address for other computers", () => {
  expect(printedTo("terminal")).toContain("http://10.0.0.5:3000/#create-key=the-key-in-the-store");
});

test.each([
  [{}, `key --data-dir "${resolve(".data")}" --public-url http://10.0.0.5:3000`],
  [{ REDIS_URL: "redis://:secret@10.0.0.2" }, "key --redis-url <as before>"],
])("with %j a log gets a command instead, and no secret", (env, command) => {
  const printed = printedTo("log", env);
  expect(printed).toContain(command);
  expect(printed).not.toMatch(/the-key-in-the-store|secret/);
});

test("CREATE_KEY is not printed even to a terminal", () => {
  expect(printedTo("terminal", { CREATE_KEY: "a-key-for-this-test" })).not.toContain("a-key-for-this-test");
});
