import { withTables } from "./made/tables";
import { folded, htmlOf } from "./markdown";
import { readDocs, type Topic, topicNames, topics } from "./topics";

/** The HTML of every docs page. */
export function renderDocs(): Readonly<Record<Topic, string>> {
  const pages = topicNames.map((topic) => {
    const html = htmlOf(withTables(readDocs(topics[topic].file)));
    return [topic, topic === "presets" ? folded(html) : html];
  });
  return Object.fromEntries(pages);
}
