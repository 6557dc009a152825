import { resolve } from "node:path";
import { renderUnicodeCompact } from "uqr";
import { lanAddresses } from "./adapters";
import { httpOrigin, isLoopbackHost, isWildcardHost } from "./addresses";
import type { Config } from "./config";
import type { Tunnel } from "./tunnel";

const addressCheckMs = 5_000;

/**
 * Prints the banner, and returns the address to open on this computer. `local` comes from `localOrigin`. With a
 * tunnel, the address is the link to teach from, which may hold a key.
 */
export function showBanner(
  config: Config,
  port: number,
  local: string,
  tunnel: Tunnel | null = null,
): string {
  process.stdout.write(`${bannerText(config, port, local)}\n${tunnel?.instructions(local) ?? ""}`);
  reprintOnNewAddress(config, port, local);
  return tunnel?.teachingLink(local) ?? local;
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
  const classHost = isWildcardHost(host) ? lan[0]?.address : isLoopbackHost(host) ? undefined : host;
  const best = publicUrl?.origin ?? (classHost === undefined ? null : httpOrigin(classHost, port));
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
