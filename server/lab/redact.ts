import type { ClassReport } from "../../lib/protocol/lab/class-report";
import { createRedactor } from "../../lib/protocol/lab/redaction";
import type { LabSnapshot } from "../../lib/protocol/lab/snapshot";

/** Also passes the ids on, because seats get their data from each other and have to mask it themselves. */
export function redactSnapshot(snapshot: LabSnapshot, removedText: readonly string[]): LabSnapshot {
  if (removedText.length === 0) return snapshot;
  const { within } = createRedactor(removedText);
  const { lesson, pods, teacher } = snapshot;
  return {
    ...snapshot,
    removedText: [...removedText],
    ...(teacher?.preview && { teacher: { ...teacher, preview: within(teacher.preview) } }),
    lesson: lesson && { ...lesson, acts: within(lesson.acts) },
    ...(snapshot.pagePreviews && { pagePreviews: within(snapshot.pagePreviews) }),
    ...(snapshot.projectedPage && { projectedPage: within(snapshot.projectedPage) }),
    ...(snapshot.experiments && { experiments: within(snapshot.experiments) }),
    pods: pods.map((pod) => ({
      ...pod,
      conflicts: within(pod.conflicts),
      sites: pod.sites.map((site) => (site.holding ? { ...site, holding: within(site.holding) } : site)),
      ...(pod.live && { live: within(pod.live) }),
      ...(pod.latest && { latest: within(pod.latest) }),
    })),
  };
}

export function redactReport(report: ClassReport, removedText: readonly string[]): ClassReport {
  const { within, text } = createRedactor(removedText);
  const written = report.written?.map((act) => ({
    ...act,
    functions: act.functions.map((each) => ({ ...each, code: text(each.code) })),
  }));
  return { ...report, acts: within(report.acts), written };
}

/** `lines` is a batch of trace events as JSON lines. */
export function redactTrace(lines: string, removedText: readonly string[]): string {
  if (removedText.length === 0) return lines;
  const { within } = createRedactor(removedText);
  return lines.replace(/[^\n]+/g, (line) => JSON.stringify(within(JSON.parse(line))));
}
