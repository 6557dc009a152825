import { useState } from "react";
import type { RunCommands } from "@/app/_shared/fault-controls/commands";
import { ignoreRepeatedClick } from "@/app/_shared/lesson-controls/next";
import { Button } from "@/app/_shared/ui/button";
import { Choice } from "@/app/_shared/ui/choice";
import { pendingIn } from "@/lib/protocol/lab/hand-step";
import type { RoomSide } from "@/lib/protocol/lab/room";
import type { PodSnapshot } from "@/lib/protocol/lab/snapshot";

type Props = { readonly pod: PodSnapshot; readonly run: RunCommands };

/** Asks a side, or everybody, to cause a fault. Until the class has said where it sits, the sides are the map's. */
export function FailTogether({ pod, run }: Props) {
  const [who, setWho] = useState<RoomSide | "everybody">("left");
  const isSeated = pod.sites.some(({ side }) => side);
  const options = [
    { value: "left", text: isSeated ? "Left" : "West" },
    { value: "right", text: isSeated ? "Right" : "East" },
    { value: "everybody", text: "Everybody" },
  ] as const;
  const ask = (how: "crash" | "isolate") =>
    void run("", { do: "askToFail", how, ...(who !== "everybody" && { side: who }) });
  return (
    <section aria-label="Fail together" className="grid grid-cols-2 gap-2">
      <div className="col-span-2 flex flex-wrap items-center justify-between gap-2">
        <h2 className="text-words font-strong">Fail together</h2>
        {!pod.byHand && <Choice label="Who" hideLabel options={options} value={who} onChange={setWho} />}
      </div>
      <div className="contents" onClickCapture={ignoreRepeatedClick}>
        {pod.byHand ? (
          <OpenRequest step={pod.byHand} run={run} />
        ) : (
          <>
            <Button onClick={() => ask("crash")}>Ask to close tabs</Button>
            <Button onClick={() => ask("isolate")}>Ask to go offline</Button>
          </>
        )}
      </div>
    </section>
  );
}

function OpenRequest({
  step,
  run,
}: { readonly step: NonNullable<PodSnapshot["byHand"]> } & Pick<Props, "run">) {
  const isAsking = step.do === "crash" || step.do === "isolate";
  return (
    <>
      <Button
        className="leading-tight"
        disabled={pendingIn(step).length === 0}
        onClick={() => void run("", { do: "finishRequest" })}
      >
        {isAsking ? "Do it for the rest" : "Stop waiting"}
      </Button>
      <Button className="leading-tight" disabled={!isAsking} onClick={() => void run("", { do: "repair" })}>
        Bring everybody back
      </Button>
    </>
  );
}
