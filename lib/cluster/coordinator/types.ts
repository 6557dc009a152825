import type { Cluster } from "../../protocol/cluster";
import type { Configured, CoordinatorToSite, SiteToCoordinator } from "../../protocol/coordination/message";
import type { SiteId } from "../../protocol/ids";
import type { Position } from "../../protocol/position";
import type { TraceBody } from "../../protocol/trace";
import type { Role, Status, View } from "../../protocol/view";
import type { PresetNames } from "./kind";

/** Durable state: emitted by `persist` and passed back in `start`. */
export type CoordinatorMemory = {
  readonly view: View;
  /** The only sites that may succeed the primary under `ack: sync`; recorded before the primary relies on it. */
  readonly syncSet: readonly SiteId[];
  /** The current or last primary; null while there is no data. The field name is part of the stored format. */
  readonly reign: Incumbent | null;
  /** The entries of `PodState.disks`. */
  readonly disks: readonly (readonly [SiteId, Disk])[];
  /** How long a restarted coordinator promotes nobody: no lease granted before the restart outlives it. */
  readonly quietMs: number;
};

/** What is known of a site's disk. */
export type Disk = {
  /** `lost` also covers a disk that the operator stopped waiting for. */
  readonly state: "member" | "joining" | "lost";
  /** A disk that was new in a later incarnation is another one. */
  readonly since: number;
  /** The latest generation whose view the site was sent. */
  readonly generation: number;
};

/** The incarnation appointed primary. It holds every write it acknowledged, unless its disk is lost. */
export type Incumbent = {
  readonly primary: SiteId;
  readonly incarnation: number;
  readonly diskLost: boolean;
};

export type CoordinatorInput =
  /** First input. `memory` is null for a new pod. After a restart nobody is promoted for one full timeout. */
  | {
      readonly type: "start";
      readonly mono: number;
      readonly members: readonly SiteId[];
      readonly cluster: Cluster;
      readonly memory: CoordinatorMemory | null;
    }
  | {
      readonly type: "message";
      readonly mono: number;
      readonly from: SiteId;
      readonly message: SiteToCoordinator;
    }
  /** The site's connection opened: it is sent the present view at once. Incarnations are numbered by the host. */
  | { readonly type: "connected"; readonly mono: number; readonly site: SiteId; readonly incarnation: number }
  /** The connection closed: a hint (suspect), never a proof. */
  | { readonly type: "disconnected"; readonly mono: number; readonly site: SiteId }
  /** Sent every `tickMs`. It declares no site dead if it is late, or if the host `isBlackedOut` and cannot hear them. */
  | { readonly type: "tick"; readonly mono: number; readonly isBlackedOut?: boolean | undefined }
  /** `presets` names the old and new configuration, for messages. `force` as in the `configure` verb. */
  | {
      readonly type: "configure";
      readonly mono: number;
      readonly cluster: Cluster;
      readonly presets: PresetNames;
      readonly force?: boolean | undefined;
    }
  /** Empties every site's data: a new generation, under `cluster` if that is given. */
  | { readonly type: "reset"; readonly mono: number; readonly cluster?: Cluster | undefined }
  /** Adds a member, unless the view cannot take one (`admitsMembers`). */
  | { readonly type: "join"; readonly mono: number; readonly site: SiteId }
  /** A site whose disk was wiped, or a kicked seat: whatever it held is gone. */
  | { readonly type: "forget"; readonly mono: number; readonly site: SiteId }
  /** Operator action: switch over to this site in an orderly way if the primary lives, else promote it. */
  | { readonly type: "promote"; readonly mono: number; readonly site: SiteId }
  /** Operator action: fail back to this site, by switchover only. */
  | { readonly type: "failback"; readonly mono: number; readonly site: SiteId }
  /** Operator action: stop waiting for absent disks, and continue from the best one present. */
  | { readonly type: "recover"; readonly mono: number }
  /** Operator action: make the site rejoin as a replica. */
  | { readonly type: "rejoin"; readonly mono: number; readonly site: SiteId }
  /** Proof, after a `fence`: that incarnation of the site has been stopped and never acts again. */
  | {
      readonly type: "fenced";
      readonly mono: number;
      readonly site: SiteId;
      readonly incarnation: number;
    };

export type CoordinatorOutput =
  | { readonly type: "send"; readonly to: SiteId; readonly message: CoordinatorToSite }
  /** Must be durable before any later output of the same input is carried out. */
  | { readonly type: "persist"; readonly memory: CoordinatorMemory }
  | { readonly type: "record"; readonly event: TraceBody }
  /**
   * Asks the host to stop this incarnation (`stonith`). The host sends `fenced` only once that is certain. The
   * request repeats every second until then.
   */
  | { readonly type: "fence"; readonly site: SiteId; readonly incarnation: number }
  /** Result of an operator command: null if accepted. The simulator traces refusals, so digests cover their text. */
  | { readonly type: "answer"; readonly refused: string | null };

/** The coordinator's view of one site. `role` is from the site's last heartbeat. */
export type SiteBelief = {
  readonly site: SiteId;
  readonly status: Status;
  readonly role: Role;
  readonly epoch: number;
  readonly position: Position;
  readonly incarnation: number;
  /** Ms since its last heartbeat arrived; null before the first. */
  readonly silentMs: number | null;
  /** The site's browser tab is in the background. */
  readonly hidden: boolean;
  /** It announced that it was shutting down. */
  readonly hasLeft: boolean;
  /** The site a replica streams from; null for a primary or if unknown. */
  readonly upstream: SiteId | null;
  /** The primary according to the site's monitor; null without a monitor. */
  readonly configured: Configured | null;
};

/** The last change, if it was refused or cancelled because these sites may hold saved writes that it would drop. */
export type BlockedChange = { readonly cluster: Cluster; readonly sites: readonly SiteId[] };

export type CoordinatorSnapshot = {
  readonly view: View;
  readonly syncSet: readonly SiteId[];
  readonly sites: readonly SiteBelief[];
  /** Why nobody is primary, or why a failover waits; null when all is well. */
  readonly waitingFor: string | null;
  /** Set while only `recover`, or the return of an awaited site, lets the sites present go on. */
  readonly impasse: {
    readonly survivor: SiteId;
    readonly awaited: readonly SiteId[];
    readonly isEmpty?: true;
  } | null;
  readonly blockedChange: BlockedChange | null;
};

/** Detector, decider, epochs and leases as one deterministic machine, driven like the engine. */
export type Coordinator = {
  readonly step: (input: CoordinatorInput) => readonly CoordinatorOutput[];
  readonly snapshot: (mono: number) => CoordinatorSnapshot;
};

/** How often the host sends `tick`, in ms; fine enough that a failover is late by less than this. */
export const tickMs = 50;
