import { networkInterfaces } from "node:os";

/** An address of this machine that another computer may be able to reach. */
type LanAddress = { readonly address: string; readonly label: string };

type Adapter = { readonly name: string; readonly address: string; readonly mac?: string };

/** Names of virtual networks: containers, virtual machines, VPNs. */
const virtualName =
  /^(docker|br-|veth|virbr|vmnet|vboxnet|vEthernet|utun|tun|tap|wg|tailscale|zt|ppp|cni|flannel|podman|lxc|awdl|llw|bridge|vnic|feth|ipsec)|virtual|vmware|hyper-v|vpn|wireguard|zerotier|hamachi|loopback|bluetooth/i;
/** No hardware address, as on a layer 3 tunnel, or one of VirtualBox, VMware, TAP, Cisco, GlobalProtect or Fortinet. */
const virtualMac = /^(00:00:00:00:00|0a:00:27|00:50:56:c0|00:ff|00:05:9a|02:50:41|00:09:0f):/i;
/** A locally administered address. Software makes these up, but so does Wi-Fi that hides its own. */
const localMac = /^.[26ae]:/i;

/** What systems call hardware, the surest first. Windows also calls many VPNs "Ethernet", usually with a number. */
const hardwareNames = [
  /^(wi-?fi|wlan|wireless)\b|^(eth|en|wlan)\d|^(en|wl)[opsx][\da-f]/i,
  /^ethernet$/i,
  /^ethernet \d+$/i,
];

/** Home routers' addresses, then other private ones. */
const privateRanges = [/^192\.168\./, /^(10\.|172\.(1[6-9]|2\d|3[01])\.)/];

/** This machine's IPv4 addresses, the likeliest classroom network first. */
export function lanAddresses(): readonly LanAddress[] {
  const found = Object.entries(networkInterfaces()).flatMap(([name, entries = []]) =>
    entries.flatMap(({ family, internal, address, mac }) =>
      family === "IPv4" && !internal ? [{ name, address, mac }] : [],
    ),
  );
  return rankAddresses(found);
}

/** A VPN can have any name and address, so adapters are ordered by the evidence that they are hardware. */
export function rankAddresses(found: readonly Adapter[]): readonly LanAddress[] {
  return found
    .toSorted(
      (a, b) =>
        Number(isLinkLocal(a)) - Number(isLinkLocal(b)) ||
        Number(isVirtual(a)) - Number(isVirtual(b)) ||
        doubtOf(a) - doubtOf(b) ||
        firstMatch(privateRanges, a.address) - firstMatch(privateRanges, b.address) ||
        a.name.localeCompare(b.name),
    )
    .map((adapter) => ({
      address: adapter.address,
      label: isVirtual(adapter) || isLinkLocal(adapter) ? `${adapter.name}, virtual` : adapter.name,
    }));
}

const isLinkLocal = ({ address }: Adapter) => address.startsWith("169.254.");
const isVirtual = ({ name, mac = "" }: Adapter) => virtualName.test(name) || virtualMac.test(mac);

function doubtOf({ name, mac = "" }: Adapter): number {
  const byName = firstMatch(hardwareNames, name);
  return byName > 0 && localMac.test(mac) ? byName + hardwareNames.length : byName;
}

/** The index of the first pattern that matches, or their number if none does. */
function firstMatch(patterns: readonly RegExp[], text: string): number {
  const index = patterns.findIndex((pattern) => pattern.test(text));
  return index === -1 ? patterns.length : index;
}
