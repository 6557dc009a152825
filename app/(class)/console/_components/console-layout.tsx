"use client";
import { useCallback, useEffect, useMemo, useState } from "react";
import { type RunCommands, useCommands } from "@/app/_shared/fault-controls/commands";
import type { MapSelection } from "@/app/_shared/fault-controls/fault-map";
import { tunnelDownText } from "@/app/_shared/join/join-origins";
import { shownPods } from "@/app/_shared/lab/shown-pods";
import {
  AlternativeButton,
  AutoAdvanceCountdown,
  ignoreRepeatedClick,
  NextButton,
  usePresenterKeys,
} from "@/app/_shared/lesson-controls/next";
import { TextPreview } from "@/app/_shared/lesson-controls/text-preview";
import { useLessonSteps } from "@/app/_shared/lesson-controls/use-lesson-steps";
import type { CutLine } from "@/app/_shared/map/cut-line";
import { mapModelOf } from "@/app/_shared/map/map-model";
import { ScreenReaderCities } from "@/app/_shared/map/marks";
import { namesOf, namesOfClass } from "@/app/_shared/site/names";
import { Button } from "@/app/_shared/ui/button";
import { Narrator } from "@/app/_shared/ui/narrator";
import { useWide } from "@/app/_shared/ui/use-size";
import { hasSharedCities } from "@/app/(class)/_shared/lab/attendance";
import { announcementOf } from "@/app/(class)/_shared/timeline/feed";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import type { TraceEvent } from "@/lib/protocol/trace";
import type { LabClient } from "@/lib/tab/view-model";
import { ConsoleFooter } from "./console-footer";
import { ConsoleStatus, useCurrentAction } from "./console-status";
import { Details, type Section } from "./details/details";
import { JoinPanel, StudentTabLink, useJoinAddress } from "./join-panel";
import { LabFullNotice } from "./lab-full-notice";
import { ActControls, LessonPlan } from "./lesson-plan";
import { MapArea } from "./map-area";
import { OpenLabConsole } from "./open-lab-console";
import { SeatRequests } from "./seat-requests";
import { SlowPhoneNotice } from "./slow-phone-notice";
import { StudentTextButton } from "./student-text";
import { PreviousReportLink, TeachAgain } from "./teach-again";
import { Brand, Toolbar } from "./toolbar";

const botsAtOnce = 10;

type ConsoleLayoutProps = {
  readonly client: LabClient;
  readonly lab: LabSnapshot;
  readonly labKey: string;
  readonly isKeyKept: boolean;
  readonly server: "connected" | "away";
  readonly timeline: Readonly<Record<string, readonly TraceEvent[]>>;
};

/** The teacher's console: the lesson plan beside the projector’s preview and the map or, without a lesson, the board. */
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
  const isWide = useWide();
  const close = useCallback(() => setDetails(null), []);

  // biome-ignore lint/correctness/useExhaustiveDependencies: a line divides the sites of one pod.
  useEffect(() => setLine(null), [pod?.id]);

  const { lesson, teacher } = lab;
  const { next, back, alternative, runLessonCommand, warning } = useLessonSteps(lab, run);
  usePresenterKeys(
    details === null ? next : null,
    details === null ? back : null,
    details === null ? alternative : undefined,
  );

  const events = pod === null ? [] : (timeline[pod.id] ?? []);
  const statusLine = <ConsoleStatus pod={pod} lab={lab} server={server} latest={latest} />;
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
    chosen,
    onChoose: setChosen,
    cut: line,
    onCut: setLine,
    onDetails: () => setDetails(chosen?.length === 2 ? "network" : "cities"),
  };
  const status = (
    <>
      {statusLine}
      {address.isTunnelDown && (
        <p role="alert" className="mt-1 w-fit rounded-lg bg-sand px-2 py-1 text-note">
          <b className="font-strong">{tunnelDownText}</b> {!lab.frozen && "Pause the class. "}The terminal
          says what to do.
        </p>
      )}
      <LabFullNotice lab={lab} />
      <SlowPhoneNotice lab={lab} />
      <SeatRequests lab={lab} run={run} />
      {!isKeyKept && (
        <p className="mt-1.5 text-note text-muted">
          This browser blocks site data. Save this page's full link to open the console again.
        </p>
      )}
      <Narrator
        sentences={[announcementOf(events, nameOf, pod?.view.cluster.mode), pod?.conflicts[0]?.text ?? null]}
      />
    </>
  );
  const toolbar = (
    <Toolbar
      lab={lab}
      screenUrl={screenUrl}
      run={run}
      onHeal={() => {
        setLine(null);
        void run("Everything is healed", { do: "repair" });
      }}
    />
  );
  const footer = (
    <ConsoleFooter lab={lab} pod={pod} run={run} onDetails={() => openDetails("system")}>
      {lesson === null && lab.cities.length > 0 && (
        <StudentTabLink code={lab.code} address={address} className="content-center font-city" />
      )}
      <StudentTextButton
        code={lab.code}
        labKey={labKey}
        removedIds={lab.removedText ?? []}
        command={client.command}
      />
    </ConsoleFooter>
  );
  if (lesson === null)
    return (
      pod && (
        <OpenLabConsole
          lab={lab}
          pod={pod}
          address={address}
          map={map}
          status={status}
          toolbar={toolbar}
          footer={footer}
          run={run}
          targets={targets}
          onReachAll={setReachesAll}
          onPod={setPodId}
          onDetails={openDetails}
        />
      )
    );

  const isLobby = lesson.act === null && !lesson.isOver;
  const typedWords = teacher?.preview && (
    <section aria-label="Preview" className="mt-4 text-base">
      <TextPreview merge={teacher.preview.merge} lab={lab} run={run} />
    </section>
  );
  // Next approves these words, so they must not be scrolled out of the sidebar.
  const areWordsOverMap = isWide && (teacher?.preview?.unapproved.length ?? 0) > 0;
  return (
    <main className="board fitted min-h-dvh bg-canvas max-lg:pb-26 lg:grid lg:h-dvh lg:grid-cols-[22rem_minmax(0,1fr)]">
      <aside
        aria-label="Lesson plan"
        onClickCapture={ignoreRepeatedClick}
        className="flex min-h-0 flex-col border-line bg-surface px-6 py-4.5 max-lg:border-b lg:border-r"
      >
        <Brand code={lab.code} onCode={() => openDetails("lab")} />
        <LessonPlan
          preview={!areWordsOverMap && typedWords}
          nameOf={namesOfClass(lab)}
          lesson={lesson}
          teacher={teacher}
          here={lab.cities.filter(({ isHere }) => isHere).length}
          code={lab.code}
          expiresAt={lab.expiresAt}
          run={run}
          runLessonCommand={runLessonCommand}
          back={back}
        >
          {lesson.act === null && !lesson.isOver && <PreviousReportLink code={lab.code} />}
          {lesson.isOver && <TeachAgain lab={lab} labKey={labKey} />}
        </LessonPlan>
        <ActControls
          act={lesson.act}
          teacher={teacher}
          runLessonCommand={runLessonCommand}
          back={back}
          className="border-t border-line max-lg:hidden"
        />
        <AlternativeButton step={alternative} className="mt-1" />
        <NextButton
          step={next}
          className="max-lg:fixed max-lg:right-4 max-lg:bottom-4 max-lg:left-32 max-lg:z-20 lg:mt-2"
        >
          <AutoAdvanceCountdown lab={lab} />
        </NextButton>
        {warning}
      </aside>
      <MapArea map={map} footer={footer} hasJoinPanel={isLobby}>
        <header className="pointer-events-none relative flex flex-col gap-3 px-5 py-4.5 max-lg:contents lg:mr-[min(24rem,40%)] lg:pl-6 max-lg:[&>*]:mx-5 lg:select-none [&_:is(a,button,label,input)]:pointer-events-auto">
          {toolbar}
          <div className="w-fit max-w-full bg-canvas max-lg:order-1 max-lg:mt-4">{status}</div>
        </header>
        {isWide && (
          // A framed projector has no key. It is scaled down because browsers enforce a minimum font size.
          <div
            inert
            className="absolute top-4.5 right-5 aspect-video w-[min(23rem,38%)] overflow-clip rounded-xl border-2 border-text"
          >
            <iframe
              src={screenUrl}
              title="Projector"
              className="absolute size-[300%] origin-top-left scale-[calc(1/3)]"
            />
          </div>
        )}
        {areWordsOverMap && (
          <div className="absolute inset-x-5 top-62 z-10 max-h-[calc(100%-20rem)] overflow-y-auto rounded-3xl border border-line bg-surface px-5 pb-5 [&_blockquote]:text-lg [&_blockquote]:leading-loose">
            {typedWords}
          </div>
        )}
        {isLobby && (
          <div className="relative mx-5 w-fit max-w-[22rem] rounded-3xl border border-line bg-surface p-5 shadow-[0_10px_30px_rgb(20_24_31/0.1)] max-lg:order-2 lg:ml-6 lg:max-h-[calc(100dvh-14rem)] lg:overflow-y-auto">
            <JoinPanel code={lab.code} address={address} />
            {!hasSharedCities(lab) && (
              <Button
                className="mt-4"
                onClick={() => void run(`${botsAtOnce} bots added`, { do: "addBots", count: botsAtOnce })}
              >
                Add {botsAtOnce} bots
              </Button>
            )}
          </div>
        )}
      </MapArea>
      <ScreenReaderCities cities={mapModelOf(lab.cities, pod).cities} />
    </main>
  );
}
