import { accountOf, type PlayedAct } from "@/app/_shared/results/wording";
import { type NameOf, namesOfClass, primaryTermOf } from "@/app/_shared/site/names";
import { LossMark } from "@/app/_shared/site/site-mark";
import { primaryCityNameOf } from "@/app/_shared/site/situation-text";
import type { ActResult } from "@/lib/protocol/lab/lesson";
import type { LabSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { Disruptions } from "./disruptions";
import { explanationOf } from "./explanation";
import { commonMistake, Mistake, Predictions } from "./predictions";
import { staggerDelay } from "./projector-frame";
import { SideBySide } from "./side-by-side";
import { Slide } from "./slide";

const maxListedCities = 3;
/** The height that the lines of the headline share. */
const headlineRem = 20;

/**
 * An act's default result screen: the headline, the acts that it is compared with, lost writes and the class's predictions.
 */
export function FailoverResult({
  lab,
  act,
  pod,
}: {
  readonly lab: LabSnapshot;
  readonly act: PlayedAct;
  readonly pod: PodSnapshot | null;
}) {
  const nameOf = namesOfClass(lab);
  const { headline, figures, result } = accountOf(act, nameOf);
  const showsLosses =
    act.compareWith === undefined &&
    result.lostBy.length > 0 &&
    figures.some(({ name }) => name === "lost-writes");
  const explanation = explanationOf(act, result, pod, nameOf);
  const primaryName = pod === null ? null : primaryCityNameOf(pod);
  return (
    <Slide
      lab={lab}
      headline={headline}
      // Each sentence must fit on one line, or the predictions would be pushed off the screen.
      largest={Math.min(commonMistake(act) === null ? 9.25 : 8.5, headlineRem / headline.length)}
      note={
        pod &&
        !result.isStillDown &&
        primaryName &&
        `${primaryName} is ${result.leaderChanges || result.failover || result.phases ? "now " : ""}the ${primaryTermOf(pod)}`
      }
    >
      <SideBySide lab={lab} act={act} />
      <div className="in-turn flex gap-20 portrait:flex-col" style={staggerDelay(3)}>
        {explanation ?? (showsLosses && <LostWrites act={act} nameOf={nameOf} result={result} />)}
        <Predictions lab={lab} act={act} isWide={explanation === null && !showsLosses} />
      </div>
      <Mistake act={act} lab={lab} />
      <Disruptions lab={lab} act={act} />
    </Slide>
  );
}

type LostWritesProps = { readonly act: PlayedAct; readonly nameOf: NameOf; readonly result: ActResult };

/** Lost writes by their authors' city, under a heading that gives the cause. */
function LostWrites({ act, nameOf, result }: LostWritesProps) {
  const rest = result.lostBy.length - maxListedCities;
  const restLost = result.lostBy.slice(maxListedCities).reduce((sum, { count }) => sum + count, 0);
  return (
    <section className="min-w-0 flex-1">
      <h2 className="mb-4 text-muted">{result.cause}</h2>
      <ul className="font-semibold text-[3.5rem] leading-[1.25] tracking-[-0.02em]">
        {result.lostBy.slice(0, rest === 1 ? maxListedCities + 1 : maxListedCities).map(({ site, count }) => (
          <li key={site} className="flex items-center gap-5.5">
            <LossMark className="size-15 shrink-0" />
            {`${count} ${act.does === "vote" ? "cast" : "written"} in ${nameOf(site)}`}
          </li>
        ))}
      </ul>
      {rest > 1 && (
        <p className="mt-1 pl-20.5">
          and {restLost} in {rest} other cities
        </p>
      )}
    </section>
  );
}
