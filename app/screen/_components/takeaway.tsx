import { studentsHere } from "@/app/_shared/lab/attendance";
import { MechanismDiagram } from "@/app/_shared/mechanisms/mechanism-diagram";
import { accountOf, isPlayed, type PlayedAct, type Statement } from "@/app/_shared/results/wording";
import { type NameOf, namesOfClass } from "@/app/_shared/site/names";
import { cx } from "@/app/_shared/ui/cx";
import { useLessonTextAttributes } from "@/app/_shared/ui/lesson-language";
import { formatCount } from "@/lib/protocol/format";
import type { ActSnapshot, Takeaway } from "@/lib/protocol/lab/lesson";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import { ActFooter, fitFontSize, ProjectorFrame, staggerDelay } from "./projector-frame";
import { RecoveryTimeline } from "./recovery-timeline";
import { ShrinkToFit } from "./shrink-to-fit";

/** The last screen of an act: the concept's name and definition over the class's own figures. */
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
        </ShrinkToFit>
      </main>
      <ActFooter lab={lab} right={act.does === "merge" ? undefined : act.system} />
    </ProjectorFrame>
  );
}

function Measurements({ act, nameOf }: { readonly act: PlayedAct; readonly nameOf: NameOf }) {
  const account = accountOf(act, nameOf);
  const { view, topic, figures, conclusion, notes, mechanism } = account;
  if (mechanism !== null)
    return (
      <div className="text-[2.75rem]">
        <MechanismDiagram data={mechanism} nameOf={nameOf} />
        <p className="mt-5 text-[2.25rem] text-pretty text-muted">
          {figures.map(({ value, caption, term = "", isLoss }) => (
            <span key={caption}>
              <b className={cx("font-strong", isLoss ? "text-diverged" : "text-text")}>{value}</b>
              {topic === "recovery" ? `. ${caption} ${term}.` : ` (${`${caption} ${term}`.trim()}).`}{" "}
            </span>
          ))}
          {act.asks === "sidesThatSaved" && conclusion} {notes}
        </p>
      </div>
    );
  const isRecovery = view !== "none" && topic === "recovery";
  return (
    <>
      {isRecovery && <RecoveryTimeline {...account} />}
      {/* The first layout lines the figures up with the timeline above them. */}
      <div
        className={cx(
          "grid gap-y-6 portrait:grid-cols-1",
          isRecovery ? "grid-cols-[44fr_50fr] landscape:pl-[6%]" : "grid-cols-2 gap-x-12",
        )}
      >
        {figures.map((figure) => (
          <BigFigure key={figure.caption} figure={figure} hasRule={!isRecovery} />
        ))}
      </div>
      <p className="mt-10 text-[2.5rem] text-pretty">
        {conclusion} <span className="text-muted">{notes}</span>
      </p>
    </>
  );
}

function SolvedCount({ lab }: { readonly lab: LabSnapshot }) {
  const students = studentsHere(lab);
  if (students === 0) return null;
  const value = `${Math.min(students, lab.lesson?.act?.solved ?? 0)} of ${formatCount(students, "student")}`;
  return <BigFigure figure={{ value, caption: "wrote a merge function that passes every test" }} hasRule />;
}

function BigFigure({
  figure,
  hasRule,
}: {
  readonly figure: Omit<Statement, "sentence">;
  readonly hasRule: boolean;
}) {
  return (
    <p className={cx("min-w-0 text-[2.5rem] leading-[1.3]", hasRule && "border-t-[0.5rem] border-text pt-8")}>
      <strong
        className={cx(
          "mb-3 block font-strong text-[5.5rem] leading-[1.05] tracking-[-0.035em]",
          figure.isLoss && "text-diverged",
        )}
      >
        {figure.value}
      </strong>{" "}
      <span className="text-muted">{figure.caption}</span>{" "}
      {figure.term !== undefined && <b className="block font-strong">{figure.term}</b>}
    </p>
  );
}
