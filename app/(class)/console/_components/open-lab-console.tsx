import { type ComponentProps, type ReactNode, useState } from "react";
import { systemName } from "@/app/_shared/cluster-editor/systems";
import { ArchitectureChoice, switchCommand } from "@/app/_shared/fault-controls/architecture";
import type { RunCommands } from "@/app/_shared/fault-controls/commands";
import { FaultMap } from "@/app/_shared/fault-controls/fault-map";
import { BackToLesson } from "@/app/_shared/lesson-controls/back-to-lesson";
import { ignoreRepeatedClick } from "@/app/_shared/lesson-controls/next";
import { groupNameOf } from "@/app/_shared/site/names";
import { Button } from "@/app/_shared/ui/button";
import { Choice } from "@/app/_shared/ui/choice";
import { cx } from "@/app/_shared/ui/cx";
import { SelectField } from "@/app/_shared/ui/field";
import type { Command } from "@/lib/protocol/lab/command";
import type { Projector } from "@/lib/protocol/lab/projector";
import type { LabSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { ConsoleBoard } from "./console-board";
import type { Section } from "./details/details";
import { ExperimentList, ResultControls } from "./experiment-list";
import { FailTogether } from "./fail-together";
import { type JoinAddress, JoinCard } from "./join-panel";
import { PendingAnswers, QuestionButtons } from "./prediction-panel";
import { SharedPagePanel } from "./shared-page-panel";
import { Brand, Toolbar } from "./toolbar";
import { usualFaults } from "./usual-faults";

type Props = {
  readonly lab: LabSnapshot;
  readonly pod: PodSnapshot;
  /** The groups that a change of system or one of the usual faults applies to. */
  readonly targets: readonly PodSnapshot[];
  readonly address: JoinAddress;
  readonly map: ComponentProps<typeof FaultMap>;
  readonly status: ReactNode;
  readonly toolbar: ComponentProps<typeof Toolbar>;
  readonly footer: ReactNode;
  readonly run: RunCommands;
  readonly onPod: (id: string) => void;
  readonly onReachAll: (reachesAll: boolean) => void;
  readonly onDetails: (section: Section) => void;
};

const firstBots = 5;
/** With fewer, a partition leaves no side with a majority, or with a replica. */
const sitesForFaults = 3;

/** The console of a lab without a lesson: what each site holds, and how to break it. */
export function OpenLabConsole(props: Props) {
  const { lab, pod, targets, address, map, status, toolbar, footer, run, onDetails } = props;
  const [isMapLarge, setMapLarge] = useState(false);
  const preview = lab.pagePreviews?.find((each) => each.pod === pod.id);
  // Students whose tabs are closed still count, because closing a tab is one of the faults.
  const needsSites =
    lab.cities.length < sitesForFaults || pod.sites.some(({ presence }) => presence === "empty");
  // Without groups, a command names no pod: a switch that is still under way would replace it.
  const commandsOf = (commandFor: (pod: PodSnapshot) => Command | null) =>
    targets.flatMap((each) => {
      const command = commandFor(each);
      return command === null ? [] : { ...command, ...(!lab.oneCluster && { pod: each.id }) };
    });
  return (
    <main className="board fitted flex min-h-dvh flex-col gap-y-3 bg-canvas px-5 py-4 lg:h-dvh lg:px-10">
      <header className="flex flex-wrap items-center justify-between gap-x-5 gap-y-2">
        <div className="flex flex-wrap items-center gap-x-5 gap-y-2">
          <Brand code={lab.code} onCode={() => onDetails("lab")} />
          <ArchitectureChoice
            mode={pod.view.cluster.mode}
            onChoose={(mode) => run("", ...commandsOf(() => switchCommand(mode)))}
          />
        </div>
        <Toolbar {...toolbar}>{lab.whatIf && <BackToLesson run={run} />}</Toolbar>
      </header>
      <div className="flex min-h-18 items-start justify-between gap-x-6 max-lg:flex-col-reverse">
        <div className="min-w-0 lg:[&_p[role=status]]:text-[2.125rem]">{status}</div>
        <div className="flex shrink-0 items-baseline gap-x-3 text-base lg:w-93">
          <h1>{systemName(pod.view.cluster)}</h1>
          <button type="button" className="min-h-10 font-city underline" onClick={() => onDetails("system")}>
            Change
          </button>
        </div>
      </div>
      <div
        className={cx(
          "grid min-h-0 flex-1 grid-cols-1 gap-x-6 gap-y-3 lg:grid-cols-[minmax(0,1fr)_23.25rem]",
          isMapLarge ? "lg:grid-rows-[minmax(0,1fr)_10rem]" : "lg:grid-rows-[12rem_minmax(0,1fr)]",
        )}
      >
        <div className={cx("relative lg:overflow-y-auto", isMapLarge ? "lg:col-start-2" : "lg:row-span-2")}>
          <ResultControls lab={lab} pod={pod} run={run} />
          <PendingAnswers lab={lab} pod={pod} run={run} />
          <ConsoleBoard lab={lab} pod={pod} run={map.run} />
          {needsSites && (
            <JoinCard code={lab.code} address={address} className="mt-4 w-fit max-w-full">
              <Button
                onClickCapture={ignoreRepeatedClick}
                onClick={() =>
                  void run(`${firstBots} bots added`, { do: "addBots", count: firstBots, vote: true })
                }
              >
                Try it with {firstBots} bots that vote
              </Button>
            </JoinCard>
          )}
          <ExperimentList lab={lab} run={run} />
        </div>
        <div
          className={cx(
            "relative overflow-hidden rounded-2xl border border-line max-lg:order-last max-lg:h-80",
            isMapLarge ? "lg:col-start-1 lg:row-span-2 lg:row-start-1" : "lg:text-caption",
          )}
        >
          <FaultMap {...map} />
          <Button
            size="small"
            className="absolute top-2 right-2 max-lg:hidden"
            onClick={() => setMapLarge(!isMapLarge)}
          >
            {isMapLarge ? "Shrink" : "Enlarge"}
          </Button>
        </div>
        <div className="relative -m-1 grid content-start gap-3 p-1 max-lg:order-first lg:col-start-2 lg:overflow-y-auto">
          <section
            aria-label="Break it"
            onClickCapture={ignoreRepeatedClick}
            className="grid grid-cols-2 gap-2"
          >
            <h2 className="col-span-2 text-words font-strong">Break it</h2>
            {usualFaults(pod).map(({ label, done, commandFor }) => {
              const commands = commandsOf(commandFor);
              return (
                <button
                  key={label}
                  type="button"
                  disabled={commands.length === 0}
                  className={faultButtonClass}
                  onClick={() => void run(done, ...commands)}
                >
                  {label}
                </button>
              );
            })}
            <button type="button" className={faultButtonClass} onClick={() => onDetails("network")}>
              More faults…
            </button>
          </section>
          <FailTogether pod={pod} run={run} />
          <QuestionButtons run={run} />
          <ViewControls {...props} />
          {(preview ?? lab.projectedPage) && <SharedPagePanel lab={lab} preview={preview} run={run} />}
        </div>
      </div>
      {footer}
    </main>
  );
}

const faultButtonClass =
  "min-h-12 rounded-[0.875rem] border border-outline bg-surface px-1 text-base leading-tight font-city hover:bg-sunken disabled:opacity-50";

const projectorViews = [
  { value: "board", text: "Board" },
  { value: "map", text: "Map" },
] as const;

/** Which group the console shows and commands, and what the projector shows. */
function ViewControls({ lab, pod, targets, run, onPod, onReachAll }: Props) {
  const { view = "board", group } = lab.projector ?? {};
  const groups = lab.pods.map(({ id }) => ({ value: id, text: groupNameOf(id) }));
  const project = (change: Partial<Projector>) => void run("", { do: "project", view, group, ...change });
  return (
    <div className="flex flex-wrap items-end gap-3">
      {groups.length > 1 && (
        <>
          <label className="flex min-h-6 basis-full items-center gap-2 text-base">
            <input
              type="checkbox"
              className="size-4 accent-text"
              checked={targets.length > 1}
              onChange={({ target }) => onReachAll(target.checked)}
            />
            Break and change every cluster at once
          </label>
          <Choice label="Cluster" options={groups} value={pod.id} onChange={onPod} />
          <SelectField
            label="Cluster on the projector"
            options={[{ value: "", text: "All, side by side" }, ...groups]}
            value={group ?? ""}
            onChange={({ target }) =>
              project({ group: groups.find(({ value }) => value === target.value)?.value })
            }
          />
        </>
      )}
      {(groups.length === 1 || group !== undefined) && (
        <Choice
          label="The projector shows"
          options={projectorViews}
          value={view}
          onChange={(next) => project({ view: next })}
        />
      )}
    </div>
  );
}
