import { opIdSchema, type SiteId, siteIdSchema } from "../../protocol/ids";
import type { CityLoss, LossReason } from "../../protocol/lab/seat";
import type { TracedRecovery } from "../history/cluster/recoveries";
import { recordedOperation } from "../history/operations";
import type { JudgedLoss } from "../history/writes/judge";
import { wasDroppedIn } from "../history/writes/recovery-losses";
import type { WinnerOver } from "../history/writes/winners";
import type { AckedWrite } from "./by-side";
import { changedClockMs } from "./fast-clock";

type LossSources = {
  readonly lost: readonly JudgedLoss[];
  readonly winnerOver: WinnerOver;
  readonly saved: ReadonlyMap<string, AckedWrite>;
  /** The merge rule. */
  readonly rule: string;
  /** Last-write-wins compares update counts before timestamps. */
  readonly isByUpdates: boolean;
  /** When each site's disk was last lost. */
  readonly diskLostMs: ReadonlyMap<SiteId | null, number>;
  readonly recoveries: readonly TracedRecovery[];
  /** When the loss was first detected. */
  readonly knownAtMs: (op: string) => number;
};

/** Lists the lost acknowledged writes, each with its reason. */
export function lossesOf(sources: LossSources): readonly CityLoss[] {
  // Thousands of lost votes are the same operation, and validating each would stall the server.
  let last: { readonly write: JudgedLoss; readonly what: ReturnType<typeof recordedOperation> } | undefined;
  function operationOf(write: JudgedLoss) {
    if (last?.write.f !== write.f || last.write.key !== write.key || last.write.arg !== write.arg)
      last = { write, what: recordedOperation(write) };
    return last.what;
  }
  return sources.lost.flatMap((write) => {
    const saved = sources.saved.get(write.op);
    const op = opIdSchema.safeParse(write.op);
    const savedBy = siteIdSchema.safeParse(saved?.servedBy);
    const what = operationOf(write);
    if (saved === undefined || saved.by === null || what === null || !op.success || !savedBy.success)
      return [];
    return [
      {
        city: saved.by,
        op: op.data,
        what,
        savedBy: savedBy.data,
        savedAtMs: saved.atMs,
        lostAtMs: sources.knownAtMs(write.op),
        why: reasonOf(write, savedBy.data, saved.atMs, sources),
      },
    ];
  });
}

/** `savedBy` acknowledged the lost write at `mineMs`. `theirsMs` is the time of the write that won. */
function reasonOf(write: JudgedLoss, savedBy: SiteId, mineMs: number, sources: LossSources): LossReason {
  const { rule, isByUpdates, diskLostMs } = sources;
  if (write.isStranded) return { kind: "stranded" };
  if (write.outcome === "erased") {
    const { recovery } = sources.recoveries.find((each) => wasDroppedIn(each, write)) ?? {};
    // An automatic recovery drops only what had already gone with the disks.
    if (recovery && recovery.kind !== "automatic") return { kind: "recovery", recovery };
    const copies = copiesOf(write, savedBy).length;
    const copied = copies > 0 && { copies };
    // After a reconfiguration, the last disk to hold the write may be another site's.
    const last =
      write.holders.size === 0 ? siteIdSchema.safeParse(write.formerHolders.at(-1)).data : undefined;
    const lostDisk = (site: SiteId) => (diskLostMs.get(site) ?? -1) >= write.atMs - write.errMs;
    const site = write.discarded ? undefined : [savedBy, last ?? savedBy].find(lostDisk);
    if (site !== undefined) return { kind: "disk-lost", site, ...copied };
    const { site: next = savedBy, epoch } = write.droppedBy ?? {};
    const by = next === savedBy ? null : (siteIdSchema.safeParse(next).data ?? null);
    return { kind: "not-copied", leader: savedBy, by, ...copied, ...(by !== null && { epoch }) };
  }
  const { write: winner, keptSide, lostSide } = sources.winnerOver(write) ?? {};
  const by = siteIdSchema.safeParse(winner?.author);
  if (!by.success || winner === undefined) return { kind: "rule", by: null, rule };
  // Some vendors let a deletion beat whatever was written meanwhile.
  const isOlderDeletion = winner.f === "delete" && winner.wallMs < write.wallMs;
  const isByClock = rule.startsWith("lww") && !isByUpdates && !isOlderDeletion;
  if (!isByClock) return { kind: "rule", by: by.data, rule };
  const theirsMs = winner.atMs;
  // If an older write won, the reason is clock skew, even during a partition.
  if (keptSide !== undefined && theirsMs >= write.atMs) {
    const site = keptSide.sites.find((each) => each === by.data) ?? keptSide.sites[0] ?? by.data;
    return { kind: "other-side", by: site, side: keptSide.name, lostSide: lostSide?.name, mineMs, theirsMs };
  }
  // How much further the winner's clock was ahead than the loser's, each measured against the observer's time.
  const aheadMs = winner.wallMs - theirsMs - (write.wallMs - write.atMs);
  // A page that closes offline never learns whether its clock was changed or its device slept.
  if (aheadMs >= changedClockMs && aheadMs <= winner.errMs) return { kind: "rule", by: by.data, rule };
  return { kind: "overwritten", by: by.data, mineMs, theirsMs, aheadMs };
}

/** The other sites that a write had reached, whether they still have it or not. */
export function copiesOf({ holders, formerHolders }: JudgedLoss, savedBy: string): readonly string[] {
  return [...new Set([...holders.keys(), ...formerHolders])].filter((site) => site !== savedBy);
}
