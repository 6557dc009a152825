import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import sharp from "sharp";
import { expect, test } from "vitest";
import { SiteIcon } from "../../app/_shared/site/site-mark";
import { type SiteState, stateLegend } from "../../app/_shared/site/site-state";
import { docsFolder, imageNames, readDocsFile, readImage } from "../../app/docs/_components/docs-folder";
import { docsSources, renderDocs } from "../../app/docs/_components/render";
import { createSearch } from "../../app/docs/_components/search-index";
import { topicFile, topicNames, topicsByGroup, topicUrl } from "../../app/docs/_components/topics";
import { presets } from "../../lib/cluster/presets/all";
import { measureNames } from "../../lib/protocol/lab/measures";
import { currentPictureNames } from "../../lib/protocol/lab/mechanism";
import { lessonSchema, placeholderNames } from "../../lib/teaching/lesson/schema";
import { statusOf } from "../../server/api-error";
import { filesUnder } from "./files";

const sources = docsSources();
const { pages, sections } = renderDocs();
const files = sources.map(({ topic }) => topicFile(topic));
const states = Object.keys(stateLegend) as SiteState[];
const hint = "run `npm run docs` to regenerate it";

/** The theme's colours, for SVG files that are viewed outside the app. */
const colours = new Map(
  [
    ...readFileSync("app/_shared/theme/globals.css", "utf8").matchAll(
      /^ {2}--([\w-]+): (light-dark\(.*?\));$/gm,
    ),
  ]
    .reverse()
    .map(([, name = "", value = ""]) => [name, value]),
);

function standaloneSvg(state: SiteState): string {
  const svg = renderToStaticMarkup(createElement(SiteIcon, { state, className: "site" }));
  const classes = new Set(svg.match(/(?<=[" ])(?:fill|stroke)-[a-z-]+(?=[" ])/g));
  const rules = [...classes].map((name) => {
    const [, property = "", colour = ""] = /^(fill|stroke)-(.+)$/.exec(name) ?? [];
    return `.${name}{${property}:${colours.get(colour) ?? colour}}`;
  });
  const style = `:root{color-scheme:light dark;font:600 9.5px sans-serif}${rules.join("")}`;
  return `${svg.replace(/<svg (.*?)>/, `<svg xmlns="http://www.w3.org/2000/svg" width="36" $1>\n<style>${style}</style>\n`)}\n`;
}

/** Whether a docs URL reaches a rendered page and anchor. */
function resolves(url: string): boolean {
  const [path, anchor] = url.split("#");
  const page = pages.find(({ topic }) => topicUrl(topic) === path);
  return page !== undefined && (anchor === undefined || page.html.includes(` id="${anchor}"`));
}

test.each(sources)("the generated content of $topic is up to date", async ({ topic, markdown }) => {
  await expect(markdown, hint).toMatchFileSnapshot(join(docsFolder, topicFile(topic)));
});

test.each(pages)("$topic has one main heading, unique ids and only working internal links", ({ html }) => {
  expect(html.match(/<h1>/g)).toHaveLength(1);
  const ids = html.match(/(?<= id=")[^"]+/g) ?? [];
  expect(ids).toEqual([...new Set(ids)]);
  expect(html).not.toMatch(/href="[^/#]/);
  const links = html.match(/(?<=href=")\/docs(?!\/images)[^"]*/g) ?? [];
  expect(links.filter((url) => !resolves(url))).toEqual([]);
});

test("the navigation calls each page by its title", () => {
  const titles = Object.fromEntries(pages.map(({ topic, title }) => [topic, title]));
  for (const group of Object.values(topicsByGroup)) expect(titles).toMatchObject(group);
});

test("every image is shown with a description and its true size, and all fit in 1 MB", async () => {
  const tags = pages.flatMap(({ html }) => html.match(/<img .*?>/g) ?? []).join("\n");
  for (const name of imageNames()) {
    const { width, height } = await sharp(readImage(name)).metadata();
    expect(tags).toMatch(new RegExp(`/${name}" alt=".+" width="${width}" height="${height}"`));
  }
  expect(Buffer.concat(imageNames().map(readImage)).length).toBeLessThan(1_000_000);
});

test("every diagram has an example", () => {
  const guide = readDocsFile("results.md");
  expect(currentPictureNames.filter((name) => !guide.includes(`images/diagram-${name}.webp`))).toEqual([]);
});

test("the searched text has none of a table's classes, which contain >", () => {
  expect(pages.map(({ html }) => html).join()).toContain("tr>:nth-child");
  expect(sections.filter(({ text }) => text.includes("nth-child"))).toEqual([]);
});

const search = createSearch(sections);

test.each([
  ["split brain", "glossary#split-brain"],
  ["What is STONITH?", "glossary#fencing"],
  ["lineariz", "glossary#linearizability"],
  ["tombstnoe", "glossary#tombstone"],
  ["class report", "results#report"],
  ["moderation", "teaching#moderation"],
  ["hand in", "challenges#your-progress"],
  ["R + W > N", "glossary#quorum-overlap"],
  ["students can’t join", "teaching#teachers"],
  ["page won't load", "joining#students"],
  ["etcd", "presets/etcd-raft#"],
])("a search for %s finds %s first", (query, expected) => {
  expect(search(query).hits.map(({ topic, anchor }) => `${topic}#${anchor}`)[0]).toBe(expected);
});

test.each(["", "([*+\\", "zzzqqq", "bank", "cats"])("a search for '%s' finds nothing", (query) => {
  expect(search(query).hits).toEqual([]);
});

test.each([
  ["CRDTs", "CRDT"],
  ["replicas", "Replica"],
  ["primaries", "Primary"],
  ["gradebooks", "Fill in a gradebook"],
  ["installation", "Installing"],
  ["deploying", "Deployment"],
  ["fail-over", "Failover"],
  ["fail over", "Failover"],
  ["heart beats", "Heartbeat"],
  ["splitbrain", "Split brain"],
  ["lastwritewins", "Last-write-wins"],
  ["multimaster", "Active-active"],
  ["datacentres", "Disaster recovery"],
  ["linearizabi", "Linearizability"],
])("a search for %s has %s in the first three", (query, expected) => {
  expect(
    search(query)
      .hits.slice(0, 3)
      .map(({ heading }) => heading),
  ).toContain(expected);
});

test.each([
  ["bank", "No results for “bank”. Try other words."],
  ["bank account", "No results for “bank”. Showing the closest matches."],
  ["tombstnoe", "No results for “tombstnoe”. Showing the closest matches."],
  ["what is the wifi", expect.stringMatching(/^The best/)],
])("a search for %s says whether it really matched", (query, status) => {
  expect(search(query).status).toEqual(status);
});

test("an excerpt marks the manual's form of the word", () => {
  expect(search("gradebooks").hits[0]?.excerpt[1]).toBe("gradebook");
});

test("every glossary term is in the first three as a plural, joined and hyphenated", () => {
  const terms = sections.filter(({ topic, anchor }) => topic === "glossary" && !/^(section-|$)/.test(anchor));
  const missed = terms.flatMap(({ heading }) =>
    [
      heading.replace(/(?<=[^aeo])y$/, "ie").replace(/s?$/, "s"),
      heading.replace(/[ -]/g, ""),
      heading.replaceAll(" ", "-"),
    ].filter(
      (query) =>
        !search(query)
          .hits.slice(0, 3)
          .some((hit) => hit.heading === heading),
    ),
  );
  expect(terms.length).toBeGreaterThan(100);
  expect(missed).toEqual([]);
});

test.each([
  ["kafka", /`true` .*\| durability: acknowledged writes can be lost/],
  ["kafka", /`false` .*\| availability: no writes until an in-sync replica returns/],
  ["kafka", /`2` .*\| availability:/],
  ["consul", /`default` .*\| consistency:/],
  ["mongodb-replica-set", /`local` .*\| consistency: .*unacknowledged writes/],
  ["mongodb-replica-set", /hands over at once/],
])("the page of %s says %s", (name, expected) => {
  expect(readDocsFile(`presets/${name}.md`)).toMatch(expected);
});

test.each(presets.filter(({ cluster }) => cluster.mode === "consensus"))(
  "$name discloses how a clean shutdown differs",
  ({ leavesOut }) => {
    expect(leavesOut.join()).toContain("clean shutdown");
  },
);

test("every Markdown file in the docs is served", () => {
  const served = files.map((file) => `app/docs/${file}`);
  expect(filesUnder("app/docs", /\.md$/).filter((file) => !served.includes(file))).toEqual([]);
});

test("the HTTP reference lists exactly the routes that the server declares", () => {
  const declared = filesUnder("server", /\.ts$/)
    .flatMap((file) => [...readFileSync(file, "utf8").matchAll(/method: "(\w+)",\s+path: "(.+?)"/g)])
    .map(
      ([, method, path = ""]) => `${method} ${path.replaceAll(/:(\w+)/g, (_, name) => name.toUpperCase())}`,
    );
  const documented = readDocsFile("http.md").match(/(?<=`)[A-Z]+ \/[^`]+/g);
  expect(documented?.toSorted()).toEqual(declared.toSorted());
});

test("the HTTP reference gives the status of every error code", () => {
  const reference = readDocsFile("http.md");
  for (const [code, status] of Object.entries(statusOf))
    expect(reference).toContain(`\`${code}\` | ${status}:`);
});

test("the lesson reference covers every lesson field, act field, placeholder and metric", () => {
  const fields = Object.keys({ ...lessonSchema.shape, ...lessonSchema.shape.acts.def.element.shape });
  const reference = readDocsFile("lesson-format.md").replaceAll("?`", "`");
  const names = [...fields, ...placeholderNames, ...measureNames];
  expect(names.filter((name) => !reference.includes(`\`${name}\``))).toEqual([]);
});

test.each(states)("the %s symbol in the docs matches the app's", async (state) => {
  await expect(standaloneSvg(state), hint).toMatchFileSnapshot(join(docsFolder, "shapes", `${state}.svg`));
});

test("every Markdown link points to an existing file and anchor", () => {
  const anchorsIn = (path: string) =>
    [...readFileSync(path, "utf8").matchAll(/<a id="([\w-]+)">/g)].map(([, id]) => id);
  const dead = [
    ...["README.md", "lib/ARCHITECTURE.md", "lib/ADDING.md", "lib/GROWTH.md"].map((file) =>
      join(process.cwd(), file),
    ),
    ...topicNames.map((topic) => join(docsFolder, topicFile(topic))),
  ].flatMap((from) =>
    [...readFileSync(from, "utf8").matchAll(/\]\(([^)\s]+)\)/g)].flatMap(([, link = ""]) => {
      // The glossary's own test checks its examples.
      if (/^\/(solo\?|news\/)/.test(link)) return [];
      const [path = "", anchor] = link.split("#");
      const to = path === "" ? from : join(from, "..", path);
      const exists = existsSync(to) && (anchor === undefined || anchorsIn(to).includes(anchor));
      return exists ? [] : [`${from}: ${link}`];
    }),
  );
  expect(dead).toEqual([]);
});

test("the guides to the source name only files that exist", () => {
  const source = ["lib", "app", "server", "tests"].flatMap((top) =>
    filesUnder(top, /\.(tsx?|js|md)$/).map((path) => `/${path}`),
  );
  const missing = [...filesUnder("lib", /\.md$/), "app/docs/contributing.md"].flatMap((guide) =>
    [...readFileSync(guide, "utf8").matchAll(/`([\w./()-]+\.(?:tsx?|js|md))`/g)]
      .map(([, name = ""]) => name)
      // NAME marks a file that the reader is told to create.
      .filter((name) => !name.includes("NAME") && !source.some((path) => path.endsWith(`/${name}`)))
      .map((name) => `${guide}: ${name}`),
  );
  expect(missing).toEqual([]);
});
