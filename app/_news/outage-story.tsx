"use client";
import { type Dispatch, type SetStateAction, useEffect, useMemo, useState } from "react";
import { must } from "@/lib/kernel/assert";
import { outageNamed } from "@/lib/lesson/outages/all";
import type { Outage } from "@/lib/lesson/outages/outage";
import { cities } from "@/lib/scenario/cities";
import type { Script } from "@/lib/tools/solo/scripts";
import { later } from "../_kit/later";
import { useWide } from "../_kit/use-size";
import { useStore } from "../_kit/use-store";
import { CitiesAloud } from "../_map/marks";
import { mapOf } from "../_map/of-lab";
import { WorldMap } from "../_map/world-map";
import { type Desk, openDesk } from "../_solo/desk";
import type { SharedMoment } from "../_solo/link";
import { OutageCard } from "../_solo/outage-card";
import { installSoloScript } from "../_solo/scripting";
import { TimeBar } from "../_solo/time-bar";
import { Waking } from "../_solo/waking";
import { Opening, Outcome, type Part, Question, type Told } from "./telling";

const SoloPage = later(async () => (await import("../_solo/solo-page")).SoloPage, <Waking />);
const WhatIf = later(async () => (await import("../_solo/what-if")).WhatIf, <Waking />);

const room = { top: 4, right: 3, bottom: 4, left: 3 };
const onPhone = { top: 1.5, right: 2, bottom: 2.5, left: 2 };
const cityName = (id: string) => cities.find((city) => city.id === id)?.city ?? id;

const scriptOf = (outage: Outage, part: Part) =>
  (part === "incident" ? outage.incident : outage.cure.scenario) as Script;

/**
 * Maps simulation time to the real incident's UTC time. Null if the sources give no time, or before the first they
 * give.
 */
function thenAt({ clock, who }: Outage, atMs: number) {
  if (clock === undefined || atMs < clock.atMs) return null;
  const then = new Date(Date.parse(clock.utc) + (atMs - clock.atMs) * clock.timesAsFast);
  const pace = clock.timesAsFast === 1 ? "in real time" : `${clock.timesAsFast} times as fast`;
  return { clock: then.toISOString().slice(11, 19), pace: `UTC at ${who}. Simulated ${pace}.` };
}

/** The page of one real outage: the facts, a prediction question, the simulation and the fix. */
export function OutageStory({ id }: { readonly id: string }) {
  const outage = must(outageNamed(id), "an outage of this name");
  const [desk, setDesk] = useState<Desk | null>(null);
  const [told, setTold] = useState<Told>({});
  useEffect(() => {
    const opened = openDesk({ scenario: scriptOf(outage, "incident"), atMs: 0 });
    opened.do({ do: "rest", atMs: outage.question.byMs });
    const remove = installSoloScript(opened);
    setDesk(opened);
    return () => {
      remove();
      opened.close();
    };
  }, [outage]);
  return (
    <main className="grid min-h-page bg-canvas text-[clamp(1rem,1.318vw,1.75rem)] lg:h-page lg:grid-cols-[34em_minmax(0,1fr)] lg:grid-rows-[auto_minmax(0,1fr)_auto]">
      <Opening outage={outage} isShort={told.incident !== undefined} />
      {desk === null ? (
        <div className="max-lg:h-[38dvh] lg:row-span-2" />
      ) : (
        <Stage {...{ outage, desk, told }} onTold={setTold} />
      )}
    </main>
  );
}

function Stage({
  outage,
  desk,
  told,
  onTold,
}: {
  readonly outage: Outage;
  readonly desk: Desk;
  readonly told: Told;
  readonly onTold: Dispatch<SetStateAction<Told>>;
}) {
  const view = useStore(desk.store);
  const isWide = useWide();
  const [part, setPart] = useState<Part>("incident");
  const [answer, setAnswer] = useState<number | null>(null);
  const [free, setFree] = useState<SharedMoment | null>(null);
  const [asked, setAsked] = useState<Script | null>(null);
  const script = scriptOf(outage, part);
  const state = view?.state ?? null;
  const atMs = state?.atMs ?? 0;
  const isItsRun = state?.name === script.name;
  const isOver = isItsRun && atMs >= script.durationMs;
  const isPastQuestion = part === "cure" || atMs >= outage.question.byMs;
  const picture = state?.picture ?? null;
  const facts = useMemo(() => mapOf([], picture), [picture]);

  // Playback pauses twice: at the question until it is answered, then at the end of the scenario.
  useEffect(() => {
    if (isPastQuestion && isItsRun) desk.do({ do: "rest", atMs: script.durationMs });
  }, [desk, isPastQuestion, isItsRun, script]);
  useEffect(() => {
    if (!isOver) return;
    let isWanted = true;
    void desk.report().then((report) => {
      if (isWanted) onTold((old) => ({ ...old, [part]: outage.measured(report) }));
    });
    return () => {
      isWanted = false;
    };
  }, [desk, outage, part, isOver, onTold]);

  function play(next: Part): void {
    setPart(next);
    desk.do({ do: "open", scenario: scriptOf(outage, next), atMs: 0 });
  }
  function choose(index: number): void {
    setAnswer(index);
    desk.do({ do: "rest", atMs: script.durationMs });
    desk.do({ do: "play", speed: state?.speed ?? 1 });
  }
  async function change(): Promise<void> {
    desk.do({ do: "pause" });
    setFree({ scenario: await desk.scenario(), atMs: Math.min(atMs, script.durationMs) });
  }

  if (free !== null) {
    return (
      <div className="fixed inset-0 z-30 overflow-auto bg-canvas text-base [--nav-height:0px]">
        <SoloPage place={free} isEmbedded={false} onBack={() => setFree(null)} />
      </div>
    );
  }
  if (asked !== null) {
    return (
      <div className="fixed inset-0 z-30 overflow-auto bg-canvas text-base [--nav-height:0px]">
        <WhatIf
          {...{ scenario: asked, mine: picture?.preset ?? null, nameOf: cityName }}
          onOpen={(scenario) => {
            setAsked(null);
            setFree({ scenario, atMs: 0 });
          }}
          onClose={() => setAsked(null)}
        />
      </div>
    );
  }
  const isTold = told.incident !== undefined;
  return (
    <>
      <div className="relative min-h-0 max-lg:h-[38dvh] lg:col-start-2 lg:row-span-2 lg:row-start-1">
        {picture === null ? (
          <p role="status" className="flex h-full items-center justify-center text-muted">
            Starting the simulation…
          </p>
        ) : (
          <WorldMap {...facts} room={isWide ? room : onPhone} mark={0.8} />
        )}
        {state !== null && <OutageCard outage={state.picture.outage} atMs={state.atMs} />}
      </div>
      <section
        aria-label={isTold ? "Outcome" : "Prediction"}
        className="bg-surface px-[2.2em] pb-[1.6em] max-lg:px-5 max-lg:pt-4 lg:col-start-1 lg:row-start-2 lg:overflow-auto lg:border-r lg:border-line"
      >
        {isTold ? (
          <Outcome
            {...{ outage, answer, told, part }}
            onPlay={play}
            onWhatIf={() => setAsked(outage.incident as Script)}
            onChange={() => void change()}
          />
        ) : (
          <Question
            question={outage.question}
            answer={answer}
            isWaiting={answer === null && isPastQuestion}
            isOver={isOver}
            onAnswer={choose}
          />
        )}
      </section>
      {state !== null && (
        <div className="text-base lg:col-span-2">
          <TimeBar
            {...{ desk, nameOf: cityName, onWhy: null, lengthMs: script.durationMs }}
            // Loss markers would give the answer away.
            state={isTold ? state : { ...state, mishaps: [] }}
            then={part === "incident" ? thenAt(outage, atMs) : null}
            isRecorded
          />
        </div>
      )}
      <CitiesAloud cities={facts.cities} />
    </>
  );
}
