import { useState } from "react";
import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";
import { LessonLanguage } from "@/app/_shared/ui/lesson-language";
import type { SiteId } from "@/lib/protocol/ids";
import type { ClassReport } from "@/lib/protocol/lab/class-report";
import type { ExperimentsReport } from "@/lib/protocol/lab/experiment";
import { ExperimentsSheet } from "./experiments-sheet";
import { ReportSheet } from "./report-sheet";
import { staticCopyOf } from "./saved-report";

type Report = ClassReport | ExperimentsReport;

/** The report in a take-home file. */
export function KeptReport({ report }: { readonly report: Report }) {
  const [mine, setMine] = useState<SiteId | null>(null);
  if ("experiments" in report) return <ExperimentsSheet report={report} actions={null} />;
  return (
    <LessonLanguage lang={report.lang}>
      <ReportSheet report={report} mine={mine} onSelectCity={setMine} actions={null} />
    </LessonLanguage>
  );
}

/** The same for a viewer that runs no scripts, where no link leads anywhere. */
export function previewOf(report: Report): HTMLElement {
  const container = document.createElement("div");
  const root = createRoot(container);
  flushSync(() => root.render(<KeptReport report={report} />));
  const copy = staticCopyOf(container);
  root.unmount();
  for (const link of copy.querySelectorAll("a")) link.replaceWith(...link.childNodes);
  return copy;
}
