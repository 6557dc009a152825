import { readFileSync } from "node:fs";
import { join } from "node:path";

/**
 * The pages of the docs, by their addresses below /docs. Each is a file of Markdown in `app/docs`, which a code host
 * shows as well.
 */
export const topics = {
  "": { file: "README.md", title: "Overview" },
  "hands-on": { file: "hands-on.md", title: "Hands-on faults" },
  glossary: { file: "glossary.md", title: "Glossary" },
  presets: { file: "presets.md", title: "Presets" },
  merging: { file: "merging.md", title: "Merging" },
  scripting: { file: "scripting.md", title: "Scripting" },
  operating: { file: "operating.md", title: "Deployment" },
  failover: { file: "failover.md", title: "Server failover" },
  privacy: { file: "privacy.md", title: "Privacy and browsers" },
} as const;
export type Topic = keyof typeof topics;
export const topicNames = Object.keys(topics) as Topic[];

export const addressOf = (topic: Topic) => (topic === "" ? "/docs" : `/docs/${topic}`);

/** Where the Markdown is, and what it shows. Read when the pages are built: the package has none of it. */
const folder = join(process.cwd(), "app", "docs");
export const readDocs = (file: string) => readFileSync(join(folder, file), "utf8");
