"use client";
import { type ReactNode, useState } from "react";
import { WithTerms } from "@/app/_shared/glossary/term";
import { FeedbackIcon } from "@/app/_shared/phone/feedback";
import { Frame, Headline, Subtext } from "@/app/_shared/phone/frame";
import { unitOfTask } from "@/app/_shared/results/result-text";
import type { NameOf } from "@/app/_shared/site/names";
import { useLessonTextAttributes } from "@/app/_shared/ui/lesson-language";
import { formatCount } from "@/lib/protocol/format";
import type { SeatSide } from "@/lib/protocol/lab/seat-snapshot";
import type { RunningSeat } from "@/lib/tab/view-model";
import { CityHeader, ownMarkOf } from "./city-header";
import { ClassFigures, ClassHeadline } from "./class-figures";
import { LostScene } from "./lost/lost-scene";
import { actInTakeaway, isReview, shownAct } from "./scene";

/** The concept that the act taught, with the class's figures. The student's own lost writes stay one tap away. */
export function TakeawayScene({
  view,
  sides,
  nameOf,
  footer,
}: {
  readonly view: RunningSeat;
  readonly sides: readonly SeatSide[];
  readonly nameOf: NameOf;
  readonly footer: ReactNode;
}) {
  const [showsReceipt, setShowsReceipt] = useState(false);
  const langProps = useLessonTextAttributes();
  const act = actInTakeaway(view);
  if (act?.takeaway === undefined) return null;
  const hasLosses = view.lost.length > 0 && !isReview(view);
  if (showsReceipt && hasLosses)
    return (
      <LostScene
        view={view}
        sides={sides}
        nameOf={nameOf}
        settled
        footer={footer}
        onContinue={() => setShowsReceipt(false)}
      />
    );
  const { term, text } = act.takeaway;
  return (
    <Frame
      grows
      header={
        <CityHeader
          city={view.city}
          pod={view.podSnapshot}
          mark={isReview(view) ? null : ownMarkOf(view)}
          note="Takeaway"
        />
      }
      top={
        <>
          <Headline isAuthored markup={<WithTerms text={term} />} className="mt-[min(3.25rem,3dvh)]">
            {term}
          </Headline>
          <p {...langProps} className="mt-3 text-aside leading-[1.35] wide:mt-6 wide:text-section">
            <WithTerms text={text} />
          </p>
          {hasLosses && (
            <button
              type="button"
              onClick={() => setShowsReceipt(true)}
              className="mt-4 flex min-h-12 items-center gap-3 rounded-2xl border-2 border-text px-4 text-start text-words font-semibold wide:mt-8 wide:w-fit"
            >
              <FeedbackIcon icon="lost" className="size-6 shrink-0" />
              {`You lost ${formatCount(view.lostCount, unitOfTask(view.act?.task.do))}. Why?`}
            </button>
          )}
        </>
      }
      middle={<ClassFigures view={view} own={view.site} />}
      footer={footer}
    />
  );
}

/** An earlier act's result, which the teacher is showing again. There is no task. */
export function ReviewScene({ view, footer }: { readonly view: RunningSeat; readonly footer: ReactNode }) {
  const act = shownAct(view);
  if (act === undefined) return null;
  return (
    <Frame
      grows
      header={<CityHeader city={view.city} mark={null} note="Review" />}
      top={
        <>
          <Headline isAuthored className="mt-[min(3.25rem,3dvh)]">
            {act.title}
          </Headline>
          <Subtext>
            The class is looking back at this act. <ClassHeadline view={view} />
          </Subtext>
        </>
      }
      middle={<ClassFigures view={view} own={view.site} />}
      footer={footer}
    />
  );
}
