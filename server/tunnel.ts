import { spawn } from "node:child_process";
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { createInterface } from "node:readline";
import { tunnelCapacityText, tunnelDomain } from "../lib/protocol/tunnel";
import type { Config } from "./config";
import { checkPortIsFree } from "./local-address";
import { codeOf } from "./start-error";
import { waitUntilPublished } from "./tunnel-dns";
import { print, TunnelStatus } from "./tunnel-status";

const host = "127.0.0.1";
const connectWithinMs = 60_000;

/**
 * Quick tunnels default to QUIC with no fallback, and many campuses block UDP. The ingress rules of a user's own
 * configuration file would override `--url`, and an automatic update would change the address in mid-class.
 */
const flags = ["--protocol=http2", "--config=", "--no-autoupdate", "--loglevel=info"];

/** Lines that cloudflared 2026.8 logs to stderr. Only the tunnel's address is in a box; other lines have URLs too. */
const logged = {
  address: /\| +(https:\/\/[\w.:-]+) +\|/,
  connected: /Registered tunnel connection/,
  dropped: /Lost connection with the edge|Retrying connection/,
};

const installCommands: Partial<Record<NodeJS.Platform, string>> = {
  darwin: "brew install cloudflared",
  win32: "winget install --id Cloudflare.cloudflared",
};

export type Tunnel = {
  readonly config: Config;
  readonly instructions: string;
  /** Starts probing the public address. Call it once the server listens. */
  readonly watch: () => void;
};

/**
 * Opens a Cloudflare quick tunnel, which lasts until `stopping` or exit, and returns the settings to serve it with.
 * It resolves only once the address is safe to look up, so no QR code can show it sooner.
 */
export async function openTunnel(given: Config, stopping: AbortSignal, dnsPort = 53): Promise<Tunnel> {
  const port = await checkPort(given.port);
  print("Opening a tunnel with cloudflared …");
  const { publicUrl, status, ended } = await runCloudflared(port, stopping, dnsPort);
  const entrance = { publicUrl, isTunnelDown: status.isDown };
  const warnings = given.warnings.concat(
    given.publicUrl ? "PUBLIC_URL is ignored with --tunnel." : [],
    given.openCreate ? "OPEN_CREATE is ignored with --tunnel." : [],
  );
  const access = { openCreate: false, openTry: given.openTry ?? true };
  return {
    config: { ...given, ...entrance, ...access, host, port, trustProxy: 1, warnings },
    watch: () => status.watch(publicUrl, ended),
    instructions: `  Anyone can open the class's address, and Cloudflare can read the traffic through it.
  ${tunnelCapacityText}
  Let about 15 phones scan at a time. If the tunnel drops, this terminal says what to do.\n\n`,
  };
}

/** Rejects if the port is taken, because the tunnel would publish the other program. Resolves port 0 to a free one. */
async function checkPort(wanted: number): Promise<number> {
  await checkPortIsFree({ host, port: wanted });
  const probe = createServer((socket) => socket.destroy());
  await once(probe.listen(wanted, host), "listening");
  const { port } = probe.address() as AddressInfo;
  await once(probe.close(), "close");
  return port;
}

type Cloudflared = { readonly publicUrl: URL; readonly status: TunnelStatus; readonly ended: AbortSignal };

/** Resolves once the tunnel is connected and its name published. cloudflared prints the address before either. */
function runCloudflared(port: number, stopping: AbortSignal, dnsPort: number): Promise<Cloudflared> {
  const child = spawn("cloudflared", ["tunnel", ...flags, `--url=http://${host}:${port}`], {
    stdio: ["ignore", "ignore", "pipe"],
  });
  // After SIGTERM it would linger for its grace period.
  const kill = () => void child.kill("SIGKILL");
  process.once("exit", kill);
  stopping.addEventListener("abort", kill);
  const closing = new AbortController();
  const ended = closing.signal;
  const status = new TunnelStatus();
  let phase: "connecting" | "publishing" | "open" = "connecting";
  let address: string | undefined;
  let lastLines: string[] = [];

  return new Promise((resolve, reject) => {
    const deadline = setTimeout(kill, connectWithinMs);
    async function publish(publicUrl: URL): Promise<void> {
      phase = "publishing";
      clearTimeout(deadline);
      if (publicUrl.hostname.endsWith(`.${tunnelDomain}`)) {
        print("Waiting for Cloudflare to publish the address, usually for less than a minute …");
        await waitUntilPublished(publicUrl.hostname, ended, dnsPort);
      }
      phase = "open";
      resolve({ publicUrl, status, ended });
    }
    createInterface(child.stderr).on("line", (line) => {
      if (stopping.aborted) return;
      lastLines = [...lastLines.slice(-2), line];
      address ??= logged.address.exec(line)?.[1];
      if (address !== undefined && logged.connected.test(line)) {
        if (phase !== "connecting") status.onConnected();
        else publish(new URL(address)).catch((error) => stopping.aborted || reject(error));
      } else if (phase !== "connecting" && logged.dropped.test(line)) status.onDropped();
    });
    child.on("error", (error) => reject(codeOf(error) === "ENOENT" ? new Error(installAdvice()) : error));
    child.on("close", () => {
      clearTimeout(deadline);
      closing.abort();
      process.off("exit", kill);
      if (stopping.aborted) return;
      const output = ["cloudflared's last output:", ...lastLines].join("\n    ");
      if (phase === "open") status.onClosed(output);
      else
        reject(
          new Error(`the tunnel did not open. It needs the internet, and outgoing TCP port 7844. ${output}`),
        );
    });
  });
}

function installAdvice(): string {
  const command = installCommands[process.platform];
  return `--tunnel needs the program cloudflared. Install it ${command ? `with \`${command}\` or ` : ""}from https://github.com/cloudflare/cloudflared/releases, then try again in a new terminal.`;
}
