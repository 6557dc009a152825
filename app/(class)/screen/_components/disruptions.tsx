import { accountOf, type PlayedAct } from "@/app/_shared/results/wording";
import { namesOfClass } from "@/app/_shared/site/names";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import { ActFooter, Headline, ProjectorFrame } from "./projector-frame";
import { ShrinkToFit } from "./shrink-to-fit";

type Props = { readonly lab: LabSnapshot; readonly act: PlayedAct };

/** The notes under a result, if there are any. */
export function Disruptions({ lab, act }: Props) {
  const text = accountOf(act, namesOfClass(lab)).notes;
  if (text === "") return null;
  // The headline may state the very misconception that the act is about, so a footnote would not do.
  if (act.result.verdict.inconclusive)
    return (
      <p className="mb-auto rounded-2xl bg-line px-10 py-6 text-[3.5rem] leading-[1.15] tracking-[-0.02em] text-pretty">
        {text} No answer is marked.
      </p>
    );
  return <p className="rounded-2xl bg-line px-6 py-3 text-wall-foot leading-tight">{text}</p>;
}

/** Replaces the result of an act whose experiment did not take place. */
export function NoResult({ lab, act }: Props) {
  const { headline, notes } = accountOf(act, namesOfClass(lab));
  return (
    <ProjectorFrame isLong>
      <main className="flex min-h-0 flex-1 flex-col pt-6 pb-10">
        <Headline>{headline.join(" ")}</Headline>
        <ShrinkToFit className="flex flex-col justify-center gap-12 py-10">
          <p className="bg-line px-24 py-14 text-[4.125rem] leading-[1.15] tracking-[-0.02em] text-pretty portrait:px-10">
            {notes}
          </p>
          <p className="px-24 text-muted portrait:px-10">No prediction is marked right or wrong.</p>
        </ShrinkToFit>
      </main>
      <ActFooter lab={lab} />
    </ProjectorFrame>
  );
}
