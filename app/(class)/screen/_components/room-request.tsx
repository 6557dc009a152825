import { partitionHeadline, spellCount } from "@/app/_shared/results/result-text";
import { connectedHeadline } from "@/app/_shared/site/commentary";
import { namesOfClass } from "@/app/_shared/site/names";
import { describeOutageReason } from "@/app/_shared/site/outage-reason";
import { useTicking } from "@/app/_shared/ui/use-store";
import { writesOffline } from "@/lib/protocol/deciders";
import { listOf } from "@/lib/protocol/format";
import { type HandStep, isOperatorVerb, pendingIn } from "@/lib/protocol/lab/hand-step";
import { roomSideNames, roomSideSchema } from "@/lib/protocol/lab/room";
import type { LabSnapshot, Outage, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { ProjectedBoard } from "./act-board";
import { OutageStrip } from "./outage";
import { ActFooter, Headline, ProjectorFrame } from "./projector-frame";
import { RejoinCode } from "./rejoin";

type Props = {
  readonly lab: LabSnapshot;
  readonly step: HandStep;
  readonly pod: PodSnapshot;
  readonly outage: Outage | undefined;
};

const maxNamed = 3;

/** A request to many students is shown on the board, which has every site. */
export function isRoomRequest(step: HandStep, { lesson }: LabSnapshot): boolean {
  return (
    lesson === null || (lesson.act?.view === "board" && step.sites.length > 1 && !isOperatorVerb(step.do))
  );
}

/** Names a side of the room only if all of its students who could be asked have been. */
function addresseeOf({ sites: asked }: HandStep, lab: LabSnapshot, pod: PodSnapshot): string {
  const isBot = (id: string) => lab.cities.some((city) => city.site === id && city.isBot);
  const students = pod.sites.filter(
    ({ id, presence }) => asked.includes(id) || (presence === "running" && !isBot(id)),
  );
  if (asked.length === 1) return asked.map(namesOfClass(lab)).join();
  if (students.length === asked.length) return "Everybody";
  const side = roomSideSchema.options.find((each) =>
    students.every((site) => asked.includes(site.id) === (site.side === each)),
  );
  if (side) return `${roomSideNames[side]} side`;
  const names = asked.map(namesOfClass(lab)).sort();
  return listOf(names.length > maxNamed ? [...names.slice(0, 2), `${names.length - 2} more`] : names);
}

export function describeRoomRequest(step: HandStep, lab: LabSnapshot, pod: PodSnapshot): string {
  const who = addresseeOf(step, lab, pod);
  const { length } = step.sites;
  if (pendingIn(step).length === 0) {
    if (step.do !== "crash" && step.do !== "isolate") return "Everybody is back.";
    const subject = length === 1 ? `${who} is` : `${spellCount(length)} sites are`;
    return `${subject} ${step.do === "crash" ? "down" : "offline"}.`;
  }
  if (step.do === "crash") return `${who}: close your ${length === 1 ? "tab" : "tabs"}.`;
  if (step.do === "isolate") return `${who}: go offline.`;
  return `${who}: ${step.do === "heal" ? "reconnect" : "come back"} now.`;
}

/** What the cluster does meanwhile. It counts no absent sites, because the board counts those that were asked. */
function describeCluster(pod: PodSnapshot, lab: LabSnapshot): string | null {
  const { situation, sides, view } = pod;
  if (situation.is === "outage") return connectedHeadline(pod);
  if (sides.length > 0) return partitionHeadline(sides, view.cluster.mode);
  if (situation.reason?.kind !== "absent" || situation.primary !== null)
    return connectedHeadline(pod, lab.cities);
  return writesOffline(view.cluster) ? "Every running site takes writes." : null;
}

/** Asks part of the room to fail or to return, and shows who has, and what the cluster does meanwhile. */
export function RoomRequest({ lab, step, pod, outage }: Props) {
  const waiting = pendingIn(step);
  const isRepair = step.do === "restart" || step.do === "heal";
  const hasClients = lab.cities.some(({ part, clients }) => part === "customer" || clients);
  const advice = {
    crash: hasClients && "Only if your phone asks you to.",
    isolate: hasClients && "Only if your phone asks you to.",
    restart: "Scan the code in the same browser. Your site still has its data.",
    heal: "Turn your network on again, and keep your page open.",
  }[step.do as string];
  return (
    <ProjectorFrame isLong>
      <main className="flex min-h-0 flex-1 flex-col">
        <Headline largest={6.5}>{describeRoomRequest(step, lab, pod)}</Headline>
        {outage?.firstOkMs === null ? (
          <OutageStrip lab={lab} pod={pod} outage={outage} reason={describeOutageReason(pod)} />
        ) : (
          <p className="box-content min-h-lh px-24 pt-4 text-[2.5rem] leading-tight portrait:px-10">
            {(waiting.length > 0 && advice) || describeCluster(pod, lab)}
          </p>
        )}
        <div className="flex min-h-0 flex-1 gap-12 px-24 pt-4 pb-8 portrait:flex-col portrait:px-10">
          <ProjectedBoard lab={lab} pod={pod} asked={{ do: step.do, sites: step.sites, waiting }} />
          {step.do === "restart" && <RejoinCode className="self-center landscape:w-96" />}
        </div>
      </main>
      <ActFooter lab={lab} right={<Waiting lab={lab} pod={pod} step={step} isRepair={isRepair} />} />
    </ProjectorFrame>
  );
}

function Waiting({ lab, pod, step, isRepair }: Omit<Props, "outage"> & { readonly isRepair: boolean }) {
  const goesOnMs = lab.lesson?.act?.goesOnMs ?? null;
  const nowMs = useTicking(pod.nowMs, goesOnMs !== null);
  const names = pendingIn(step).map(namesOfClass(lab)).sort();
  if (names.length === 0) return null;
  const who = names.length > maxNamed ? `${names.length} of ${step.sites.length}` : listOf(names);
  if (goesOnMs === null) return `Waiting for ${who}`;
  const seconds = Math.max(0, Math.ceil((goesOnMs - nowMs) / 1000));
  return `Waiting for ${who}. ${isRepair ? "The lesson continues" : "The lab does it"} in ${seconds} s`;
}
