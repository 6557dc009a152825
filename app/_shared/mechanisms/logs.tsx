import { describeUnseenWrites, formatCount, formatDuration } from "@/lib/protocol/format";
import type { MechanismOf } from "@/lib/protocol/lab/mechanism";
import type { NameOf } from "../site/names";
import { SiteIcon } from "../site/site-mark";
import { entryNumber, WriteMark } from "../site/write-mark";
import { type DiagramProps, Figure, Label, LogRow, Lost, More } from "./parts";

type Logs = MechanismOf<"logs">;

/** The ends of the sites' logs at a failover, or at a stale read. */
function LogsDiagram({ data, nameOf, own }: DiagramProps<"logs">) {
  const { about, logs, more } = data;
  const entries = entriesThatFit(data);
  const isFailover = about === "failover";
  const lastShown = entries.at(-1)?.lsn ?? 0;
  const columns = entries.length + Number((logs[0]?.lsn ?? 0) > lastShown);
  const icons = isFailover ? (["dead", "primary"] as const) : (["primary"] as const);
  return (
    <Figure kind="logs" caption={captionOf(data, nameOf)}>
      <ul className="grid gap-y-[0.4em]">
        {logs.map(({ site, lsn: end }, row) => (
          <LogRow
            key={site}
            columns={columns}
            label={
              <>
                <SiteIcon state={icons[row] ?? "replica"} className="size-[1.5em] shrink-0" />
                <Label text={nameOf(site)} isOwn={site === own} />
              </>
            }
            note={<RowNote data={data} row={row} />}
          >
            {entries.map(({ lsn, isMissed }) => {
              if (lsn > end) return <WriteMark key={lsn} fate="absent" />;
              const isDropped = isFailover && lsn > (logs[1]?.lsn ?? 0);
              const missed = isFailover ? "acknowledged and lost" : "acknowledged and missed";
              const missedFate = isFailover ? "lost" : "newer";
              return (
                <WriteMark
                  key={lsn}
                  fate={isMissed ? missedFate : isDropped ? "pending" : "kept"}
                  meaning={isMissed ? missed : isDropped ? "dropped" : "held"}
                >
                  {entryNumber(lsn)}
                </WriteMark>
              );
            })}
            <More count={end - lastShown} />
          </LogRow>
        ))}
      </ul>
      {more > 0 && (
        <p className="mt-[0.3em] text-[0.9em] text-muted">and {formatCount(more, "other replica")}</p>
      )}
    </Figure>
  );
}

const maxWideEntries = 5;

/** Three digits need wider boxes, so fewer entries are drawn around the end of the second log. */
function entriesThatFit({ entries, logs, about }: Logs): Logs["entries"] {
  if (entries.every(({ lsn }) => lsn < 100)) return entries;
  const end = about === "failover" ? (logs[1]?.lsn ?? 0) + 3 : Number.POSITIVE_INFINITY;
  return entries.filter(({ lsn }) => lsn <= end).slice(-maxWideEntries);
}

function RowNote({ data, row }: { readonly data: Logs; readonly row: number }) {
  const { about, logs, missed, unacknowledged, appendedLater = 0 } = data;
  const behind = (logs[0]?.lsn ?? 0) - appendedLater - (logs[row]?.lsn ?? 0);
  const distance = behind === 0 ? "up to date" : `${behind} behind`;
  if (about === "stale-read")
    return row === 0 ? "acknowledged the write" : <b className="font-strong">stale read</b>;
  if (row === 0 && missed > 0)
    return (
      <Lost>{`${data.isLowerBound ? `at least ${missed}` : formatCount(missed, "saved write")} lost`}</Lost>
    );
  if (row === 0)
    return unacknowledged ? (
      <b className="font-strong">{unacknowledged} never acknowledged</b>
    ) : (
      "the old primary"
    );
  return row === 1 ? (
    <>
      <b className="font-strong">promoted</b>, {distance}
    </>
  ) : (
    distance
  );
}

function captionOf(data: Logs, nameOf: NameOf): string {
  const { about, logs, missed, unacknowledged, lostSpanMs, appendedLater } = data;
  const [primary, second] = logs;
  if (primary === undefined || second === undefined) return "";
  const [first, other] = [nameOf(primary.site), nameOf(second.site)];
  if (about === "stale-read")
    return `${first} had acknowledged entry ${primary.lsn}, but ${other} answered a read before applying it.`;
  if (data.isLowerBound) {
    const known =
      missed > 0
        ? `${other} was promoted without at least ${formatCount(missed, "write")} that ${first} had acknowledged.`
        : `${other} had every acknowledged write that we know of.`;
    return `${known} ${describeUnseenWrites([first], missed)}`;
  }
  if (missed > 0 && appendedLater)
    return `${first} accepted ${formatCount(appendedLater, "more write")} after ${other} was promoted. In all, it lost ${formatCount(missed, "acknowledged write")}.`;
  const span = lostSpanMs ? `: the last ${formatDuration(lostSpanMs)} of data` : "";
  if (missed > 0)
    return `${other} was promoted without ${formatCount(missed, "write")} that ${first} had acknowledged${span}.`;
  return unacknowledged && unacknowledged === primary.lsn - second.lsn
    ? `${first} had acknowledged none of the entries that ${other} lacked, so no saved write was lost.`
    : `${other} had every write that ${first} had acknowledged.`;
}

export const logDiagrams = { logs: LogsDiagram };
