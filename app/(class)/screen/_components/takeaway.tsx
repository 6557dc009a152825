import { MechanismDiagram } from "@/app/_shared/mechanisms/mechanism-diagram";
import { isAttempt } from "@/app/_shared/results/attempts";
import { AttemptsTable } from "@/app/_shared/results/attempts-table";
import { accountOf, isPlayed, type PlayedAct, type ShownFigure } from "@/app/_shared/results/wording";
import { type NameOf, namesOfClass } from "@/app/_shared/site/names";
import { cx } from "@/app/_shared/ui/cx";
import { useLessonTextAttributes } from "@/app/_shared/ui/lesson-language";
import { studentsHere } from "@/app/(class)/_shared/lab/attendance";
import { formatCount } from "@/lib/protocol/format";
import type { ActSnapshot, Takeaway } from "@/lib/protocol/lab/lesson";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import { attemptsClass } from "./choice";
import { Disruptions } from "./disruptions";
import { ActFooter, fitFontSize, ProjectorFrame, staggerDelay } from "./projector-frame";
import { ShrinkToFit } from "./shrink-to-fit";

/** The last screen of an act: the concept's name and definition over its picture, or else the act's figures. */
export function TakeawayScreen({
  lab,
  act,
  takeaway: { term, text },
}: {
  readonly lab: LabSnapshot;
  readonly act: ActSnapshot;
  readonly takeaway: Takeaway;
}) {
  const langProps = useLessonTextAttributes();
  return (
    <ProjectorFrame isLong>
      <main className="flex min-h-0 flex-1 flex-col px-24 pt-16 pb-10 portrait:px-10">
        <ShrinkToFit className="flex flex-col">
          <h1
            {...langProps}
            style={{ fontSize: fitFontSize([term], 8.5) }}
            className="font-strong leading-[1.08] tracking-[-0.045em]"
          >
            {term}
          </h1>
          <p
            {...langProps}
            className="mt-4 text-[3.5rem] leading-[1.15] tracking-[-0.02em] text-pretty text-muted"
          >
            {text}
          </p>
          <div className="in-turn my-auto pt-10" style={staggerDelay(1)}>
            {act.does === "merge" ? (
              <SolvedCount lab={lab} />
            ) : (
              isPlayed(act) && <Measurements act={act} nameOf={namesOfClass(lab)} />
            )}
          </div>
          {isPlayed(act) && act.result.verdict.inconclusive && <Disruptions lab={lab} act={act} />}
        </ShrinkToFit>
      </main>
      <ActFooter lab={lab} right={act.does === "merge" || isAttempt(act) ? undefined : act.system} />
    </ProjectorFrame>
  );
}

function Measurements({ act, nameOf }: { readonly act: PlayedAct; readonly nameOf: NameOf }) {
  const { figures, mechanism } = accountOf(act, nameOf);
  if (mechanism !== null)
    return (
      <div className="text-[2.75rem]">
        <MechanismDiagram data={mechanism} nameOf={nameOf} />
      </div>
    );
  if (isAttempt(act))
    return <AttemptsTable choice={act.choice} attempts={act.attempts} className={attemptsClass} />;
  return (
    <div className="flex gap-12 portrait:flex-col">
      {figures.map((figure) => (
        <BigFigure key={figure.name} {...figure} />
      ))}
    </div>
  );
}

function SolvedCount({ lab }: { readonly lab: LabSnapshot }) {
  const students = studentsHere(lab);
  if (students === 0) return null;
  const value = `${Math.min(students, lab.lesson?.act?.solved ?? 0)} of ${formatCount(students, "student")}`;
  return <BigFigure value={value} label="wrote a merge function that passes every test" />;
}

function BigFigure({ value, label, isLoss }: Pick<ShownFigure, "value" | "label" | "isLoss">) {
  return (
    <p className="min-w-0 flex-1 border-t-[0.5rem] border-text pt-8 text-[2.5rem] leading-[1.3]">
      <strong
        className={cx(
          "mb-3 block font-strong text-[5.5rem] leading-[1.05] tracking-[-0.035em]",
          isLoss && "text-diverged",
        )}
      >
        {value}
      </strong>{" "}
      <span className="text-muted">{label}</span>
    </p>
  );
}
