import { accountOf, type PlayedAct } from "@/app/_shared/results/wording";
import { namesOfClass, primaryTermOf } from "@/app/_shared/site/names";
import { primaryCityNameOf } from "@/app/_shared/site/situation-text";
import type { LabSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { Disruptions } from "./disruptions";
import { explanationOf } from "./explanation";
import { commonMistake, Mistake, Predictions } from "./predictions";
import { staggerDelay } from "./projector-frame";
import { SideBySide } from "./side-by-side";
import { Slide } from "./slide";

/** The height that the lines of the headline share. */
const headlineRem = 20;

/** An act's default result screen: the headline, the acts that it is compared with and the class's predictions. */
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
  const explanation = explanationOf(act, result, pod, nameOf);
  const hasCause =
    !explanation &&
    !act.compareWith &&
    result.writes.lostBy.length > 0 &&
    result.writes.cause &&
    figures.some(({ name }) => name === "lost-writes");
  const primaryName = pod === null ? null : primaryCityNameOf(pod);
  return (
    <Slide
      lab={lab}
      headline={headline}
      // Each sentence must fit on one line, or the predictions would be pushed off the screen.
      largest={Math.min(commonMistake(act) === null ? 9.25 : 8.5, headlineRem / headline.length)}
      note={
        pod &&
        !result.outage?.isStillDown &&
        primaryName &&
        `${primaryName} is ${result.primaryChanges?.count || result.failover || result.outage?.phases ? "now " : ""}the ${primaryTermOf(pod)}`
      }
    >
      {hasCause && <p className="text-muted">{result.writes.cause}.</p>}
      <SideBySide lab={lab} act={act} />
      <div className="in-turn flex gap-20 portrait:flex-col" style={staggerDelay(3)}>
        {explanation}
        <Predictions lab={lab} act={act} isWide={explanation === null} />
      </div>
      <Mistake act={act} lab={lab} />
      <Disruptions lab={lab} act={act} />
    </Slide>
  );
}
