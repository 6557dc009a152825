import { isOnlyPage } from "@/lib/analysis/watch/experiments/summary";
import { cityOf } from "@/lib/protocol/format";
import type { SiteId } from "@/lib/protocol/ids";
import type { ExperimentRecord } from "@/lib/protocol/lab/experiment";
import { explainsRule, type Mechanism } from "@/lib/protocol/lab/mechanism";
import type { ShownResult } from "@/lib/protocol/lab/projector";
import { MechanismDiagram, MechanismDiagrams } from "../mechanisms/mechanism-diagram";
import { MergeBars } from "../mechanisms/merged-votes";
import { TextMergeFigure } from "../mechanisms/text-merge";
import { ServiceBars } from "./service-bars";

type Slide = ShownResult["slide"];

/** The rule that a slide of a merge's votes is about. */
export function ruleOn({ result }: ExperimentRecord, slide: Slide): "lww" | "crdt" | null {
  if (!result.merge?.votes) return null;
  return ({ result: null, why: "lww", "why-crdt": "crdt", page: null } as const)[slide];
}

/** The bars of a merge or a partition are its result. Otherwise the first diagram is. */
function diagramsOn(experiment: ExperimentRecord, slide: Slide): readonly Mechanism[] {
  const { kind, result, mechanisms } = experiment;
  if (result.merge?.votes) return mechanisms.filter((each) => explainsRule(each, ruleOn(experiment, slide)));
  const first = { failover: 1, merge: mechanisms.length, partition: 0, fault: 0 }[kind];
  return slide === "result" ? mechanisms.slice(0, first) : slide === "why" ? mechanisms.slice(first) : [];
}

export function slidesOf(experiment: ExperimentRecord): readonly Slide[] {
  const whys = (["why", "why-crdt"] as const).filter((slide) => diagramsOn(experiment, slide).length > 0);
  return ["result", ...whys, ...(experiment.page && !isOnlyPage(experiment) ? (["page"] as const) : [])];
}

/** What a slide shows, to follow "Show" or "Next:". */
export function describeSlide(experiment: ExperimentRecord, slide: Slide): string {
  const rule = ruleOn(experiment, slide);
  if (rule !== null) return rule === "lww" ? "how last-write-wins merged" : "how the CRDT merged";
  return slide === "result"
    ? "the result"
    : slide === "page"
      ? "how the shared page merged"
      : "how it happened";
}

/** The pictures of one of an experiment's slides, in the inherited font size. */
export function ExperimentPictures({
  experiment,
  slide,
}: {
  readonly experiment: ExperimentRecord;
  readonly slide: Slide;
}) {
  const { result, page } = experiment;
  const diagrams = diagramsOn(experiment, slide);
  const nameOf = (site: string) => cityOf(site as SiteId);
  if (slide === "page" || isOnlyPage(experiment))
    return page && <TextMergeFigure merge={page} nameOf={nameOf} />;
  const votes = result.merge?.votes;
  if (votes && diagrams[0]) return <MechanismDiagram data={diagrams[0]} nameOf={nameOf} />;
  if (votes) return <MergeBars merge={votes} rules={votes.isQuorum ? ["lww"] : ["crdt", "lww"]} />;
  if (diagrams.length > 0) return <MechanismDiagrams all={diagrams} nameOf={nameOf} className="" />;
  return experiment.kind !== "failover" && <ServiceBars experiment={experiment} />;
}
