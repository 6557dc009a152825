import type { ReactNode } from "react";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import { ActFooter, fitFontSize, ProjectorFrame, StaggeredLines } from "./projector-frame";
import { ShrinkToFit } from "./shrink-to-fit";

/** A headline over content that shrinks to fit the projector. */
export function Slide({
  lab,
  headline,
  largest = 8,
  note,
  children,
}: {
  readonly lab: LabSnapshot;
  /** One sentence for each line. */
  readonly headline: readonly string[];
  /** The headline's largest font size, in rem. */
  readonly largest?: number;
  /** Replaces the joining hint in the footer. */
  readonly note?: ReactNode;
  readonly children: ReactNode;
}) {
  return (
    <ProjectorFrame isLong>
      <main className="flex min-h-0 flex-1 flex-col px-24 pt-12 pb-8 portrait:px-10">
        <ShrinkToFit className="flex flex-col justify-between gap-6">
          <h1
            style={{ fontSize: fitFontSize(headline, largest) }}
            className="font-strong leading-[1.02] tracking-[-0.045em]"
          >
            <StaggeredLines lines={headline} />
          </h1>
          {children}
        </ShrinkToFit>
      </main>
      <ActFooter lab={lab} right={note} />
    </ProjectorFrame>
  );
}
