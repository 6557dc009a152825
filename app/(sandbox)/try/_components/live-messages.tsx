import { useEffect, useState } from "react";
import { aroundTabs } from "@/app/_shared/messages/routes";
import { Timers } from "@/app/_shared/messages/timers";
import type { MessageTraffic } from "@/app/_shared/messages/traffic";
import { Wires } from "@/app/_shared/messages/wires";
import type { SiteId } from "@/lib/protocol/ids";
import type { PodSnapshot } from "@/lib/protocol/lab/snapshot";
import type { ObservedMessage } from "@/lib/tab/seat/observer";
import { createFlightLog } from "./flight-log";

const tickMs = 125;

/** The drawing around the tabs. It is a component of its own so that a message does not render the whole page. */
export function LiveMessages({
  pod,
  sites,
}: {
  readonly pod: PodSnapshot;
  readonly sites: readonly SiteId[];
}) {
  const [traffic, setTraffic] = useState<MessageTraffic>({ flights: [], nowMs: 0, untilMs: 0, speed: 1 });
  const [log] = useState(createFlightLog);
  useEffect(() => log.cut(pod.faults, performance.now()), [log, pod.faults]);
  useEffect(() => {
    let frame = 0;
    function redraw(): void {
      frame ||= requestAnimationFrame(() => {
        frame = 0;
        const nowMs = performance.now();
        setTraffic({ flights: log.flights(), nowMs, untilMs: nowMs, speed: 1 });
      });
    }
    function onMessage({ detail }: CustomEvent<ObservedMessage>): void {
      log.add(detail, performance.now());
      // Routine messages wait for the next tick, and join their journey where they are by then.
      if (!log.flights().at(-1)?.isRoutine) redraw();
    }
    const timer = setInterval(redraw, tickMs);
    document.addEventListener("site-message", onMessage);
    return () => {
      clearInterval(timer);
      cancelAnimationFrame(frame);
      document.removeEventListener("site-message", onMessage);
    };
  }, [log]);
  return (
    <>
      <Timers
        pod={pod}
        sites={sites}
        traffic={traffic}
        className="col-span-full row-start-1 mb-2 md:data-node:mb-10"
      />
      <Wires pod={pod} sites={sites} traffic={traffic} routes={aroundTabs} />
    </>
  );
}
