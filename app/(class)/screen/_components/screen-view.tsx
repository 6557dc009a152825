"use client";
import { tunnelDownText } from "@/app/_shared/join/join-origins";
import { shownPods } from "@/app/_shared/lab/shown-pods";
import { blockerTexts } from "@/app/_shared/results/disruption-text";
import { partitionHeadline } from "@/app/_shared/results/result-text";
import { isPlayed } from "@/app/_shared/results/wording";
import { commentaryOf, connectedHeadline } from "@/app/_shared/site/commentary";
import { disagreementOf } from "@/app/_shared/site/comparison-text";
import { namesOfClass } from "@/app/_shared/site/names";
import { blackoutText } from "@/app/_shared/site/outage-reason";
import { lazyComponent } from "@/app/_shared/ui/lazy-component";
import { Narrator } from "@/app/_shared/ui/narrator";
import { unreachable } from "@/lib/kernel/assert";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import { citedActsOf } from "@/lib/protocol/lab/summary";
import { ActBoardScreen } from "./act-board";
import { ChoiceResult, OpenChoice } from "./choice";
import { NoResult } from "./disruptions";
import { ExperimentQuestion } from "./experiment-question";
import { ExperimentResult } from "./experiment-result";
import { FailoverResult } from "./failover-result";
import { JoinContext } from "./joining";
import { LiveBoard } from "./live-board";
import { describeVoting, LiveMap } from "./live-map";
import { LiveRouting, liveRoutingOf } from "./live-routing";
import { LiveLoad, LoadResult } from "./load";
import { Lobby } from "./lobby";
import { ManualStep, requestLines } from "./manual-step";
import { CustomMergeResult, MergeResult, ValueResult } from "./merge-result";
import { Conclusion, Opening, StopForSlides, Terms } from "./opening";
import { Outage, outageTitleOf, SingleServerOutage } from "./outage";
import { Pods } from "./pods";
import { Question, StopQuestion } from "./question";
import { Recap } from "./recap";
import { describeAbsences, RejoinBar, RejoinPanel, rejoinRequestOf } from "./rejoin";
import { describeRoomRequest, isRoomRequest, RoomRequest } from "./room-request";
import { type Scene, sceneOf } from "./scene";
import { Editing, editingHeadline, SentenceResult } from "./sentence";
import { SharedPageScreen } from "./shared-page";
import { closingHeadline, Systems } from "./systems";
import { TakeawayScreen } from "./takeaway";

/** Loaded lazily, because only merge lessons need the exercises. */
const Merging = lazyComponent(async () => (await import("./merging")).MergeExerciseScreen);

type ScreenProps = {
  readonly lab: LabSnapshot;
  readonly server: "connected" | "away";
  /** The origin at which phones reach this server; null while its tunnel is down. */
  readonly origin: string | null;
};

/** The read-only projector view: the current scene, connection notices and screen-reader announcements. */
export function ScreenView({ lab: snapshot, server, origin }: ScreenProps) {
  const lab = { ...snapshot, pods: shownPods(snapshot) };
  const banner = bannerOf({ lab, server, origin });
  const scene = sceneOf(lab);
  const request = rejoinRequestOf(lab, scene, missingFrom(scene).map(namesOfClass(lab)), origin);
  const absences = request === null ? describeAbsences(lab, scene) : null;
  return (
    <JoinContext.Provider
      value={{ origin, code: lab.code, hasRejoinNotice: absences !== null || request !== null }}
    >
      {absences !== null && <RejoinBar lab={lab} scene={scene} text={absences} />}
      <RejoinPanel request={request}>
        <SceneView scene={scene} lab={lab} />
      </RejoinPanel>
      {banner !== null && (
        <p
          role="status"
          className="fixed inset-x-0 bottom-0 bg-text py-5 text-center font-strong text-wall-says text-canvas"
        >
          {banner}
        </p>
      )}
      <Narrator sentences={[announcementOf(scene, lab)]} />
    </JoinContext.Provider>
  );
}

function bannerOf({ lab: { frozen, lesson, pods }, server, origin }: ScreenProps): string | null {
  if (server === "away") return "Cannot reach the lab server. Direct links between sites do not need it.";
  if (origin === null) return tunnelDownText;
  if (pods.some(({ situation }) => situation.reason?.kind === "blackout"))
    return `${blackoutText} Keep your page open.`;
  if (frozen) return "Paused by the teacher";
  const blocker = lesson?.act?.blockedBy;
  return blocker === undefined ? null : blockerTexts[blocker].request;
}

/** Sites whose traces are still missing from the displayed results. */
function missingFrom(scene: Scene): readonly string[] {
  if (scene.show === "systems")
    return [...new Set(scene.acts.flatMap(({ result }) => result?.missing ?? []))];
  if (scene.show === "conclusion") {
    const { tables = [], acts } = scene.lesson;
    const cited = acts.filter(({ id }) => tables.flatMap(citedActsOf).includes(id));
    return missingFrom({ show: "systems", acts: cited.filter(isPlayed) });
  }
  if (scene.show === "choice") return [];
  return "act" in scene && "result" in scene.act ? (scene.act.result?.missing ?? []) : [];
}

function SceneView({ scene, lab }: { readonly scene: Scene; readonly lab: LabSnapshot }) {
  if (scene.show === "outage" || scene.show === "connected") {
    const routing = liveRoutingOf(lab, scene.pod);
    const outage = scene.show === "outage" ? scene.outage : null;
    if (routing !== null) return <LiveRouting lab={lab} pod={scene.pod} routing={routing} outage={outage} />;
  }
  switch (scene.show) {
    case "lobby":
      return <Lobby lab={lab} />;
    case "opening":
      return <Opening lab={lab} question={scene.question} />;
    case "stop":
      return scene.stop.question ? (
        <StopQuestion lab={lab} stop={scene.stop} />
      ) : (
        <StopForSlides lab={lab} title={scene.stop.title} />
      );
    case "conclusion":
      return <Conclusion lab={lab} lesson={scene.lesson} />;
    case "terms":
      return <Terms lab={lab} terms={scene.terms} />;
    case "recap":
      return <Recap lab={lab} />;
    case "choice":
      return <OpenChoice lab={lab} act={scene.act} choice={scene.choice} />;
    case "attempts":
      return <ChoiceResult lab={lab} act={scene.act} choice={scene.choice} />;
    case "question":
    case "check":
    case "answer":
      return <Question lab={lab} act={scene.act} pod={scene.pod} />;
    case "by-hand": {
      const Request = isRoomRequest(scene.step, lab) ? RoomRequest : ManualStep;
      return <Request lab={lab} step={scene.step} outage={scene.outage} pod={scene.pod} />;
    }
    case "merging":
      return <Merging lab={lab} act={scene.act} />;
    case "editing":
      return <Editing lab={lab} pod={scene.pod} />;
    case "sentence":
      return <SentenceResult lab={lab} act={scene.act} sentence={scene.sentence} />;
    case "values":
      return <ValueResult lab={lab} act={scene.act} values={scene.values} />;
    case "own-merge":
      return <CustomMergeResult lab={lab} act={scene.act} merged={scene.merged} />;
    case "outage":
      if (lab.lesson?.act?.view === "board")
        return <ActBoardScreen lab={lab} pod={scene.pod} outage={scene.outage} />;
      return <Outage lab={lab} pod={scene.pod} outage={scene.outage} />;
    case "single-server-outage":
      return <SingleServerOutage lab={lab} pod={scene.pod} outage={scene.outage} />;
    case "partition":
    case "connected":
      if (lab.lesson?.act?.view === "board") return <ActBoardScreen lab={lab} pod={scene.pod} />;
      if (lab.lesson === null && lab.projector?.view !== "map")
        return <LiveBoard lab={lab} pod={scene.pod} />;
      return <LiveMap lab={lab} pod={scene.pod} />;
    case "experiment":
      return <ExperimentResult lab={lab} experiment={scene.experiment} result={scene.result} />;
    case "prediction":
      return <ExperimentQuestion lab={lab} question={scene.question} />;
    case "no-result":
      return <NoResult lab={lab} act={scene.act} />;
    case "failover":
      return <FailoverResult lab={lab} act={scene.act} pod={scene.pod} />;
    case "live-load":
      return <LiveLoad lab={lab} pod={scene.pod} />;
    case "load":
      return <LoadResult lab={lab} act={scene.act} load={scene.load} />;
    case "merge":
      return <MergeResult lab={lab} act={scene.act} />;
    case "systems":
      return <Systems lab={lab} acts={scene.acts} />;
    case "takeaway":
      return <TakeawayScreen lab={lab} act={scene.act} takeaway={scene.takeaway} />;
    case "shared-page":
      return <SharedPageScreen lab={lab} merge={scene.merge} />;
    case "pods":
      return <Pods lab={lab} pods={scene.pods} />;
    default:
      return unreachable(scene);
  }
}

/** The screen-reader announcement for a scene. Act results have none, because they are ordinary text on the page. */
export function announcementOf(scene: Scene, lab: LabSnapshot): string {
  switch (scene.show) {
    case "by-hand":
      if (isRoomRequest(scene.step, lab)) return describeRoomRequest(scene.step, lab, scene.pod);
      return requestLines(scene.step, lab).join(" ");
    case "outage":
    case "single-server-outage":
      return scene.outage.firstOkMs === null ? `${outageTitleOf(scene).join(" ")}.` : "The outage is over.";
    case "partition":
      return partitionHeadline(scene.pod.sides, scene.pod.view.cluster.mode);
    case "experiment":
      return scene.result.headline.join(" ");
    case "editing":
      return editingHeadline(lab);
    case "connected": {
      if (lab.lesson === null || disagreementOf(scene.pod))
        return commentaryOf(scene.pod, lab.cities).headline;
      return describeVoting(lab) ?? connectedHeadline(scene.pod, lab.cities);
    }
    case "live-load":
      // The figures change too often to read out.
      return scene.pod.sites.some(({ load }) => (load?.rejected ?? 0) > 0)
        ? "An overloaded site is rejecting requests."
        : "No request is being rejected.";
    case "systems":
      return closingHeadline(scene.acts);
    case "takeaway":
      return `${scene.takeaway.term}: ${scene.takeaway.text}`;
    default:
      // Clears the previous announcement, which is out of date.
      return "";
  }
}
