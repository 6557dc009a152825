import { SiteBoard } from "@/app/_shared/board/board";
import { ValueBoard } from "@/app/_shared/board/value-board";
import { LoadBars } from "@/app/_shared/mechanisms/load-bars";
import { liveLoadsOf, loadRowsOf } from "@/app/_shared/mechanisms/load-rows";
import { RoutingChart } from "@/app/_shared/mechanisms/routing";
import { besideBoard } from "@/app/_shared/messages/routes";
import { Timers } from "@/app/_shared/messages/timers";
import { Wires } from "@/app/_shared/messages/wires";
import { cx } from "@/app/_shared/ui/cx";
import type { Flight } from "@/lib/cluster/runtime/flights";
import type { PodSnapshot } from "@/lib/protocol/lab/snapshot";
import type { ReaderAct } from "@/lib/teaching/lesson/reading";
import { simulatedNameOf } from "./captions";

type Props = {
  readonly act: ReaderAct;
  readonly pod: PodSnapshot;
  readonly flights: readonly Flight[];
  /** How long until the next frame. Null while time stands still. */
  readonly frameMs: number | null;
};

/** An act's cluster at one moment: the board, with its links and their messages in the margins. */
export function ActStage({ act, pod, flights, frameMs }: Props) {
  if (act.result === "load")
    return <LoadBars rows={loadRowsOf(liveLoadsOf(pod), simulatedNameOf)} className="text-base" />;
  const { versions, routing } = pod.live ?? {};
  if (versions) return <ValueBoard values={versions} nameOf={simulatedNameOf} />;
  if (routing?.kind === "routing" && act.view === undefined)
    return <RoutingChart data={routing} nameOf={simulatedNameOf} />;
  const sites = pod.view.members;
  // A frame is taken before the fault of the same millisecond, so that fault's messages must not show yet.
  const nowMs = pod.nowMs - 1;
  const traffic = { flights, nowMs, untilMs: nowMs + (frameMs ?? 0), speed: frameMs === null ? 0 : 1 };
  return (
    <div className="@container group relative isolate grid grid-cols-1 gap-y-2">
      <Timers pod={pod} sites={sites} traffic={traffic} />
      <div
        className={cx(
          "relative -z-2 text-base group-has-data-[node=coordinator]:ps-[9%] @2xl:text-words",
          sites.length > 1 && "pe-[20%] @2xl:[&_[data-site]]:min-h-12",
        )}
      >
        <SiteBoard pod={pod} task={act.task.do} maxRows={Infinity} />
      </div>
      <Wires pod={pod} sites={sites} traffic={traffic} routes={besideBoard} />
      {sites.length > 1 && (
        <p className="text-note text-muted">
          Green dots are writes on their way. A cross is a dropped message.
        </p>
      )}
    </div>
  );
}
