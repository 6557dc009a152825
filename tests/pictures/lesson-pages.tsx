import type { ReactNode } from "react";
import { namesOfClass } from "@/app/_shared/site/names";
import { CurrentScene } from "@/app/lab/_components/current-scene";
import { ScreenView } from "@/app/screen/_components/screen-view";
import type { SiteId } from "@/lib/protocol/ids";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import type { RunningSeat } from "@/lib/session/view-model";
import { Console } from "./console-states";
import { acts, type Moment, momentsOf } from "./lesson-moments";
import { aClientSeat, siteSeat, stubSeat } from "./seat-fixtures";

/** The projector, the console or a city's seat. */
export type PageOf = "screen" | "console" | SiteId;

export const actCount = acts.length;
let moments: readonly Moment[] = [];

/**
 * Simulates an act and lists its moments, each with two seats to check: the initial primary, and a client or replica.
 */
export function play(index: number): { readonly name: string; readonly students: readonly SiteId[] }[] {
  const act = acts[index];
  moments = act === undefined ? [] : momentsOf(act);
  return moments.map(({ name, lab: { pods, cities } }) => {
    const sites = pods[0]?.sites.map(({ id }) => id) ?? [];
    const client = cities.find(({ part }) => part === "customer")?.site;
    return { name, students: [sites[0], client ?? sites.at(-1)].flatMap((id) => id ?? []) };
  });
}

/** Renders a page at the n-th moment of the last simulated act. */
export function drawMoment(n: number, of: PageOf): ReactNode {
  const lab = moments[n]?.lab;
  return lab && drawPage(lab, of);
}

export function drawPage(lab: LabSnapshot, of: PageOf): ReactNode {
  if (of === "screen") return <ScreenView lab={lab} server="connected" origin="http://lab.example.edu" />;
  if (of === "console") return <Console lab={lab} />;
  return (
    <CurrentScene
      seat={stubSeat}
      view={seatIn(lab, of)}
      nameOf={namesOfClass(lab)}
      onDetails={() => undefined}
    />
  );
}

/** The wrong answer with the longest explanation, or null before the result is revealed. */
function longestExplainedAnswer({ lesson }: LabSnapshot): number | null {
  const { whyNot = [] } = lesson?.acts[lesson.act?.index ?? -1] ?? {};
  const maxLength = Math.max(0, ...whyNot.map((why) => why.length));
  return maxLength === 0 ? null : whyNot.findIndex((why) => why.length === maxLength);
}

/** A city's seat with no operations yet. */
function seatIn(lab: LabSnapshot, city: SiteId): RunningSeat {
  const now = lab.lesson?.act;
  const side = lab.pods[0]?.sides.find(({ cities }) => cities.includes(city)) ?? null;
  const act =
    now == null
      ? null
      : {
          id: now.id,
          step: now.step,
          task: now.task,
          question: now.question,
          side,
          isForming: now.isForming,
          answer: longestExplainedAnswer(lab),
          tried: null,
          prompt: null,
        };
  const own = lab.pods[0]?.sites.find(({ id }) => id === city);
  if (own === undefined) return aClientSeat(city, lab, { act });
  const { role, status, cannotWrite } = own;
  const engine = { role, keys: {}, cannotWrite };
  return siteSeat(city, lab, { act, engine, ...(status === "dead" && { state: "crashed" }) });
}
