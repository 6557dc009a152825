import { SiteBoard } from "@/app/_shared/board/board";
import { LoadBars } from "@/app/_shared/mechanisms/load-bars";
import { liveLoadsOf, loadRowsOf } from "@/app/_shared/mechanisms/load-rows";
import { besideBoard } from "@/app/_shared/messages/routes";
import { Timers } from "@/app/_shared/messages/timers";
import type { MessageTraffic } from "@/app/_shared/messages/traffic";
import { Wires } from "@/app/_shared/messages/wires";
import { cx } from "@/app/_shared/ui/cx";
import type { PodSnapshot } from "@/lib/protocol/lab/snapshot";
import type { ReaderAct } from "@/lib/teaching/lesson/course/reading";
import { simulatedNameOf } from "./captions";

type Props = { readonly act: ReaderAct; readonly pod: PodSnapshot; readonly traffic: MessageTraffic };

/** An act's cluster at one moment: the board, with its links and their messages in the margins. */
export function ActStage({ act, pod, traffic }: Props) {
  if (act.result === "load")
    return <LoadBars rows={loadRowsOf(liveLoadsOf(pod), simulatedNameOf)} className="text-base" />;
  const sites = pod.view.members;
  return (
    <div className="@container group relative isolate grid grid-cols-1 gap-y-2">
      <Timers pod={pod} sites={sites} traffic={traffic} />
      <div
        className={cx(
          "relative -z-2 text-base group-has-data-[node=coordinator]:ps-[9%] @2xl:text-words",
          sites.length > 1 && "pe-[20%] @2xl:[&_[data-site]]:min-h-12",
        )}
      >
        <SiteBoard pod={{ ...pod, live: pod.live ?? {} }} task={act.task.do} />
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
