import { type ComponentProps, type ReactNode, useState } from "react";
import type { RunCommands } from "@/app/_shared/fault-controls/commands";
import { FaultMap } from "@/app/_shared/fault-controls/fault-map";
import {
  AlternativeButton,
  AutoAdvanceCountdown,
  ignoreRepeatedClick,
  NextButton,
} from "@/app/_shared/lesson-controls/next";
import { TextPreview } from "@/app/_shared/lesson-controls/text-preview";
import type { useLessonSteps } from "@/app/_shared/lesson-controls/use-lesson-steps";
import { mapModelOf } from "@/app/_shared/map/map-model";
import { ScreenReaderCities } from "@/app/_shared/map/marks";
import { namesOfClass } from "@/app/_shared/site/names";
import { Button } from "@/app/_shared/ui/button";
import { cx } from "@/app/_shared/ui/cx";
import { useWide } from "@/app/_shared/ui/use-size";
import { hasSharedCities } from "@/app/(class)/_shared/lab/attendance";
import type { LessonSnapshot } from "@/lib/protocol/lab/lesson";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import { tabMemory } from "@/lib/tab/disk/tab-memory";
import { type JoinAddress, JoinCard } from "./join-panel";
import { ActControls, LessonPlan } from "./lesson-plan";
import { ProjectorPreview } from "./projector-preview";
import { TakeHomeButton } from "./take-home-button";
import { PreviousReportLink, TeachAgain } from "./teach-again";
import { Brand, LobbyToolbar, Toolbar, toolbarButtonClass } from "./toolbar";

type Props = {
  readonly lab: LabSnapshot;
  readonly lesson: LessonSnapshot;
  readonly labKey: string;
  readonly steps: ReturnType<typeof useLessonSteps>;
  readonly address: JoinAddress;
  readonly map: ComponentProps<typeof FaultMap>;
  readonly toolbar: ComponentProps<typeof Toolbar>;
  readonly status: ReactNode;
  readonly footer: ReactNode;
  readonly run: RunCommands;
  readonly isMapShown: boolean;
  readonly onToggleMap: () => void;
  readonly onCode: () => void;
};

const botsAtOnce = 10;

export const isInLobby = ({ lesson }: LabSnapshot) => lesson?.act === null && !lesson.isOver && !lesson.stop;

/** The console of a lesson: its plan, beside what the room sees or the map. */
export function LessonConsole(props: Props) {
  const { lab, lesson, labKey, steps, address, map, toolbar, status, footer, run, onCode } = props;
  const { code, teacher } = lab;
  const { next, back, alternative, runLessonCommand, warning } = steps;
  const isLobby = isInLobby(lab);
  const [hasProjector, onProjectorOpened] = useProjectorOpened(code);
  const typedWords = teacher?.preview && (
    <section aria-label="Preview" className="mt-4 text-base">
      <TextPreview merge={teacher.preview.merge} lab={lab} run={run} />
    </section>
  );
  // Next approves these words, so they must not be scrolled out of the sidebar.
  const areWordsInPanel = useWide() && (teacher?.preview?.unapproved.length ?? 0) > 0;
  const showsMap = props.isMapShown && !isLobby;
  return (
    <main className="board fitted min-h-dvh bg-canvas max-lg:pb-26 lg:grid lg:h-dvh lg:grid-cols-[22rem_minmax(0,1fr)]">
      <aside
        aria-label="Lesson plan"
        onClickCapture={ignoreRepeatedClick}
        className="flex min-h-0 flex-col border-line bg-surface px-6 py-4.5 max-lg:border-b lg:border-r"
      >
        <Brand code={code} onCode={onCode} />
        <LessonPlan
          preview={!areWordsInPanel && typedWords}
          nameOf={namesOfClass(lab)}
          lesson={lesson}
          teacher={teacher}
          here={lab.cities.filter(({ isHere }) => isHere).length}
          code={code}
          expiresAt={lab.expiresAt}
          run={run}
          runLessonCommand={runLessonCommand}
          back={back}
        >
          {isLobby && <PreviousReportLink code={code} />}
          {lesson.isOver && <TakeHomeButton lab={lab} labKey={labKey} />}
          {lesson.isOver && <TeachAgain lab={lab} labKey={labKey} />}
        </LessonPlan>
        <ActControls
          act={lesson.act}
          teacher={teacher}
          runLessonCommand={runLessonCommand}
          back={back}
          className="border-t border-line max-lg:hidden"
        />
        {/* On a phone, the page scrolls behind the fixed buttons. */}
        <div className="fixed inset-x-0 bottom-0 z-10 h-26 bg-canvas lg:hidden" />
        <AlternativeButton step={alternative} className="mt-1" />
        <NextButton
          step={next}
          isQuiet={isLobby && !hasProjector}
          className={cx(
            "max-lg:fixed max-lg:right-4 max-lg:bottom-4 max-lg:z-20 lg:mt-2",
            isLobby ? "max-lg:left-4" : "max-lg:left-32",
          )}
        >
          <AutoAdvanceCountdown lab={lab} />
        </NextButton>
        {warning}
      </aside>
      <div className="flex min-h-0 min-w-0 flex-col gap-3 px-5 py-4.5 lg:overflow-y-auto lg:pl-6">
        {isLobby && !lab.frozen ? (
          <LobbyToolbar {...toolbar} labKey={labKey} isNext={!hasProjector} onOpen={onProjectorOpened} />
        ) : (
          <Toolbar {...toolbar}>
            {teacher?.offersWhatIf && (
              <button
                type="button"
                title="Break this system yourself, then come back to this screen"
                className={toolbarButtonClass}
                onClickCapture={ignoreRepeatedClick}
                onClick={() => void run("", { do: "whatIf", position: teacher.position })}
              >
                What if?
              </button>
            )}
            <button type="button" className={`${toolbarButtonClass} lg:ml-auto`} onClick={props.onToggleMap}>
              {showsMap ? "Hide the map" : "Show the map"}
            </button>
          </Toolbar>
        )}
        <div className="lg:min-h-15 lg:shrink-0">{status}</div>
        <div className="relative flex flex-1 gap-5 max-lg:flex-col lg:min-h-48">
          {isLobby && (
            <JoinCard
              code={code}
              address={address}
              className="shrink-0 lg:max-h-full lg:w-88 lg:overflow-y-auto"
            >
              {!hasSharedCities(lab) && (
                <Button
                  onClick={() => void run(`${botsAtOnce} bots added`, { do: "addBots", count: botsAtOnce })}
                >
                  Add {botsAtOnce} bots
                </Button>
              )}
            </JoinCard>
          )}
          {showsMap ? (
            <div className="relative overflow-hidden rounded-2xl border border-line max-lg:h-80 lg:flex-1">
              <FaultMap {...map} />
            </div>
          ) : (
            <ProjectorPreview url={toolbar.screenUrl} />
          )}
          {areWordsInPanel && (
            <div className="absolute inset-0 z-10 overflow-y-auto rounded-2xl border border-line bg-surface px-5 pb-5 [&_blockquote]:text-lg [&_blockquote]:leading-loose">
              {typedWords}
            </div>
          )}
        </div>
        <div className="max-lg:order-4">{footer}</div>
      </div>
      <ScreenReaderCities cities={mapModelOf(lab.cities, map.pod).cities} />
    </main>
  );
}

/** Whether this tab has opened the lab's projector, also before a reload. */
function useProjectorOpened(code: string) {
  const name = `projector:${code}`;
  const [isOpened, setOpened] = useState(() => tabMemory.find(name) !== null);
  function onOpened(): void {
    tabMemory.save(name, "opened");
    setOpened(true);
  }
  return [isOpened, onOpened] as const;
}
