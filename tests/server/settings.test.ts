import { homedir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { pathOf } from "../../lib/cli/typed-values";
import { type SettingName, settingTexts } from "../../lib/protocol/settings";
import { parseCommandLine } from "../../server/cli-args";
import { type Config, readConfig } from "../../server/config";
import { createHostPolicy } from "../../server/host-policy";

function configOf(env: Record<string, string>): Config {
  const config = readConfig(env);
  if (!config.ok) throw new Error(config.error);
  return config.value;
}

/** The refusal, or the warnings. */
function complaintsAbout(env: Record<string, string>): string {
  const config = readConfig(env);
  return config.ok ? config.value.warnings.join("\n") : config.error;
}

const plain: Record<SettingName, string> = {
  PORT: "3001",
  HOST: "10.0.0.5",
  DATA_DIR: "/srv/O'Brien's labs",
  REDIS_URL: "redis://10.0.0.2:6379",
  PEER_URL: "http://10.0.0.5:3001",
  PUBLIC_URL: "https://lab.school.example",
  ALLOWED_HOSTS: "a.example,b.example",
  TRUST_PROXY: "1",
  ICE_SERVERS: '[{"urls":"stun:192.0.2.7:3478"}]',
  TURN_URL: "turn:t.example:3478,turn:t.example:3478?transport=tcp",
  TURN_SECRET: "north",
  LAB_TTL_HOURS: "2",
  CREATE_KEY: "made-up-key-12345",
  OPEN_CREATE: "false",
  OPEN_TRY: "true",
  METRICS_KEY: "made-up-key-67890",
  LABS_PER_HOUR: "5",
  LOG_LEVEL: "info",
};
const everySetting = (write: (value: string) => string) =>
  Object.fromEntries(Object.entries(plain).map(([name, value]) => [name, write(value)]));

test.each(['"_"', "'_'", "“_”", ' "_"\r', `"'_'"`])("every setting can be written as %j", (form) => {
  const env = everySetting((value) => form.replace("_", value));
  expect(configOf(env)).toEqual({ ...configOf(plain), warnings: [] });
  const flags = Object.entries(env).map(
    ([name, text]) => `--${name.toLowerCase().replaceAll("_", "-")}=${text}`,
  );
  const parsed = parseCommandLine(flags);
  expect(parsed.ok && configOf(parsed.value.env)).toEqual(configOf(plain));
});

test("empty quotation marks leave a setting unset", () => {
  expect(configOf(everySetting(() => '""'))).toEqual(configOf({}));
});

test.each(Object.keys(settingTexts) as SettingName[])(
  "a stray quotation mark in %s is named or dropped",
  (name) => {
    for (const value of [`"${plain[name]}`, `${plain[name]}"`, plain[name].replace(/\w+(?=\W*$)/, "'$&'")]) {
      const env = { ...plain, [name]: value };
      if (!complaintsAbout(env).includes(name)) expect(configOf(env)).toEqual(configOf(plain));
    }
  },
);

test.each([
  ["PUBLIC_URL", "https://'lab.school.example'"],
  ["PUBLIC_URL", "https://*.school.example"],
  ["PEER_URL", 'http://"10.0.0.5":3000'],
  ["HOST", "http://10.0.0.5"],
  ["HOST", "0.0.0.0:3000"],
  ["ICE_SERVERS", `[{"urls":"stun:'192.0.2.7'"}]`],
  ["DATA_DIR", "~anna/labs"],
  ["DATA_DIR", "$HOME/labs"],
  ["DATA_DIR", "%USERPROFILE%\\labs"],
  ["ALLOWED_HOSTS", "*"],
  ["ALLOWED_HOSTS", "*.com"],
  ["ALLOWED_HOSTS", "lab-*.school.example"],
  ["ALLOWED_HOSTS", "10.0.0.0/8"],
])("%s=%s is named", (name, value) => {
  expect(complaintsAbout({ [name]: value })).toContain(name);
});

test("a warning never repeats a secret", () => {
  expect(complaintsAbout({ CREATE_KEY: '"made-up-key-12345' })).toMatch(/^CREATE_KEY(?!.*made-up)/);
});

test.each([
  ".tunnel.example",
  "*.tunnel.example",
  "https://*.tunnel.example",
  "https://A1b2.tunnel.example/",
  "a1b2.tunnel.example:8443",
  "a1b2.tunnel.example.",
  "other.example a1b2.tunnel.example",
  "other.example;a1b2.tunnel.example",
  '"other.example", "a1b2.tunnel.example"',
])("ALLOWED_HOSTS=%s admits that host and no look-alike", (ALLOWED_HOSTS) => {
  const config = configOf({ ALLOWED_HOSTS });
  const hosts = ["a1b2.tunnel.example", "a1b2tunnel.example", "a1b2.tunnel.example.evil.example"];
  expect(hosts.map(createHostPolicy(config).isOurs)).toEqual([true, false, false]);
  expect(config.warnings).toEqual([]);
});

test("~ is the home folder, and quotation marks are dropped, in every command's paths", () => {
  const inHome = join(homedir(), "labs");
  for (const typed of ["~/labs", '"~/labs"']) {
    expect(configOf({ DATA_DIR: typed }).dataDir).toBe(inHome);
    expect(parseCommandLine(["backup", typed])).toMatchObject({ value: { file: inHome } });
    expect(pathOf(typed)).toBe(inHome);
  }
});
