import { LossMark } from "@/app/_shared/site/site-mark";
import { cx } from "@/app/_shared/ui/cx";
import type { Findings } from "@/lib/history/act/findings";

const maxLossMarks = 8;

/** The textbook diagram, not to scale: lost writes lie before the failure, and downtime after it. */
export function RecoveryTimeline({ result, wait }: Findings) {
  const { lostWrites, leaderChanges = 0, gone = [] } = result;
  const hasLoss = lostWrites > 0;
  const wasDown = wait.kind !== "no-wait";
  const isStillDown = wait.kind === "still-down";
  const [lastSafe, failure, recovery] =
    leaderChanges > 0
      ? [
          "last replicated write",
          gone.length > 0 ? "primary fails" : "primary is cut off",
          wait.kind === "failover" ? "replica promoted" : "writes resume",
        ]
      : ["last surviving write", "failure", wasDown ? "writes resume" : "writes continue"];
  return (
    <div
      aria-hidden="true"
      className="mb-12 grid grid-cols-[6%_44%_44%_6%] gap-y-16 text-[2.5rem] portrait:hidden"
    >
      <span className="col-start-2">{hasLoss && lastSafe}</span>
      <span className="flex justify-between gap-8">
        <span>{failure}</span>
        <span>{isStillDown ? "no recovery yet" : recovery}</span>
      </span>
      <span className="col-start-1 h-20 bg-replica" />
      <span className={cx("relative flex items-center justify-evenly", hasLoss ? "bg-sunken" : "bg-replica")}>
        {hasLoss && <Tick />}
        {Array.from({ length: Math.min(lostWrites, maxLossMarks) }, (_, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: the marks are identical.
          <LossMark key={i} className="size-19" />
        ))}
        {lostWrites > maxLossMarks && <b className="text-diverged">…</b>}
      </span>
      <span className={cx("relative", wasDown ? "bg-outage" : "bg-replica")}>
        <Tick />
      </span>
      <span className={cx("relative", isStillDown ? "bg-outage" : "bg-replica")}>
        {wasDown && !isStillDown && <Tick />}
      </span>
    </div>
  );
}

function Tick() {
  return <i className="absolute -top-13 -bottom-5 left-0 w-1.25 bg-text" />;
}
