import { isIP } from "node:net";
import { z } from "zod";
import { typedPath, unquote } from "../lib/cli/typed-values";
import { err, ok, type Result } from "../lib/kernel/result";
import type { ClaimReply } from "../lib/protocol/lab/wire";
import type { SettingName } from "../lib/protocol/settings";
import { allowedHostOf, nameOf } from "./host-names";
import { commands } from "./place";
import type { TurnServer } from "./turn";

const jsonText = z.string().transform((text, context) => {
  try {
    return JSON.parse(text) as unknown;
  } catch {
    context.addIssue({ code: "custom", message: "expected JSON" });
    return z.NEVER;
  }
});

const number = (low: number, high: number) =>
  z.coerce
    .number({ error: `expected a number from ${low} to ${high}` })
    .min(low)
    .max(high);

/** No entry can contain a quotation mark, so all are dropped. */
const list = z
  .string()
  .default("")
  .transform((text): string[] => text.replace(/["'“”‘’]/g, "").match(/[^\s,;]+/g) ?? []);

/** URL parsers accept quotation marks and asterisks in a host name, but no request can have such a host. */
const url = (protocol: RegExp, example: string) =>
  z
    .url({ protocol, abort: true, error: `expected a URL such as ${example}` })
    .refine(
      (text) => nameOf(new URL(text).host) !== null,
      "expected a host name without quotation marks or symbols",
    );

const flag = z.stringbool({ error: "expected true or false" });

const serverKey = z
  .string()
  .regex(/^[!-~]{12,200}$/, "expected 12 to 200 letters, digits or symbols without spaces")
  .optional();

/** Every setting, read from the environment variable of its name. */
const settings = {
  PORT: number(0, 65_535).int().default(3000),
  HOST: z
    .string()
    .transform((text) => text.replace(/^\[(.*)\]$/, "$1"))
    .refine(
      (host) => isIP(host) !== 0 || /^[\w.-]+$/.test(host),
      "expected an IP address or host name, without a port",
    )
    .default("0.0.0.0"),
  DATA_DIR: z.string().min(1).transform(typedPath).default(".data"),
  REDIS_URL: z.url({ protocol: /^rediss?$/ }).optional(),
  PEER_URL: url(/^http$/, "http://10.0.0.5:3000").optional(),
  PUBLIC_URL: url(/^https?$/, "https://lab.school.example").optional(),
  ALLOWED_HOSTS: list,
  TRUST_PROXY: number(0, 9).int().default(0),
  ICE_SERVERS: jsonText.pipe(z.array(z.unknown()).max(8)).default([]),
  TURN_URL: list.pipe(z.array(z.string().regex(/^turns?:\S+$/, "expected turn:HOST:PORT")).max(8)),
  TURN_SECRET: z.string().min(1).optional(),
  LAB_TTL_HOURS: number(0.01, 24 * 3650).optional(),
  CREATE_KEY: serverKey,
  OPEN_CREATE: flag.default(false),
  OPEN_TRY: flag.optional(),
  METRICS_KEY: serverKey,
  LABS_PER_HOUR: number(1, 100_000).int().default(120),
  LOG_LEVEL: z.enum(["silent", "error", "warn", "info", "debug"]).default("warn"),
} as const satisfies Record<SettingName, z.ZodType>;

const settingsSchema = z.object(settings);
type Settings = z.output<typeof settingsSchema>;

/** The validated server settings. */
export type Config = {
  readonly port: number;
  readonly host: string;
  readonly dataDir: string;
  /** Null in a single-server deployment. */
  readonly redisUrl: string | null;
  readonly peerUrl: string | null;
  readonly publicUrl: URL | null;
  /** Set by `--tunnel`, whose `publicUrl` leads here only while the tunnel is connected. */
  readonly isTunnelDown?: () => boolean;
  readonly allowedHosts: readonly string[];
  readonly trustProxy: number;
  readonly iceServers: IceValidation["valid"];
  readonly turn: TurnServer | null;
  /** Messages about non-fatal configuration problems. */
  readonly warnings: readonly string[];
  /** A fixed life for new labs. Null keeps a class for as long as it is used. */
  readonly labTtlMs: number | null;
  readonly labsPerHour: number;
  /** Null if the server uses the key in its store. */
  readonly createKey: string | null;
  readonly openCreate: boolean;
  /** Null if unset, which means on unless `CREATE_KEY` is set. */
  readonly openTry: boolean | null;
  readonly metricsKey: string | null;
  readonly logLevel: Settings["LOG_LEVEL"];
};

/** Reads the settings; the error names each bad one, what was expected, and where help is. */
export function readConfig(env: Readonly<Record<string, string | undefined>>): Result<Config, string> {
  const given = Object.fromEntries(
    Object.keys(settings)
      .map((name) => [name, unquote(env[name] ?? "")] as const)
      .filter(([, value]) => value !== ""),
  );
  const parsed = settingsSchema.safeParse(given);
  if (!parsed.success) {
    const lines = parsed.error.issues.map(
      ({ path: [name], message }) =>
        `${String(name)}=${isSecret(String(name)) ? "…" : given[String(name)]}: ${message}`,
    );
    return err(`${lines.join("\n")}\n\`${commands.withFlags} --help\` explains every setting.`);
  }
  const values = parsed.data;
  if (values.TURN_URL.length > 0 !== (values.TURN_SECRET !== undefined))
    return err("TURN_URL and TURN_SECRET must be set together.");
  if (values.OPEN_CREATE && values.CREATE_KEY !== undefined)
    return err("OPEN_CREATE lets anyone create labs, so it cannot be combined with CREATE_KEY.");
  const ice = validateIceServers("ICE_SERVERS", values.ICE_SERVERS);
  // Placeholder credentials for validation. Each seat gets real ones later.
  const credentials = { username: "seat", credential: "secret" };
  const turn = validateIceServers(
    "TURN_URL",
    values.TURN_URL.map((urls) => ({ urls, ...credentials })),
  );
  const warnings = [
    ...ice.refused,
    ...turn.refused,
    ...values.ALLOWED_HOSTS.filter((entry) => allowedHostOf(entry) === null).map(
      (entry) =>
        `ALLOWED_HOSTS: ${entry} was skipped. Write a name such as lab.school.example, or *.school.example.`,
    ),
    ...literalWarnings(values),
  ];
  if (turn.valid.length > 0 && !turn.valid.some(({ urls }) => /^turns:|=tcp$/i.test(urls)))
    warnings.push("TURN_URL: for networks that block UDP, list the address again with ?transport=tcp.");
  const publicUrl = values.PUBLIC_URL === undefined ? null : new URL(values.PUBLIC_URL);
  warnings.push(...publicUrlWarnings(publicUrl));
  return ok({
    port: values.PORT,
    host: values.HOST,
    dataDir: values.DATA_DIR,
    redisUrl: values.REDIS_URL ?? null,
    peerUrl: values.PEER_URL ?? null,
    publicUrl,
    allowedHosts: values.ALLOWED_HOSTS.flatMap((entry) => allowedHostOf(entry) ?? []),
    trustProxy: values.TRUST_PROXY,
    iceServers: ice.valid,
    turn:
      values.TURN_SECRET === undefined
        ? null
        : { urls: turn.valid.map(({ urls }) => urls), secret: values.TURN_SECRET },
    warnings,
    labTtlMs: values.LAB_TTL_HOURS === undefined ? null : values.LAB_TTL_HOURS * 3_600_000,
    labsPerHour: values.LABS_PER_HOUR,
    createKey: values.CREATE_KEY ?? null,
    openCreate: values.OPEN_CREATE,
    openTry: values.OPEN_TRY ?? null,
    metricsKey: values.METRICS_KEY ?? null,
    logLevel: values.LOG_LEVEL,
  });
}

/** Any quotation mark but an apostrophe inside a word. */
const quotationMark = /["“”‘]|(?<!\p{L})['’]|['’](?!\p{L})/u;

/** Paths and secrets may contain any character, so a likely mistake in one is used as it is, with a warning. */
function literalWarnings(values: Settings): readonly string[] {
  const warnings = (["DATA_DIR", "REDIS_URL", "TURN_SECRET", "CREATE_KEY", "METRICS_KEY"] as const)
    .filter((name) => quotationMark.test(values[name] ?? ""))
    .map((name) => `${name} contains a quotation mark, which counts as part of its value.`);
  const shorthand = /^~[^/\\]+|\$[{A-Za-z_][^/\\]*|%\w+%/.exec(values.DATA_DIR)?.[0];
  return warnings.concat(
    shorthand ? `DATA_DIR: ${shorthand} was not expanded, and names a folder as it is.` : [],
  );
}

/** Shown at start and on the console. */
export function publicUrlWarnings(url: URL | null): readonly string[] {
  if (url === null || url.pathname === "/") return [];
  return [
    `Faultline needs its own host name. The path ${url.pathname} in PUBLIC_URL is ignored, so links lead to ${url.origin}.`,
  ];
}

/** Whether a setting's value must be kept out of logs. */
export function isSecret(name: string): boolean {
  return /_(KEY|SECRET)$|^(REDIS|ICE)_/.test(name);
}

/** Why `value` is invalid for one setting, or null. */
export function settingProblem(name: SettingName, value: string): string | null {
  if (unquote(value) === "") return "expected a value";
  return settings[name].safeParse(unquote(value)).error?.issues[0]?.message ?? null;
}

type IceServer = ClaimReply["iceServers"][number];
/** The valid ICE servers, and a warning for each invalid one. */
type IceValidation = { readonly valid: readonly IceServer[]; readonly refused: readonly string[] };

const entrySchema = z.object({
  urls: z.union([z.string(), z.array(z.string()).min(1)]),
  username: z.string().optional(),
  credential: z.string().optional(),
});

/**
 * `scheme:host[:port][?transport=…]` per RFC 7064 and 7065, as both Chromium and Firefox parse it. The host defaults
 * to the page's. URLs that only one browser rejects (`stuns:` in Firefox) are filtered out in the tab.
 */
const address =
  /^(stuns?|turns?):(?=[^?])(?:\[[\da-f:.]+\]|[^\s/?#@:[\]"'“”‘’]+)?(?::(\d+))?(\?transport=(?:udp|tcp))?$/i;
/** Maximum STUN username length (RFC 8489, 14.3). */
const usernameMax = 509;

/**
 * Filters out invalid ICE servers: a single one would stop a browser from creating any peer connection. `setting`
 * names the source in warnings.
 */
export function validateIceServers(setting: string, entries: readonly unknown[]): IceValidation {
  const valid: IceServer[] = [];
  const refused: string[] = [];
  for (const [i, entry] of entries.entries()) {
    const parsed = entrySchema.safeParse(entry);
    const refuse = (named: string, why: string) =>
      refused.push(`${setting}: entry ${i + 1}${named} was skipped because browsers reject it: ${why}.`);
    if (!parsed.success) {
      refuse("", 'it needs "urls", such as "stun:192.0.2.7:3478", and all its values must be strings');
      continue;
    }
    const { urls: given, ...credentials } = parsed.data;
    for (const urls of [given].flat().map((url) => url.trim())) {
      const why = checkIceServer(urls, credentials);
      if (why === null) valid.push({ urls, ...credentials });
      else refuse(` (${urls})`, why);
    }
  }
  return { valid, refused };
}

/** Why a browser would reject this server, or null. */
function checkIceServer(url: string, { username, credential }: Omit<IceServer, "urls">): string | null {
  const scheme = /^\w+(?=:)/.exec(url)?.[0].toLowerCase() ?? "";
  if (!/^(stun|turn)s?$/.test(scheme)) return "the URL must start with stun:, stuns:, turn: or turns:";
  if (url.includes("://")) return `write ${scheme}:HOST:PORT, without //`;
  const parts = address.exec(url);
  if (parts === null) return `expected ${scheme}:HOST:PORT`;
  const [, , port, transport] = parts;
  if (port !== undefined && (Number(port) < 1 || Number(port) > 65_535))
    return "the port must be between 1 and 65535";
  if (scheme.startsWith("stun"))
    return transport === undefined ? null : "?transport= applies only to TURN servers";
  if (!username || !credential) return 'a TURN server needs "username" and "credential"';
  return username.length > usernameMax ? `its username has more than ${usernameMax} characters` : null;
}
