import { Fragment } from "react";
import { abridge, formatCount, listOf, listSides } from "@/lib/protocol/format";
import type { MechanismOf } from "@/lib/protocol/lab/mechanism";
import { cx } from "../ui/cx";
import {
  cellClass,
  cityHeadClass,
  type DiagramProps,
  Figure,
  Label,
  More,
  rowHeadClass,
  sideTintOf,
  tableClass,
} from "./parts";

/** With more replicas than this, those that played the same part share a column. */
const maxColumns = 5;
const maxNamed = 2;

type Column = {
  readonly sites: readonly string[];
  readonly count: number;
  readonly wrote: boolean;
  readonly read: boolean;
};

/** The replicas that acknowledged one write and those that answered a later read, arranged so that any overlap lines up. */
function QuorumDiagram({ data, nameOf, own }: DiagramProps<"quorum">) {
  const { write, read, replicas, standIns, isStale } = data;
  const both = write.sites.filter((site) => read.sites.includes(site));
  const only = (sites: readonly string[]) => sites.filter((site) => !both.includes(site));
  const involved = [...new Set([...write.sites, ...read.sites])];
  const idle = replicas - involved.filter((site) => !standIns.includes(site)).length;
  const columnsOf = (sites: readonly string[], wrote: boolean, read: boolean): Column[] =>
    (involved.length > maxColumns ? [sites] : sites.map((site) => [site])).map((group) => ({
      sites: group,
      count: group.length,
      wrote,
      read,
    }));
  const columns = [
    ...columnsOf(only(write.sites), true, false),
    ...columnsOf(both, true, true),
    ...columnsOf(only(read.sites), false, true),
    { sites: [], count: idle, wrote: false, read: false },
  ].filter(({ count }) => count > 0);
  const titleOf = ({ sites: [first, second], count }: Column) =>
    first === undefined
      ? formatCount(count, "other")
      : second === undefined
        ? `${nameOf(first)}${standIns.includes(first) ? " (stand-in)" : ""}`
        : `${count} sites`;
  const rows = [
    { title: "Write", letter: "W", access: write, part: "wrote", verb: "confirmed" },
    { title: "Later read", letter: "R", access: read, part: "read", verb: "answered" },
  ] as const;
  const shared = both.length > maxNamed ? `${both.length} replicas` : listOf(both.map(nameOf));
  return (
    <Figure
      kind="quorum"
      caption={
        both.length === 0
          ? "No server answered both requests, so the read missed an acknowledged write."
          : `The quorums overlap at ${shared}, ${isStale ? "but the read missed" : "so the read could not miss"} the write.`
      }
    >
      <table className={`${tableClass} border-spacing-x-[0.2em]`}>
        <thead>
          <tr>
            <td />
            {columns.map((column) => (
              <th key={column.sites.join()} className={cityHeadClass}>
                <Label text={titleOf(column)} isOwn={column.sites.includes(own ?? "")} />
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ title, letter, access, part, verb }) => (
            <tr key={part}>
              <th scope="row" className={`${rowHeadClass} @[36em]:whitespace-nowrap`}>
                {title}{" "}
                <span className="block text-[0.9em] font-normal text-muted">
                  at {nameOf(access.coordinator)}
                </span>
              </th>
              {columns.map((column) => (
                <td
                  key={column.sites.join()}
                  className={
                    column[part]
                      ? cellClass(column.wrote && column.read)
                      : "rounded-[0.35em] border-[0.07em] border-dashed border-outline"
                  }
                >
                  {column[part] && (
                    <>
                      <span className="@max-[36em]:sr-only">{verb}</span>
                      <span aria-hidden="true" className="@[36em]:hidden">
                        {letter}
                      </span>
                    </>
                  )}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <p className="mt-[0.3em] flex items-center justify-between font-strong">
        <span>{`W = ${write.sites.length}, R = ${read.sites.length}, N = ${replicas} `}</span>
        {isStale ? "stale read" : `overlap: ${both.length}`}
      </p>
    </Figure>
  );
}

const maxSites = 3;
const outcomes = { ok: "Saved", fail: "Rejected", unknown: "Not acknowledged" } as const;

/** One write from each side of a partition, with the sites that it could reach. */
function QuorumSidesDiagram({ data, nameOf, own }: DiagramProps<"quorum-sides">) {
  return (
    <Figure kind="quorum-sides" caption={describeSides(data)}>
      <div className="flex flex-col gap-[0.4em] text-center @[36em]:flex-row">
        {data.sides.map(({ name, sites, coordinator, status, acknowledged }, i) => {
          const { shown, more } = abridge([...new Set([...acknowledged, ...sites])], maxSites);
          return (
            <Fragment key={name}>
              {i > 0 && <Partition />}
              <div
                className={cx(
                  "grid flex-auto content-between gap-[0.6em] rounded-[0.4em] p-[0.7em]",
                  sideTintOf(i),
                )}
              >
                <p>
                  <b className="font-strong">{name}:</b> a write at {nameOf(coordinator)}
                </p>
                <p className="flex flex-wrap justify-center gap-[0.3em]">
                  {shown.map((site) => (
                    <span
                      key={site}
                      className={
                        acknowledged.includes(site)
                          ? cellClass(true)
                          : "rounded-[0.35em] border-[0.07em] border-dashed border-text p-[0.3em]"
                      }
                    >
                      <Label text={nameOf(site)} isOwn={site === own} />{" "}
                    </span>
                  ))}
                  <More count={more} />
                </p>
                <p>
                  {status === "ok"
                    ? `${acknowledged.length} acknowledged it`
                    : `only ${sites.length} within reach`}{" "}
                  <b className="block text-[1.6em] font-strong">{outcomes[status]}</b>
                </p>
              </div>
            </Fragment>
          );
        })}
      </div>
    </Figure>
  );
}

function describeSides({ sides, needed }: MechanismOf<"quorum-sides">): string {
  if (needed === null) return "Neither side reached a quorum, so both gave up availability.";
  const stopped = sides.filter(({ status }) => status !== "ok");
  const rule = `A write needed ${formatCount(needed, "replica")}`;
  return stopped.length === 0
    ? `${rule}, so each side kept writing without the other.`
    : `${rule}, so ${listSides(stopped)} gave up availability.`;
}

function Partition() {
  const line = (
    <i className="flex-1 border-dashed border-text @max-[36em]:border-t-[0.15em] @[36em]:border-l-[0.15em]" />
  );
  return (
    <p className="flex items-center gap-[0.3em] text-[0.9em] @[36em]:flex-col">
      {line}partition{line}
    </p>
  );
}

export const quorumDiagrams = { quorum: QuorumDiagram, "quorum-sides": QuorumSidesDiagram };
