import type { ReactNode } from "react";
import { formatDuration, formatSetting } from "@/lib/protocol/format";
import type { MechanismOf } from "@/lib/protocol/lab/mechanism";
import { SiteIcon } from "../site/site-mark";
import { cx } from "../ui/cx";
import { type DiagramProps, Figure, Label } from "./parts";

/** The time axis ends this far across, which leaves room for the last label. */
const usedPct = 90;
const maxMissed = 12;
/** Any further left, the note on the missed heartbeats would touch the one on the last heartbeat. */
const minMissedPct = 55;

/** The old primary's last heartbeats, the coordinator's wait and the promotion, to scale. */
function HeartbeatsDiagram({ data, nameOf, own }: DiagramProps<"heartbeats">) {
  const { from, to, atMs, cause, failedMs, removedMs, oldBeatsMs, newBeatsMs, heartbeatMs, timeoutMs } = data;
  const lastMs = oldBeatsMs.at(-1) ?? removedMs;
  const startMs = Math.min(oldBeatsMs.at(-2) ?? lastMs, failedMs ?? lastMs) - heartbeatMs / 2;
  const pct = (ms: number) => (usedPct * (ms - startMs)) / (atMs - startMs);
  const isSilent = cause === "silent";
  const missedCount = isSilent
    ? Math.min(maxMissed, Math.floor((removedMs - lastMs) / heartbeatMs - 0.25))
    : 0;
  const missedMs = Array.from({ length: missedCount }, (_, i) => lastMs + (i + 1) * heartbeatMs);
  const missedPct = pct(missedMs.at(-1) ?? lastMs);
  const beats = (times: readonly number[], className: string) =>
    [...new Set(times)]
      .filter((ms) => ms >= startMs)
      .map((ms) => <Beat key={ms} pct={pct(ms)} className={className} />);
  return (
    <Figure kind="heartbeats" caption={captionOf(data, nameOf(from), nameOf(to))}>
      <ul className="grid gap-y-[0.3em]">
        <Lane label={<Label text={nameOf(from)} isOwn={own === from} />} icon="dead" room="above">
          <Span fromPct={0} toPct={pct(lastMs)} className="top-1/2 h-[0.06em] bg-primary" />
          {beats(oldBeatsMs, "stroke-primary")}
          {beats(missedMs, "stroke-outline opacity-60")}
          <Note pct={pct(lastMs)} side="above" align={isSilent && pct(lastMs) < 20 ? "start" : "end"}>
            last heartbeat
          </Note>
          {missedPct >= Math.max(minMissedPct, pct(lastMs) + 20) && (
            <Note pct={missedPct} side="above" align="end">
              missed
            </Note>
          )}
        </Lane>
        <Lane label="Coordinator">
          {isSilent ? (
            <Span
              fromPct={pct(lastMs)}
              toPct={pct(removedMs)}
              className="inset-y-0 rounded-[0.35em] border-[0.07em] border-text bg-surface"
            >
              <b
                className={cx(
                  "absolute top-1/2 -translate-y-1/2 font-strong whitespace-nowrap",
                  pct(removedMs) - pct(lastMs) > 40 ? "inset-x-0 text-center" : "left-full pl-[0.4em]",
                )}
              >
                {timeoutMs !== undefined && `${formatSetting(timeoutMs)} `}timeout
              </b>
            </Span>
          ) : (
            <Span fromPct={0} toPct={pct(removedMs)} className="inset-y-0 border-r-[0.2em] border-text">
              <b
                className={cx(
                  "absolute top-1/2 -translate-y-1/2 px-[0.4em] font-strong whitespace-nowrap",
                  pct(removedMs) > 45 ? "right-0" : "left-full",
                )}
              >
                lease released
              </b>
            </Span>
          )}
        </Lane>
        {failedMs !== undefined && (
          <FailoverLane
            start={cause === "released" ? "shutdown" : "failure"}
            fromPct={pct(failedMs)}
            tookMs={atMs - failedMs}
          />
        )}
        <Lane label={<Label text={nameOf(to)} isOwn={own === to} />} icon="primary" room="below">
          <Span fromPct={0} toPct={usedPct} className="top-1/2 h-[0.06em] bg-replica" />
          {beats(newBeatsMs, "stroke-replica")}
          <span style={{ left: `${usedPct}%` }} className="absolute top-1/2 -translate-1/2">
            <SiteIcon state="primary" className="size-[2.2em] max-w-none rounded-full bg-canvas" />
          </span>
          <Note pct={100} side="below" align="end">
            <b className="font-strong text-text">promoted</b>
          </Note>
        </Lane>
      </ul>
    </Figure>
  );
}

/** From the failure to the promotion. The time goes beside the bar if it does not fit inside. */
function FailoverLane({
  start,
  fromPct,
  tookMs,
}: {
  readonly start: string;
  readonly fromPct: number;
  readonly tookMs: number;
}) {
  return (
    <Lane label="Failover" room="below">
      <Span
        fromPct={fromPct}
        toPct={usedPct}
        className="inset-y-0 flex items-center border-x-[0.15em] border-text bg-outage whitespace-nowrap"
      >
        <span
          className={
            usedPct - fromPct > 40 ? "grow text-center text-outage-ink" : "absolute right-full pr-[0.5em]"
          }
        >
          <b className="font-strong">{formatDuration(tookMs)}</b>
        </span>
        <span className="absolute top-full left-0 -translate-x-1/2 text-[0.9em] font-strong"> {start} </span>
      </Span>
    </Lane>
  );
}

function captionOf({ cause, stalledMs }: MechanismOf<"heartbeats">, from: string, to: string): string {
  if (stalledMs !== undefined) {
    const removal = cause === "released" ? "released its lease" : "was declared dead after the timeout";
    return `${from} ${removal}, but at first no replica could be promoted.`;
  }
  if (cause === "released")
    return `${from} released its lease as it shut down, so ${to} was promoted without a timeout.`;
  return `${from} went silent, and ${to} was promoted after the timeout, which runs from the last heartbeat.`;
}

function Lane({
  label,
  icon,
  room,
  children,
}: {
  readonly label: ReactNode;
  readonly icon?: "dead" | "primary";
  /** Where its notes go. */
  readonly room?: "above" | "below";
  readonly children: ReactNode;
}) {
  return (
    <li
      className={cx(
        "grid items-center @[36em]:grid-cols-[9.5em_minmax(0,1fr)]",
        room === "above" && "@[36em]:pt-[1.3em]",
        room === "below" && "pb-[1.4em]",
      )}
    >
      <b className="flex items-center gap-[0.35em] font-strong">
        {icon === undefined ? (
          <span className="w-[1.5em] @max-[36em]:hidden" />
        ) : (
          <SiteIcon state={icon} className="size-[1.5em] shrink-0" />
        )}
        {label}
      </b>
      <div className={cx("relative h-[2em]", room === "above" && "@max-[36em]:mt-[1.2em]")}>{children}</div>
    </li>
  );
}

function Span({
  fromPct,
  toPct,
  className,
  children,
}: {
  readonly fromPct: number;
  readonly toPct: number;
  readonly className: string;
  readonly children?: ReactNode;
}) {
  return (
    <span style={{ left: `${fromPct}%`, width: `${toPct - fromPct}%` }} className={cx("absolute", className)}>
      {children}
    </span>
  );
}

function Beat({ pct, className }: { readonly pct: number; readonly className: string }) {
  return (
    <svg
      viewBox="0 0 20 32"
      aria-hidden="true"
      style={{ left: `${pct}%` }}
      className={cx("absolute h-full -translate-x-1/2 fill-none", className)}
    >
      <path d="M1 16h5l3-13 4 25 2-12h4" strokeWidth="2.2" strokeLinecap="round" strokeLinejoin="round" />
    </svg>
  );
}

function Note({
  pct,
  side,
  align,
  children,
}: {
  readonly pct: number;
  readonly side: "above" | "below";
  readonly align: "start" | "end";
  readonly children: ReactNode;
}) {
  return (
    <span
      style={
        align === "start"
          ? { left: 0 }
          : { right: `min(${100 - pct}% - 0.6em * ${Number(pct < 100)}, 100% - 7em)` }
      }
      className={cx(
        "absolute text-[0.9em] whitespace-nowrap text-muted",
        side === "above" ? "bottom-full" : "top-full pt-[0.2em]",
      )}
    >
      {children}{" "}
    </span>
  );
}

export const heartbeatDiagrams = { heartbeats: HeartbeatsDiagram };
