import { resolve } from "node:path";
import { renderUnicodeCompact } from "uqr";
import { lanAddresses } from "./adapters";
import { classOrigin, isLoopbackHost, isWildcardHost } from "./addresses";
import type { Config } from "./config";
import { keyCommand, keyLink } from "./key-link";
import type { LabServer } from "./lab-server";
import type { Tunnel } from "./tunnel";

const addressCheckMs = 5_000;

/** Prints the banner. `local` comes from `localOrigin`. */
export function showBanner(
  config: Config,
  { port, createKey }: Pick<LabServer, "port" | "createKey">,
  local: string,
  tunnel: Tunnel | null = null,
): void {
  // Anything but a terminal may be a log.
  const keyText = keyAdvice(config, port, local, process.stdout.isTTY ? createKey : null);
  process.stdout.write(`${bannerText(config, port, local)}\n${tunnel?.instructions ?? ""}${keyText}\n\n`);
  reprintOnNewAddress(config, port, local);
}

/** Who can start a class. The operator's own `CREATE_KEY` is never printed. */
function keyAdvice(config: Config, port: number, local: string, shownKey: string | null): string {
  if (config.openCreate) return "  Anyone who can reach this server can start a class (OPEN_CREATE).";
  if (config.createKey !== null) return "  To start a class, enter your CREATE_KEY when the page asks.";
  const origin = classOrigin(config, port) ?? local;
  const lead = `  To start a class on this computer, open ${local}\n  On any other, or through a proxy, first open`;
  return shownKey === null
    ? `${lead} the link that this command shows:\n  ${keyCommand(config, origin)}`
    : `${lead} this link. Keep it off the projector:\n  ${keyLink(origin, shownKey)}`;
}

function reprintOnNewAddress(config: Config, port: number, local: string): void {
  if (config.publicUrl !== null || !isWildcardHost(config.host)) return;
  let shown = lanAddresses()[0]?.address;
  setInterval(() => {
    const current = lanAddresses()[0]?.address;
    if (current === shown) return;
    shown = current;
    process.stdout.write(
      `  This computer's network address has changed.\n${bannerText(config, port, local)}\n`,
    );
  }, addressCheckMs).unref();
}

/** What the terminal shows once the lab can be opened: every address, and a QR code of the likeliest. */
export function bannerText(config: Config, port: number, local: string): string {
  const { host, publicUrl, warnings } = config;
  const lan = isWildcardHost(host) ? lanAddresses() : [];
  const network = lan.map(({ address, label }) => `http://${address}:${port}   (${label})`);
  const listed = publicUrl === null ? network : [publicUrl.origin, ...network];
  const best = classOrigin(config, port);
  const lines = ["", "  Faultline is running.", "", `  On this computer:  ${local}`];
  lines.push(
    ...listed.map((url, index) => `  ${index === 0 ? "For the class:     " : "                   "}${url}`),
  );
  lines.push(
    `  Labs are kept in:  ${config.redisUrl === null ? resolve(config.dataDir) : "Redis (REDIS_URL)"}`,
  );
  if (warnings.length > 0) lines.push("", ...warnings.map((warning) => `  ${warning}`));
  if (best === null) {
    const reason = isWildcardHost(host)
      ? "This computer is not connected to a network"
      : `The server listens on ${host} only`;
    return [...lines, "", `  ${reason}, so other devices cannot join.`, ""].join("\n");
  }
  const code = renderUnicodeCompact(best, { ecc: "M", border: 2 }).replaceAll(/^/gm, "  ");
  lines.push("", code, "", `  This QR code opens ${best}`);
  if (!isLoopbackHost(host))
    lines.push(
      "  You can choose a different join address in the console.",
      `  If the system's firewall asks, allow connections to Node.js: the class needs port ${port} (TCP and UDP).`,
      "  On Windows, include public networks. If you once refused, delete the rules that block Node.js.",
    );
  return [...lines, ""].join("\n");
}
