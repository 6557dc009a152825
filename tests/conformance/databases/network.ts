import { type ChildProcess, spawn, spawnSync } from "node:child_process";
import { createSocket, type Socket } from "node:dgram";
import { once } from "node:events";

/**
 * A site's network namespace, with one link to the shared switch and one to its local client. All of it lives within
 * this process's namespaces and disappears when the process exits.
 */
export type SiteNetwork = {
  /** Address used by other sites and external clients. */
  readonly address: string;
  /** Address used by the local client, unaffected by partitions. */
  readonly inside: string;
  /** Starts a process in this namespace. */
  readonly run: (command: readonly string[]) => ChildProcess;
  readonly setPlugged: (isPlugged: boolean) => void;
};

/** Address of external clients and of services that belong to no site. */
export const externalAddress = "10.99.0.254";
/** The virtual IP that moves between sites. */
export const virtualIp = "10.99.0.100";
const port = 4000;

/**
 * Creates the sites' networks. `delayMs` is the one-way latency between sites; this process (`world`) is half that
 * from each.
 */
export async function createTestNetwork(
  count: number,
  delayMs: number,
): Promise<{ readonly world: SiteNetwork; readonly networks: readonly SiteNetwork[] }> {
  ip("link set lo up");
  const hub = new Switch();
  const host = "127.0.0.1";
  const { setPlugged } = await hub.plug({ host, port }, { host, port: port + 1 }, 0);
  createTapDevice([], externalAddress, `${host}:${port}`, `${host}:${port + 1}`);
  const run = ([program = "", ...args]: readonly string[]) => spawn(program, args, { stdio: "ignore" });
  const networks: SiteNetwork[] = [];
  for (let index = 0; index < count; index++) networks.push(await createSiteNetwork(index, hub, delayMs / 2));
  return { world: { address: externalAddress, inside: host, run, setPlugged }, networks };
}

async function createSiteNetwork(index: number, hub: Switch, delayMs: number): Promise<SiteNetwork> {
  const holder = spawn("unshare", ["--net", "sleep", "infinity"], { stdio: "ignore" });
  const nsenter = ["nsenter", "--target", `${holder.pid}`, "--net"] as const;
  const address = `10.99.0.${index + 1}`;
  const [inside, client] = [`10.98.${index}.1`, `10.98.${index}.2`];
  // The namespace exists once `unshare` has exec'd `sleep`.
  runOrThrow(["sh", "-c", `until grep -q sleep /proc/${holder.pid}/comm; do sleep 0.01; done`]);
  ip(`link add inside${index} type veth peer name inside netns ${holder.pid}`);
  ip(`addr add ${client}/24 dev inside${index}`);
  ip(`link set inside${index} up`);
  for (const line of ["link set lo up", `addr add ${inside}/24 dev inside`, "link set inside up"])
    runOrThrow([...nsenter, "ip", ...line.split(" ")]);
  const cable = await hub.plug({ host: client, port }, { host: inside, port }, delayMs);
  createTapDevice(nsenter, address, `${client}:${port}`, `${inside}:${port}`);
  return {
    address,
    inside,
    run: ([program = "", ...args]) =>
      spawn(nsenter[0], [...nsenter.slice(1), program, ...args], { stdio: "ignore" }),
    setPlugged: cable.setPlugged,
  };
}

/**
 * Creates a TAP device named `world`, tunnelled to the switch over UDP. `nsenter` is the command prefix that selects
 * the namespace.
 */
function createTapDevice(nsenter: readonly string[], address: string, near: string, far: string): void {
  const device = `TUN:${address}/24,tun-type=tap,tun-name=world,iff-no-pi,iff-up`;
  const [program = "", ...args] = [...nsenter, "socat", device, `UDP4:${near},bind=${far}`];
  spawn(program, args, { stdio: "ignore" });
  runOrThrow([...nsenter, "sh", "-c", "until ip link show world up | grep -q world; do sleep 0.01; done"]);
  // Leave room for the UDP encapsulation.
  runOrThrow([...nsenter, "ip", "link", "set", "world", "mtu", "1400"]);
}

function ip(line: string): void {
  runOrThrow(["ip", ...line.split(" ")]);
}

function runOrThrow([program = "", ...args]: readonly string[]): void {
  const { status, stderr } = spawnSync(program, args, { encoding: "utf8" });
  if (status !== 0) throw new Error(`${program} ${args.join(" ")}: ${stderr}`);
}

/** An Ethernet frame starts with the destination and source MAC addresses. */
const macBytes = 6;

type Cable = {
  readonly socket: Socket;
  /** The `socat` endpoint that bridges UDP to the TAP device. */
  readonly far: { readonly host: string; readonly port: number };
  readonly delayMs: number;
  isPlugged: boolean;
};

/**
 * A user-space learning Ethernet switch with configurable latency, because not every kernel has `netem`. Frames in
 * flight when a site crashes are still delivered.
 */
class Switch {
  readonly #cables: Cable[] = [];
  readonly #macTable = new Map<string, Cable>();

  /** Adds a port. A frame's latency is the sum of the delays of its two cables. */
  async plug(near: Cable["far"], far: Cable["far"], delayMs: number) {
    const socket = createSocket("udp4");
    const cable: Cable = { socket, far, delayMs, isPlugged: true };
    this.#cables.push(cable);
    socket.on("message", (frame) => this.#forward(frame, cable));
    socket.bind(near.port, near.host);
    await once(socket, "listening");
    return {
      /** An unplugged cable drops frames silently; neither end sees the link go down. */
      setPlugged(isPlugged: boolean) {
        cable.isPlugged = isPlugged;
      },
    };
  }

  #forward(frame: Buffer, from: Cable): void {
    if (!from.isPlugged) return;
    const [to, sender] = [0, macBytes].map((at) => frame.toString("hex", at, at + macBytes));
    if (sender !== undefined) this.#macTable.set(sender, from);
    const destination = this.#macTable.get(to ?? "");
    const cables = destination === undefined ? this.#cables.filter((cable) => cable !== from) : [destination];
    for (const cable of cables) setTimeout(() => deliver(frame, cable), from.delayMs + cable.delayMs);
  }
}

function deliver(frame: Buffer, { socket, far, isPlugged }: Cable): void {
  if (isPlugged) socket.send(frame, far.port, far.host);
}
