import { parseArgs } from "node:util";
import { err, ok, type Result } from "../lib/kernel/result";
import { type SettingName, settingTexts } from "../lib/protocol/settings";
import { settingProblem } from "./config";
import { commands } from "./place";

/** `env` holds the flags under the names of the environment variables they override. */
type Invocation = { readonly env: Readonly<Record<string, string>> } & (
  | { readonly command: "serve" | "healthy" | "sim" | "check" | "help" | "version" }
  | { readonly command: "backup" | "restore"; readonly file: string }
);

const settingNames = Object.keys(settingTexts) as SettingName[];
const flagOf = (name: SettingName) => name.toLowerCase().replaceAll("_", "-");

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
    const problem = value === "" ? "expected a value" : settingProblem(name, value);
    if (problem !== null) return usageError(`--${flagOf(name)}: ${problem}`);
    env[name] = value;
  }
  const [command = "serve", file, ...extra] = positionals;
  if (command === "backup" || command === "restore")
    return file && extra.length === 0
      ? ok({ command, file, env })
      : usageError(`${command}: expected one FILE`);
  if (command !== "serve" && command !== "healthy") return usageError(`Unexpected argument '${command}'`);
  return file === undefined ? ok({ command, env }) : usageError(`Unexpected argument '${file}'`);
}

function parseFlags(
  args: readonly string[],
): Result<{ values: Record<string, unknown>; positionals: string[] }, string> {
  const options = {
    ...Object.fromEntries(settingNames.map((name) => [flagOf(name), { type: "string" } as const])),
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
  healthy        Exit with status 0 if the local server is ready.
  --help, --version

Each flag takes a value and overrides the environment variable beside it.

${settingNames.map((name) => `  --${flagOf(name)}, ${name}\n      ${settingTexts[name]}`).join("\n")}`;
}
