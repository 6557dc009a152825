/** Samples a class's pages, and picks the moments and phones that tell an act's story. */
import { sceneOf as seatSceneOf } from "@/app/(class)/lab/_components/scene";
import { sceneOf } from "@/app/(class)/screen/_components/scene";
import { must } from "@/lib/kernel/assert";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import { limits } from "@/lib/protocol/limits";
import type { RunningSeat } from "@/lib/tab/view-model";
import type { Phone } from "../soak/class/phone";
import type { Room } from "../soak/class/room";
import type { Board, Moment } from "./board";

const maxPhones = 4;

export function sample({ server, time }: Room, students: readonly Phone[]): Moment {
  const lab = must(server.process(), "the server is running").lab.snapshot();
  // In a hall, one client stands for all those who share a city.
  const kept = students.filter((phone, i) => i <= limits.sitesPerPod || phone.tab()?.site() !== null);
  const phones = Object.fromEntries(kept.map((phone) => [phone.name, viewOf(phone)]));
  return { atMs: time.now(), screen: screenOf(lab), lab, phones, isShown: true };
}

function viewOf(phone: Phone): RunningSeat | null {
  const view = phone.tab()?.view() ?? null;
  // Copying computes the engine's lazy fields before it moves on.
  return view?.part === "site" ? { ...view, engine: { ...view.engine } } : view;
}

function screenOf(lab: LabSnapshot): string {
  const { slide, act } = lab.lesson ?? {};
  if (slide !== undefined) return slide;
  if (act?.poll?.kind === "choice") return "choice";
  if (act?.poll?.kind === "revote") return "discuss";
  if (lab.lesson?.isOver) return "closing";
  const { show } = sceneOf(lab);
  const isSolution = show === "merging" && lab.lesson?.act?.step === "explain";
  return isSolution || (show !== "takeaway" && resultOf(lab) !== null) ? "result" : show;
}

function resultOf({ lesson }: LabSnapshot) {
  return lesson?.act?.step === "explain" ? (lesson.acts[lesson.act.index]?.result ?? null) : null;
}

/** Shows each screen as it was just before it changed, when its counts are fullest. */
export function selectMoments(samples: readonly Moment[]): Pick<Board, "seats" | "moments"> {
  const seats = seatsInvolved(samples);
  const keys = samples.map((moment) => keyOf(moment, seats));
  const moments = samples.flatMap((moment, i) => {
    const isShown = keys[i] !== keys[i + 1];
    // A phone lists lines in the order in which it saw them arrive.
    const isRemembered = keys[i] !== keys[i - 1] || moment.lab.lesson?.act?.task.do === "write";
    const phones = Object.fromEntries(seats.map((seat) => [seat, moment.phones[seat] ?? null]));
    return isShown || isRemembered ? [{ ...moment, phones, isShown }] : [];
  });
  return { seats, moments };
}

/** Changes with the situation, but not with its running counts. */
function keyOf({ screen, lab, phones }: Moment, seats: readonly string[]): string {
  const isStill = lab.lesson?.slide !== undefined || lab.lesson?.act?.poll !== undefined;
  if (isStill || ["question", "takeaway", "closing"].includes(screen))
    return `${screen} ${lab.teacher?.forward?.position}`;
  const { step, byHand, blockedBy } = lab.lesson?.act ?? {};
  const [pod] = lab.pods;
  const prompts = seats.map((seat) => {
    const view = phones[seat];
    return view && [seatSceneOf(view, new Set()), view.prompt, view.offline === null, view.act?.voting?.is];
  });
  if (screen === "result") return JSON.stringify([resultOf(lab), prompts]);
  return JSON.stringify([
    [screen, step, byHand?.do, blockedBy, lab.teacher?.say, prompts],
    [pod?.view.primary, pod?.outage?.firstOkMs === null, pod?.faults.sites.length],
    [routesOf(pod), pod?.live?.values?.writes.length, pod?.live?.values?.waiting],
    [pod?.live?.versions?.merged === null, pod?.live?.versions?.resolution],
    [...new Set(pod?.sites.map(({ role, status }) => `${role} ${status}`))].sort(),
    [...new Set(pod?.sides.map(({ canWrite }) => canWrite))].sort(),
  ]);
}

/** Clients move one by one, so only the largest group counts. */
function routesOf(pod: LabSnapshot["pods"][number] | undefined) {
  const routing = pod?.live?.routing;
  if (routing?.kind !== "routing") return undefined;
  const [largest] = routing.clients.toSorted((a, b) => b.count - a.count);
  return [routing.router, routing.counter ? routing.moved > 0 : largest && [largest.site, largest.isServed]];
}

/** One phone for each different experience of the act, the most eventful first. */
function seatsInvolved(samples: readonly Moment[]): readonly string[] {
  const byExperience = new Map<string, string>();
  for (const seat of Object.keys(samples.at(-1)?.phones ?? {})) {
    const views = samples
      .flatMap(({ phones }) => phones[seat] ?? [])
      .filter(({ act }) => act?.step !== "predict");
    const experience = experiences.map((has) => Number(views.some(has))).join("");
    if (!byExperience.has(experience)) byExperience.set(experience, seat);
  }
  return [...byExperience]
    .sort(([a], [b]) => b.localeCompare(a))
    .slice(0, maxPhones)
    .map(([, seat]) => seat);
}

const experiences: readonly ((view: RunningSeat) => boolean)[] = [
  ({ prompt }) => prompt !== null,
  (view) => view.part === "site" && (view.state !== "running" || view.clock.skewMs !== 0),
  ({ part, site, podSnapshot }) => part === "site" && podSnapshot?.view.primary === site,
  ({ lostCount }) => lostCount > 0,
  ({ site, podSnapshot }) => podSnapshot?.live?.values?.writes.some((write) => write.site === site) === true,
  ({ site, podSnapshot }) =>
    podSnapshot?.live?.values?.writes.find((write) => write.isRejected)?.site === site,
  ({ part }) => part === "customer",
  ({ site, podSnapshot }) => podSnapshot?.sides[0]?.cities.includes(site) === true,
];
