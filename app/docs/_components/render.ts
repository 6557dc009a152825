import { presets } from "@/lib/cluster/presets/all";
import { must } from "@/lib/kernel/assert";
import { presetPage } from "../_generators/presets";
import { fillGeneratedTables } from "../_generators/tables";
import { readDocsFile } from "./docs-folder";
import { renderMarkdown } from "./markdown";
import { splitSections } from "./sections";
import { topicFile, topicNames } from "./topics";

export type RenderedPage = {
  /** The path below /docs. */
  readonly topic: string;
  readonly title: string;
  readonly html: string;
};

/** The Markdown of every page, with its generated parts up to date. */
export function docsSources(): readonly { readonly topic: string; readonly markdown: string }[] {
  return [
    ...topicNames.map((topic) => ({ topic, markdown: fillGeneratedTables(readDocsFile(topicFile(topic))) })),
    ...presets.map((preset) => ({ topic: `presets/${preset.name}`, markdown: presetPage(preset) })),
  ];
}

export function renderDocs() {
  const pages: readonly RenderedPage[] = docsSources().map(({ topic, markdown }) => ({
    topic,
    title: must(/^# (.+)$/m.exec(markdown)?.[1], `a title in ${topicFile(topic)}`),
    html: renderMarkdown(markdown, topic),
  }));
  return { pages, sections: pages.flatMap(({ topic, title, html }) => splitSections(topic, title, html)) };
}
