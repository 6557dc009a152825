import { presets } from "@/lib/cluster/presets/all";
import { must } from "@/lib/kernel/assert";
import { presetPage } from "../_generators/presets";
import { fillGeneratedTables } from "../_generators/tables";
import { readDocsFile } from "./docs-folder";
import { renderMarkdown } from "./markdown";
import { type MovedSections, movedPages, movedSectionsByTopic } from "./moved-sections";
import { splitSections } from "./sections";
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

export function renderDocs() {
  const current = docsSources().map(({ topic, markdown }) => ({
    topic,
    title: must(/^# (.+)$/m.exec(markdown)?.[1], `a title in ${topicFile(topic)}`),
    html: renderMarkdown(markdown, topic),
  }));
  const moved = Object.entries(movedPages).map(([topic, url]) => ({
    topic,
    title: "This page has moved",
    html: `<h1>This page has moved</h1><p><a href="${url}" data-moved-page>Go to the new page</a></p>`,
  }));
  const pages: readonly RenderedPage[] = [...current, ...moved].map((page) => ({
    ...page,
    movedSections: movedSectionsByTopic[page.topic] ?? {},
  }));
  return { pages, sections: current.flatMap(({ topic, title, html }) => splitSections(topic, title, html)) };
}
