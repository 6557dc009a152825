"use client";
import { useState } from "react";
import { listHref } from "@/app/_shared/homework/links";
import { useHomeworkSet } from "@/app/(learn)/_shared/progress/use-course";
import type { HandIn } from "./identity";
import { ReviewResults } from "./review-results";
import { SubmissionForm } from "./submission-form";

/** Replays a class's submissions in the teacher's browser. */
export function ReviewPage() {
  const { ids } = useHomeworkSet();
  const [received, setReceived] = useState<readonly HandIn[]>([]);
  return (
    <main className="board px-6 pt-3 pb-12 text-base lg:px-10">
      <a href={listHref(ids)} className="inline-block py-2.5 text-muted underline underline-offset-4">
        {ids.length === 0 ? "All challenges" : "Back to the homework set"}
      </a>
      <h1 className="font-strong text-[2.375rem] leading-none tracking-display">Homework review</h1>
      <p className="mt-3 max-w-4xl text-lg text-muted">
        This page replays your students’ moves, fixes, designs and code in your browser. Nothing is uploaded
        or stored. <b className="font-strong text-text">It verifies solutions, not authorship:</b> a student
        can copy an answer, type any name, or hide that they revealed a solution.
      </p>
      <SubmissionForm onReceive={setReceived} />
      {received.length > 0 && <ReviewResults received={received} pageSet={ids} />}
    </main>
  );
}
