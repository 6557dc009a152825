import { Fragment } from "react";
import { abridge, formatCount, listSides } from "@/lib/protocol/format";
import type { MechanismOf } from "@/lib/protocol/lab/mechanism";
import { cx } from "../ui/cx";
import { cellClass, type DiagramProps, Figure, Label, More, sideTintOf } from "./parts";

const maxSites = 3;
const outcomes = { ok: "Saved", fail: "Rejected", unknown: "Not acknowledged" } as const;

/** One write from each side of a partition, with the sites that it could reach. */
export function QuorumSidesDiagram({ data, nameOf, own }: DiagramProps<"quorum-sides">) {
  return (
    <Figure kind="quorum-sides" caption={captionOf(data)}>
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

function captionOf({ sides, needed }: MechanismOf<"quorum-sides">): string {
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
