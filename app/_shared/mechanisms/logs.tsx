import { formatCount } from "@/lib/protocol/format";
import type { MechanismOf } from "@/lib/protocol/lab/mechanism";
import type { NameOf } from "../site/names";
import { SiteIcon } from "../site/site-mark";
import { type DiagramProps, Entry, Figure, Label, LogRow, Lost, More } from "./parts";

type Logs = MechanismOf<"logs">;

/** The ends of the sites' logs at a failover, or at a stale read. */
export function LogsDiagram({ data, nameOf, own }: DiagramProps<"logs">) {
  const { about, logs, entries } = data;
  const isFailover = about === "failover";
  const lastShown = entries.at(-1)?.lsn ?? 0;
  const columns = entries.length + Number((logs[0]?.lsn ?? 0) > lastShown);
  const icons = isFailover ? (["dead", "primary"] as const) : (["primary"] as const);
  // The last digits are enough to tell the entries apart.
  const numberOf = (lsn: number) => (lsn < 1000 ? lsn : `…${String(lsn).slice(-2)}`);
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
              if (lsn > end) return <Entry key={lsn} look="empty" />;
              const isDropped = isFailover && lsn > (logs[1]?.lsn ?? 0);
              const missed = isFailover ? "acknowledged and lost" : "acknowledged and missed";
              return (
                <Entry
                  key={lsn}
                  look={isMissed ? "wrong" : isDropped ? "pending" : "held"}
                  meaning={isMissed ? missed : isDropped ? "dropped" : "held"}
                >
                  {numberOf(lsn)}
                </Entry>
              );
            })}
            <More count={end - lastShown} />
          </LogRow>
        ))}
      </ul>
    </Figure>
  );
}

function RowNote({ data: { about, logs, missed }, row }: { readonly data: Logs; readonly row: number }) {
  const behind = (logs[0]?.lsn ?? 0) - (logs[row]?.lsn ?? 0);
  const distance = behind === 0 ? "up to date" : `${behind} behind`;
  if (about === "stale-read") return row === 0 ? "acknowledged the write" : <Lost>stale read</Lost>;
  if (row === 0) return missed > 0 ? <Lost>{`${missed} acknowledged, then lost`}</Lost> : "the old primary";
  return row === 1 ? (
    <>
      <b className="font-strong">promoted</b>, {distance}
    </>
  ) : (
    distance
  );
}

function captionOf({ about, logs, more, entries, missed }: Logs, nameOf: NameOf) {
  const [primary, second, rival] = logs;
  if (primary === undefined || second === undefined) return [];
  const [first, other] = [nameOf(primary.site), nameOf(second.site)];
  if (about === "stale-read")
    return [
      `${first} had acknowledged entry ${primary.lsn}, but ${other} had applied only up to entry ${second.lsn} when it answered a read.`,
    ];
  const why =
    rival === undefined
      ? `${other} was the only replica that could be promoted.`
      : rival.lsn < second.lsn
        ? `${other} was promoted because it had the longest log.`
        : rival.lsn === second.lsn
          ? `${other} was promoted, and no replica had a longer log.`
          : `${other} was promoted although ${nameOf(rival.site)} had a longer log.`;
  return [
    why,
    more > 0 && `${formatCount(more, "other replica is", "other replicas are")} not shown.`,
    missed > 0
      ? `${other} lacked ${formatCount(missed, "write")} that ${first} had acknowledged.`
      : `${other} had every write that ${first} had acknowledged.`,
    entries.some(({ lsn, isMissed }) => lsn > second.lsn && !isMissed) &&
      "Dashed entries with a number were dropped without losing an acknowledged write.",
  ];
}
