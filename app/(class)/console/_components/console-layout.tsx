"use client";
import { useCallback, useEffect, useMemo, useState } from "react";
import { type RunCommands, useCommands } from "@/app/_shared/fault-controls/commands";
import type { MapSelection } from "@/app/_shared/fault-controls/fault-map";
import { shownPods } from "@/app/_shared/lab/shown-pods";
import { usePresenterKeys } from "@/app/_shared/lesson-controls/next";
import { useLessonSteps } from "@/app/_shared/lesson-controls/use-lesson-steps";
import type { CutLine } from "@/app/_shared/map/cut-line";
import { namesOf } from "@/app/_shared/site/names";
import { Narrator } from "@/app/_shared/ui/narrator";
import { announcementOf } from "@/app/(class)/_shared/timeline/feed";
import type { SiteId } from "@/lib/protocol/ids";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import type { TraceEvent } from "@/lib/protocol/trace";
import type { LabClient } from "@/lib/tab/view-model";
import { ConsoleFooter } from "./console-footer";
import { ConsoleStatus, useCurrentAction } from "./console-status";
import { DataDecisions } from "./data-decisions";
import { Details, type Section } from "./details/details";
import { FindStudent } from "./find-student";
import { StudentTabLink, useJoinAddress } from "./join-panel";
import { LabFullNotice } from "./lab-full-notice";
import { isInLobby, LessonConsole } from "./lesson-console";
import { OpenLabConsole } from "./open-lab-console";
import { SeatRequests } from "./seat-requests";
import { SlowPhoneNotice } from "./slow-phone-notice";
import { StudentTextButton } from "./student-text";
import { TunnelNotice } from "./tunnel-notice";

const mapMargins = { top: 2, right: 1.5, bottom: 1.5, left: 1.5 };

type ConsoleLayoutProps = {
  readonly client: LabClient;
  readonly lab: LabSnapshot;
  readonly labKey: string;
  readonly isKeyKept: boolean;
  readonly server: "connected" | "away";
  readonly timeline: Readonly<Record<string, readonly TraceEvent[]>>;
};

/** The teacher's console: what its layouts with and without a lesson share, and Details. */
export function ConsoleLayout({ client, lab, labKey, isKeyKept, server, timeline }: ConsoleLayoutProps) {
  const [podId, setPodId] = useState<string | null>(null);
  const [details, setDetails] = useState<Section | null>(null);
  const [chosen, setChosen] = useState<MapSelection | null>(null);
  const [line, setLine] = useState<CutLine | null>(null);
  const pods = shownPods(lab);
  const pod = pods.find(({ id }) => id === podId) ?? pods[0] ?? null;
  const cities = [...(pod?.sites ?? []), ...lab.cities].map(({ city }) => city).join();
  // biome-ignore lint/correctness/useExhaustiveDependencies: names depend on the cities, not on each snapshot.
  const nameOf = useMemo(() => namesOf(pod), [cities]);
  const { run, actions } = useCommands(client, nameOf);
  const latest = useCurrentAction(lab, pod, actions[0]);
  // Commands from the map apply only to the pod that it shows.
  const runHere: RunCommands = (text, ...commands) =>
    run(text, ...commands.map((command) => (pod === null ? command : { ...command, pod: pod.id })));
  const [reachesAll, setReachesAll] = useState(true);
  const targets = reachesAll ? pods : pods.filter((each) => each === pod);
  const address = useJoinAddress(lab.code);
  const screenUrl = `/screen/${lab.code}${address.isAutomatic ? "" : `?at=${encodeURIComponent(address.origin)}`}`;
  // Kept here, so that Details returns to the map from which it was opened.
  const [isMapShown, setMapShown] = useState(false);
  const close = useCallback(() => setDetails(null), []);

  // biome-ignore lint/correctness/useExhaustiveDependencies: a line divides the sites of one pod.
  useEffect(() => setLine(null), [pod?.id]);

  const steps = useLessonSteps(lab, run);
  const { next, back, alternative } = steps;
  const isLobby = isInLobby(lab);
  usePresenterKeys(
    details === null ? next : null,
    details === null ? back : null,
    details === null ? alternative : undefined,
  );

  const events = pod === null ? [] : (timeline[pod.id] ?? []);
  const statusLine = (
    <>
      <ConsoleStatus pod={pod} lab={lab} server={server} latest={latest} />
      {server === "connected" && <DataDecisions lab={lab} run={run} />}
    </>
  );
  if (details !== null) {
    const props = {
      lab,
      labKey,
      pod,
      events,
      address,
      nameOf,
      run,
      runHere,
      targets,
      chosen: chosen?.[0] ?? null,
    };
    return (
      <Details
        {...props}
        section={details}
        onSection={setDetails}
        onClose={close}
        statusLine={actions.length > 0 && statusLine}
      />
    );
  }
  /** Only a city's own Details button leads to that city's controls. */
  function openDetails(section: Section): void {
    setChosen(null);
    setDetails(section);
  }
  const map = {
    lab,
    pod,
    run: runHere,
    margins: mapMargins,
    chosen,
    onChoose: setChosen,
    renderNote: (site: SiteId) => <FindStudent key={site} site={site} group={pod?.id} />,
    cut: line,
    onCut: setLine,
    onDetails: () => setDetails(chosen?.length === 2 ? "network" : "cities"),
  };
  const status = (
    <>
      {statusLine}
      <TunnelNotice address={address} isPlaying={!lab.frozen && !isLobby} />
      <LabFullNotice lab={lab} />
      <SlowPhoneNotice lab={lab} />
      <SeatRequests lab={lab} run={run} />
      {!isKeyKept && (
        <p className="mt-1.5 text-note text-muted">
          This browser cannot store the lab’s key. To open the console again later, press the lab’s code, then
          Copy console link, and save the link.
        </p>
      )}
      <Narrator
        sentences={[announcementOf(events, nameOf, pod?.view.cluster.mode), pod?.conflicts[0]?.text ?? null]}
      />
    </>
  );
  function onHeal(): void {
    setLine(null);
    void run("Everything is healed", { do: "repair" });
  }
  const toolbar = { lab, screenUrl, run, onHeal };
  const footer = (
    <ConsoleFooter lab={lab} pod={pod} run={run} onDetails={() => openDetails("system")}>
      {lab.lesson === null && lab.cities.length > 0 && (
        <StudentTabLink code={lab.code} address={address} className="content-center font-city" />
      )}
      {!isLobby && (
        <StudentTextButton
          code={lab.code}
          labKey={labKey}
          removedIds={lab.removedText ?? []}
          command={client.command}
        />
      )}
    </ConsoleFooter>
  );
  const shared = { lab, address, map, status, toolbar, footer, run };
  if (lab.lesson !== null)
    return (
      <LessonConsole
        {...shared}
        lesson={lab.lesson}
        labKey={labKey}
        steps={steps}
        isMapShown={isMapShown}
        onToggleMap={() => setMapShown(!isMapShown)}
        onCode={() => openDetails("lab")}
      />
    );
  return (
    pod && (
      <OpenLabConsole
        {...shared}
        pod={pod}
        targets={targets}
        onReachAll={setReachesAll}
        onPod={setPodId}
        onDetails={openDetails}
      />
    )
  );
}
