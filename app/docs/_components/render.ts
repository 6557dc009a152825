import { must } from "@/lib/kernel/assert";
import { presets } from "@/lib/scenario/presets/all";
import { presetPage } from "../_generators/presets";
import { fillGeneratedTables } from "../_generators/tables";
import { readDocsFile } from "./docs-folder";
import { renderMarkdown } from "./markdown";
import { type MovedSections, movedSectionsByTopic } from "./moved-sections";
import { topicFile, topicNames } from "./topics";

export type RenderedPage = {
  /** The path below /docs. */
  readonly topic: string;
  readonly title: string;
  readonly html: string;
  readonly movedSections: MovedSections;
};

/** The Markdown of every page, with its generated parts up to date. */
export function docsSources(): readonly { readonly topic: string; readonly markdown: string }[] {
  return [
    ...topicNames.map((topic) => ({ topic, markdown: fillGeneratedTables(readDocsFile(topicFile(topic))) })),
    ...presets.map((preset) => ({ topic: `presets/${preset.name}`, markdown: presetPage(preset) })),
  ];
}

export function renderDocs(): readonly RenderedPage[] {
  return docsSources().map(({ topic, markdown }) => ({
    topic,
    title: must(/^# (.+)$/m.exec(markdown)?.[1], `a title in ${topicFile(topic)}`),
    html: renderMarkdown(markdown, topic),
    movedSections: movedSectionsByTopic[topic] ?? {},
  }));
}
