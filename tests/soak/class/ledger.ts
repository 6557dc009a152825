import type { EngineSnapshot } from "@/lib/cluster/engine/types";
import type { Timing } from "@/lib/cluster/net/timing";
import type { Cluster } from "@/lib/protocol/cluster";
import type { PodId, SiteId } from "@/lib/protocol/ids";
import type { Operation, Outcome } from "@/lib/protocol/operation";
import type { DiskFacts } from "./disk";

/** A student's write. It stays `unknown` unless the phone gets an answer. */
export type Write = {
  readonly id: string;
  readonly op: Operation;
  readonly site: SiteId;
  readonly pod: PodId;
  readonly isRouted: boolean;
  readonly atMs: number;
  endMs: number;
  status: Outcome["status"];
};

/** A student's vote in a poll. `isAccepted` stays null unless the phone gets an answer. */
export type Ballot = {
  readonly seat: string;
  readonly poll: string;
  readonly pod: string;
  readonly index: number;
  isAccepted: boolean | null;
};

type Moment = { readonly site: SiteId; readonly atMs: number };

/** The votes in a site's engine and, under active-active, its totals under both rules. */
export type Held = Moment & {
  readonly generation: number | undefined;
  /** How many of its writes the site has discarded on rejoining. */
  readonly discarded: number;
  readonly votes: number;
  readonly totals: { readonly crdt: number; readonly lww: number } | null;
};

/** What really happened to the sites of one pod. */
type PodFacts = {
  readonly disks: DiskFacts;
  /** The settings under which its sites have run. */
  readonly clusters: Set<Cluster>;
  /** The teacher has given up a disk with `recover`. */
  isOverridden: boolean;
  readonly promotions: (Moment & { readonly epoch: number; readonly engine: EngineSnapshot })[];
  readonly cleanShutdowns: Moment[];
  /** Read whenever a site could have reported. */
  readonly held: Held[];
  /** The sites that crashed, closed, slept or went offline. */
  readonly failed: Set<SiteId>;
  /** For each site, the peers that it could not reach when it accepted a write. */
  readonly wroteWithout: Map<SiteId, Set<SiteId>>;
  /** The number of each site's last event, from which a new browser goes on counting. */
  readonly lastE: Map<SiteId, number>;
  /** Sites that reported back after the pod had closed. `hasNews` if they brought events that the server lacked. */
  readonly returns: { readonly site: SiteId; hasNews: boolean; endMs: number }[];
};

export type Invariant =
  | "continues"
  | "awake-get-sites"
  | "counts-balance"
  | "pages-agree"
  | "phones-are-certain"
  | "result-is-final"
  | "crdt-keeps-votes"
  | "experiment-took-place"
  | "votes-count"
  | "votes-are-secret"
  | "attempts-stay"
  | "last-write"
  | "agreement"
  | "durability"
  | "no-exception";

export type Ledger = ReturnType<typeof createLedger>;

/** The ground truth of one class, recorded by its phones, and the invariants that the lab broke. */
export function createLedger(time: Timing, onStory: (line: string) => void = () => {}) {
  const pods = new Map<PodId, PodFacts>();
  const writes: Write[] = [];
  const ballots: Ballot[] = [];
  const serverFaults: { readonly kind: string; readonly fromMs: number; readonly toMs: number }[] = [];
  const violations = new Set<string>();
  const errors: unknown[] = [];
  const tell = (line: string) => onStory(`${(time.now() / 1000).toFixed(2).padStart(8)}  ${line}`);

  function broke(invariant: Invariant, how: string): void {
    const line = `${invariant}: ${how}`;
    if (!violations.has(line)) tell(`BROKEN ${line}`);
    violations.add(line);
  }

  return {
    writes,
    ballots,
    serverFaults,
    violations,
    errors,
    tell,
    broke,
    threw(error: unknown): void {
      errors.push(error);
      broke("no-exception", String(error instanceof Error ? error.stack : error));
    },
    of(pod: PodId): PodFacts {
      const facts = pods.get(pod) ?? {
        disks: { surviving: new Map(), replicated: new Set(), lost: new Set(), hasLateDisk: false },
        clusters: new Set(),
        isOverridden: false,
        promotions: [],
        cleanShutdowns: [],
        held: [],
        failed: new Set(),
        wroteWithout: new Map(),
        lastE: new Map<SiteId, number>(),
        returns: [],
      };
      pods.set(pod, facts);
      return facts;
    },
  };
}
