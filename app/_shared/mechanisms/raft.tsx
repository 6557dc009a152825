import type { MechanismOf } from "@/lib/protocol/lab/mechanism";
import type { NameOf } from "../site/names";
import { SiteIcon } from "../site/site-mark";
import { WriteMark } from "../site/write-mark";
import { cx } from "../ui/cx";
import { type DiagramProps, Figure, Label, LogRow, More, sideTintOf } from "./parts";

type Raft = MechanismOf<"raft">;
type Voter = Raft["voters"][number];

/** The voters' logs at the end of a fault, by side of the partition. Each entry shows its term. */
function RaftDiagram({ data, nameOf, own }: DiagramProps<"raft">) {
  const { voters, oldLeader, newLeader } = data;
  const leader = (newLeader ?? oldLeader).site;
  const rank = ({ site }: Voter) => (site === leader ? 0 : site === oldLeader.site ? 1 : 2);
  const hasSteppedDown = ({ wasCandidate }: Voter) => newLeader === null && wasCandidate;
  const ordered = voters.toSorted((a, b) => rank(a) - rank(b));
  const sides = [...new Set(ordered.map(({ side }) => side))];
  const columns = Math.max(5, ...voters.map(({ entries, more }) => entries.length + Number(more > 0)));
  return (
    <Figure kind="raft" caption={captionOf(data, nameOf)}>
      <div className="grid gap-y-[0.3em]">
        <p className="text-[0.9em] text-muted">
          Log entries{endsBeforeElection(data) && " up to the last write"}, by term
          {voters.some(({ entries }) => entries.some(({ state }) => state !== "committed")) &&
            " (dashed: not committed)"}
        </p>
        {sides.map((side) => (
          <ul
            key={side ?? "all"}
            className={cx(
              "grid gap-y-[0.2em]",
              side !== undefined && `rounded-[0.4em] p-[0.3em] ${sideTintOf(side)}`,
            )}
          >
            {ordered
              .filter((voter) => voter.side === side)
              .map((voter) => (
                <LogRow
                  key={voter.site}
                  columns={columns}
                  label={
                    <>
                      <SiteIcon
                        state={
                          voter.isDown
                            ? "dead"
                            : voter.site === leader && !hasSteppedDown(voter)
                              ? "primary"
                              : "replica"
                        }
                        variant="raft"
                        className="size-[1.5em] shrink-0"
                      />
                      <Label text={nameOf(voter.site)} isOwn={voter.site === own} />
                    </>
                  }
                  note={noteOn(voter, data, nameOf)}
                >
                  {voter.entries.map(({ term, state }, i) => (
                    <WriteMark
                      // biome-ignore lint/suspicious/noArrayIndexKey: an entry is identified by its place in the log.
                      key={i}
                      fate={state !== "committed" ? "pending" : term > oldLeader.term ? "newer" : "kept"}
                      meaning={state}
                    >
                      {term}
                      {state === "replaced" && (
                        <i className="absolute h-[0.1em] w-[1.6em] -rotate-30 bg-text" />
                      )}
                    </WriteMark>
                  ))}
                  {/* Committed entries go on growing after this moment, so a count would clash with the board's. */}
                  {voter.more > 0 && voter.entries.at(-1)?.state === "committed" ? (
                    <span className="self-center text-center">…</span>
                  ) : (
                    <More count={voter.more} />
                  )}
                  {isPartial(voter, data) && (
                    <span
                      style={{ gridColumn: `${voter.entries.length + 1} / -1` }}
                      className="self-center text-[0.9em]"
                    >
                      not reported
                    </span>
                  )}
                  {voter.entries.length === 0 && !isPartial(voter, data) && (
                    <span className="col-span-full text-[0.9em]">{describeEmptyLog(voter, data)}</span>
                  )}
                </LogRow>
              ))}
          </ul>
        ))}
      </div>
    </Figure>
  );
}

/** A term begins with an empty entry, which the trace shows only through a write that follows it. */
function endsBeforeElection({ voters, newLeader }: Raft): boolean {
  const leader = voters.find(({ site }) => site === newLeader?.site);
  return leader?.more === 0 && leader.entries.every(({ term }) => term !== newLeader?.term);
}

function describeEmptyLog({ isDown }: Voter, { voters }: Raft): string {
  if (voters.every(({ entries }) => entries.length === 0)) return "no writes yet";
  return isDown ? "last seen before these entries" : "not reported";
}

/** The voters that are up, on the same side as `voter`. */
function reachOf(voter: Voter, { voters }: Raft): number {
  return voters.filter(({ side, isDown, isSilent }) => side === voter.side && !isDown && !isSilent).length;
}

/** A follower reports an uncommitted entry only if it discards it, so a stranded leader's follower may hold more. */
function isPartial(voter: Voter, data: Raft): boolean {
  const leader = data.voters.find(({ site }) => site === data.oldLeader.site);
  if (leader === undefined || leader.isDown || voter.isDown || leader.side !== voter.side) return false;
  if (leader.isSilent || voter.isSilent) return false;
  const isCommitted = ({ entries }: Voter) => entries.every(({ state }) => state === "committed");
  return reachOf(leader, data) < majorityOf(data) && isCommitted(voter) && !isCommitted(leader);
}

function noteOn(voter: Voter, data: Raft, nameOf: NameOf) {
  const { voters, oldLeader, newLeader } = data;
  if (voter.site === newLeader?.site)
    return (
      <b className="font-strong">{`won term ${newLeader.term} with ${newLeader.votedBy.length} of ${voters.length}`}</b>
    );
  const fate = voter.isDown ? "stopped" : voter.isSilent ? "went silent" : null;
  if (voter.site === oldLeader.site) {
    const led = `led term ${oldLeader.term}`;
    if (fate !== null) return `${led}, then ${fate}`;
    if (voter.side !== undefined) return `${led}, on a side of ${reachOf(voter, data)}`;
    return voter.wasCandidate ? `${led}, then a candidate` : led;
  }
  if (newLeader?.votedBy.includes(voter.site)) return `backed ${nameOf(newLeader.site)}`;
  if (fate !== null) return fate;
  const reach = reachOf(voter, data);
  if (!voter.wasCandidate || reach >= majorityOf(data)) return "";
  return (
    <b
      className={newLeader ? "font-normal" : "font-strong"}
    >{`candidate, ${reach} of ${voters.length} in reach`}</b>
  );
}

const majorityOf = ({ voters }: Raft) => Math.floor(voters.length / 2) + 1;

function captionOf(data: Raft, nameOf: NameOf): string {
  const { voters, oldLeader, newLeader } = data;
  const majority = `${majorityOf(data)} of ${voters.length}`;
  const old = nameOf(oldLeader.site);
  if (newLeader !== null)
    return voters.some(({ entries }) => entries.some(({ state }) => state === "replaced"))
      ? `${old}’s last entries were never committed, so ${nameOf(newLeader.site)}’s replaced them.`
      : `A majority is ${majority}, so ${nameOf(newLeader.site)} could be elected.`;
  if (voters.some((voter) => reachOf(voter, data) >= majorityOf(data)))
    return `A majority is ${majority}, and no leader replaced ${old}.`;
  return voters.some(({ wasCandidate }) => wasCandidate)
    ? `Every election failed, because a candidate needs ${majority} votes.`
    : `Without a majority of ${majority}, no entry could be committed.`;
}

export const raftDiagrams = { raft: RaftDiagram };
