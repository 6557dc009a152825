import { cityOf } from "@/lib/protocol/format";
import type { SiteId } from "@/lib/protocol/ids";
import type { ExperimentRecord } from "@/lib/protocol/lab/experiment";
import { explainsRule, type Mechanism } from "@/lib/protocol/lab/mechanism";
import type { ShownResult } from "@/lib/protocol/lab/projector";
import { MechanismDiagram, MechanismDiagrams } from "../mechanisms/mechanism-diagram";
import { MergeBars } from "../mechanisms/merged-votes";

type Slide = ShownResult["slide"];

/** The rule that a slide of a merge's votes is about. */
export function ruleOn(experiment: ExperimentRecord, slide: Slide): "lww" | "crdt" | null {
  if (experiment.kind !== "merge" || experiment.merges === null) return null;
  return ({ result: null, why: "lww", "why-crdt": "crdt" } as const)[slide];
}

/** A merge's result is its bars, and each rule has a slide. A failover's first diagram is its result. */
function diagramsOn(experiment: ExperimentRecord, slide: Slide): readonly Mechanism[] {
  const { mechanisms } = experiment;
  if (experiment.kind === "failover")
    return { result: mechanisms.slice(0, 1), why: mechanisms.slice(1), "why-crdt": [] }[slide];
  if (experiment.merges === null) return slide === "result" ? mechanisms : [];
  return mechanisms.filter((each) => explainsRule(each, ruleOn(experiment, slide)));
}

export function slidesOf(experiment: ExperimentRecord): readonly Slide[] {
  const whys = (["why", "why-crdt"] as const).filter((slide) => diagramsOn(experiment, slide).length > 0);
  return ["result", ...whys];
}

/** What a slide shows, to follow "Show" or "Next:". */
export function describeSlide(experiment: ExperimentRecord, slide: Slide): string {
  const rule = ruleOn(experiment, slide);
  if (rule !== null) return rule === "lww" ? "how last-write-wins merged" : "how the CRDT merged";
  return slide === "result" ? "the result" : "how it happened";
}

/** The pictures of one of an experiment's slides, in the inherited font size. */
export function ExperimentPictures({
  experiment,
  slide,
}: {
  readonly experiment: ExperimentRecord;
  readonly slide: Slide;
}) {
  const diagrams = diagramsOn(experiment, slide);
  const nameOf = (site: string) => cityOf(site as SiteId);
  if (experiment.kind === "failover" || experiment.merges === null)
    return <MechanismDiagrams all={diagrams} nameOf={nameOf} className="" />;
  const [diagram] = diagrams;
  if (diagram) return <MechanismDiagram data={diagram} nameOf={nameOf} />;
  return (
    <MergeBars merge={experiment.merges} rules={experiment.merges.isQuorum ? ["lww"] : ["crdt", "lww"]} />
  );
}
