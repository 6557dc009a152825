import { createFaultPipe, type FaultPipe, isSilent } from "@/lib/cluster/net/fault";
import type { Lane, LinkInfo, LinkStatus, Mesh, MeshEvents, Peer, Port } from "@/lib/cluster/net/link";
import type { Timing } from "@/lib/cluster/net/timing";
import { type FaultState, linkCondition, noFaults } from "@/lib/protocol/faults";
import type { SiteId } from "@/lib/protocol/ids";
import { limits } from "@/lib/protocol/limits";

/** An in-process network with fault injection and no real transport. */
type MemoryNetwork = {
  /** Adds a site. Its mesh reaches the joined incarnations that it lists as peers. */
  readonly join: (self: Peer, events: MeshEvents) => Mesh;
  /** Applies the fault state to all sites at once. */
  readonly setFaults: (faults: FaultState) => void;
};

type Message = { readonly lane: Lane; readonly port: Port; readonly payload: Uint8Array };
type OutboundLink = { readonly to: Peer; readonly pipe: FaultPipe<Message> };
type Member = {
  readonly self: Peer;
  readonly events: MeshEvents;
  readonly outboundLinks: Map<SiteId, OutboundLink>;
  readonly report: () => void;
};

/** Creates an empty network. Messages are never delivered within `send`, so no site is re-entered. */
export function createMemoryNetwork(options: {
  readonly seed: number;
  readonly timing: Timing;
}): MemoryNetwork {
  const { timing } = options;
  const members = new Map<SiteId, Member>();
  const deliveries: (() => void)[] = [];
  let faults = noFaults;

  function queueDelivery(deliver: () => void): void {
    if (deliveries.push(deliver) === 1) timing.after(0, flushDeliveries);
  }

  function flushDeliveries(): void {
    for (const deliver of deliveries.splice(0)) deliver();
  }

  /** The peer's member, if it also has a link to this incarnation. */
  function otherEnd(member: Member, to: Peer): Member | null {
    const other = members.get(to.site);
    const inbound = other?.outboundLinks.get(member.self.site);
    const isMutual =
      other?.self.incarnation === to.incarnation && inbound?.to.incarnation === member.self.incarnation;
    return isMutual ? other : null;
  }

  function arrive(member: Member, to: Peer, message: Message): void {
    const other = otherEnd(member, to);
    if (other === null || isSilent(linkCondition(faults, member.self.site, to.site))) return;
    other.events.onMessage(member.self.site, message.port, message.lane, message.payload);
  }

  function createOutboundLink(member: Member, to: Peer): OutboundLink {
    const pipe = createFaultPipe<Message>({
      seed: options.seed,
      name: `${member.self.site}>${to.site}`,
      timing,
      deliver: (message) => queueDelivery(() => arrive(member, to, message)),
    });
    pipe.set(linkCondition(faults, member.self.site, to.site));
    return { to, pipe };
  }

  function statusOf(member: Member, to: Peer): LinkStatus {
    const outbound = linkCondition(faults, member.self.site, to.site);
    const inbound = linkCondition(faults, to.site, member.self.site);
    if (outbound.pulled || inbound.pulled) return "pulled";
    if (isSilent(outbound) || isSilent(inbound)) return "cut";
    return otherEnd(member, to) === null ? "connecting" : "up";
  }

  function infoOf(member: Member, to: Peer): LinkInfo {
    const outbound = linkCondition(faults, member.self.site, to.site);
    const inbound = linkCondition(faults, to.site, member.self.site);
    const status = statusOf(member, to);
    const rttMs = status === "up" ? outbound.delayMs + inbound.delayMs : null;
    return { to: to.site, status, via: "memory", rttMs, relayReason: null };
  }

  function createMember(self: Peer, events: MeshEvents): Member {
    const reported = new Map<SiteId, string>();
    const member: Member = {
      self,
      events,
      outboundLinks: new Map(),
      report() {
        for (const { to } of member.outboundLinks.values()) {
          const info = infoOf(member, to);
          const signature = `${to.incarnation} ${info.status}`;
          if (reported.get(to.site) === signature) continue;
          reported.set(to.site, signature);
          events.onChange(info);
        }
      },
    };
    return member;
  }

  function reportAll(): void {
    for (const member of [...members.values()]) member.report();
  }

  function setPeers(member: Member, peers: readonly Peer[]): void {
    for (const [site, { to, pipe }] of member.outboundLinks) {
      if (peers.some((peer) => peer.site === site && peer.incarnation === to.incarnation)) continue;
      pipe.clear();
      member.outboundLinks.delete(site);
    }
    for (const peer of peers) {
      if (peer.site === member.self.site || member.outboundLinks.has(peer.site)) continue;
      member.outboundLinks.set(peer.site, createOutboundLink(member, peer));
    }
    reportAll();
  }

  function leave(member: Member): void {
    for (const { pipe } of member.outboundLinks.values()) pipe.clear();
    member.outboundLinks.clear();
    if (members.get(member.self.site) === member) members.delete(member.self.site);
    reportAll();
  }

  return {
    join(self, events) {
      const member = createMember(self, events);
      members.set(self.site, member);
      return {
        setPeers: (peers) => setPeers(member, peers),
        send(to, lane, port, payload) {
          if (payload.length > limits.streamMessageBytes) return;
          const isLarge = payload.length > limits.frameBytes;
          const message = { lane: isLarge ? ("stream" as const) : lane, port, payload };
          member.outboundLinks.get(to)?.pipe.offer(message.lane, payload.length, message);
        },
        links: () => [...member.outboundLinks.values()].map(({ to }) => infoOf(member, to)),
        close: () => leave(member),
      };
    },
    setFaults(next) {
      if (next.version < faults.version) return;
      faults = next;
      for (const { self, outboundLinks } of members.values()) {
        for (const { to, pipe } of outboundLinks.values())
          pipe.set(linkCondition(faults, self.site, to.site));
      }
      reportAll();
    },
  };
}
