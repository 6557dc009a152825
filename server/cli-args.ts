import { parseArgs } from "node:util";
import { typedPath } from "../lib/cli/typed-values";
import { err, ok, type Result } from "../lib/kernel/result";
import { type SettingName, settingTexts } from "../lib/protocol/settings";
import { isSecret, settingProblem } from "./config";
import { commands } from "./place";

/** `env` holds the flags under the names of the environment variables they override. */
type Invocation = { readonly env: Readonly<Record<string, string>>; readonly hasTunnel?: true } & (
  | { readonly command: "serve" | "key" | "healthy" | "sim" | "check" | "help" | "version" }
  | { readonly command: "backup" | "restore"; readonly file: string }
);

const settingNames = Object.keys(settingTexts) as SettingName[];
const flagOf = (name: string) => name.toLowerCase().replaceAll("_", "-");

/** Parses the arguments of `faultline`. `sim` and `check` parse their own. An error is one line. */
export function parseCommandLine(args: readonly string[]): Result<Invocation, string> {
  const env: Record<string, string> = {};
  if (args[0] === "sim" || args[0] === "check") return ok({ command: args[0], env });
  const parsed = parseFlags(args);
  if (!parsed.ok) return parsed;
  const { values, positionals } = parsed.value;
  if (values.help) return ok({ command: "help", env });
  if (values.version) return ok({ command: "version", env });
  for (const name of settingNames) {
    const value = values[flagOf(name)];
    if (typeof value !== "string") continue;
    const problem = settingProblem(name, value);
    if (problem !== null) return usageError(`--${flagOf(name)}: ${problem}`);
    env[name] = value;
  }
  const [command = "serve", file, ...extra] = positionals;
  if (command === "backup" || command === "restore")
    return file && extra.length === 0
      ? ok({ command, file: typedPath(file), env })
      : usageError(`${command}: expected one FILE`);
  if (command !== "serve" && command !== "key" && command !== "healthy")
    return usageError(`Unexpected argument '${command}'`);
  if (file !== undefined) return usageError(`Unexpected argument '${file}'`);
  return ok(values.tunnel ? { command, env, hasTunnel: true } : { command, env });
}

/** The command that starts the server with the user's flags and one changed setting. Secrets are not repeated. */
export function commandWith(
  setting: SettingName,
  value: string | number,
  args = process.argv.slice(2),
): string {
  const parsed = parseCommandLine(args);
  const given = parsed.ok ? parsed.value : null;
  const flags = Object.entries({ ...given?.env, [setting]: String(value) }).map(([name, text]) => {
    const quoted = /^[\w./:-]+$/.test(text) ? text : `"${text}"`;
    return `--${flagOf(name)} ${isSecret(name) ? "<as before>" : quoted}`;
  });
  return [commands.withFlags].concat(given?.hasTunnel ? "--tunnel" : [], flags).join(" ");
}

function parseFlags(
  args: readonly string[],
): Result<{ values: Record<string, unknown>; positionals: string[] }, string> {
  const options = {
    ...Object.fromEntries(settingNames.map((name) => [flagOf(name), { type: "string" } as const])),
    tunnel: { type: "boolean" },
    help: { type: "boolean", short: "h" },
    version: { type: "boolean", short: "v" },
  } as const;
  try {
    return ok(parseArgs({ args: [...args], options, allowPositionals: true }));
  } catch (error) {
    // After its first sentence, Node's message explains how to pass values that start with a dash.
    return usageError((error as Error).message.replace(/\.\s[\s\S]*/, ""));
  }
}

function usageError(problem: string) {
  return err(`${problem}. See \`${commands.withFlags} --help\`.`);
}

export function helpText(): string {
  return `Usage: ${commands.withFlags} [COMMAND] [FLAGS]

  serve          Serve the lab (the default).
  sim ...        Run scenarios in the simulator; see sim --help.
  check FILE...  Check recorded histories; see check --help.
  backup FILE    Copy all labs to a new file. The server may be running.
  restore FILE   Restore a backup. The server must be stopped.
  key            Show the link that lets another computer start classes.
  healthy        Exit with status 0 if the local server is ready.
  --tunnel       Serve at a public address, through the installed cloudflared.
                 Overrides HOST, TRUST_PROXY and PUBLIC_URL.
  --help, --version

Each flag below takes a value and overrides the environment variable beside it.

${settingNames.map((name) => `  --${flagOf(name)}, ${name}\n      ${settingTexts[name]}`).join("\n")}`;
}
