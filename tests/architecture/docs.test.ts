import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { withTables } from "../../app/_docs/made/tables";
import { htmlOf } from "../../app/_docs/markdown";
import { topicNames, topics } from "../../app/_docs/topics";
import { SiteIcon } from "../../app/_site/site-mark";
import { type SiteState, stateWords } from "../../app/_site/site-state";

const folder = join(process.cwd(), "app", "docs");
const files = topicNames.map((name) => topics[name].file);
const textOf = (file: string) => readFileSync(join(folder, file), "utf8");
const states = Object.keys(stateWords) as SiteState[];
const hint = "`npm run docs` writes it anew";

/** Our own colours, light and dark, where no page lends any. */
const colours = new Map(
  [...readFileSync("app/globals.css", "utf8").matchAll(/^ {2}--([\w-]+): (light-dark\(.*?\));$/gm)]
    .reverse()
    .map(([, name = "", value = ""]) => [name, value]),
);

/** A shape as a file of its own. */
function drawn(state: SiteState): string {
  const svg = renderToStaticMarkup(createElement(SiteIcon, { state, className: "site" }));
  const classes = new Set(svg.match(/(?<=[" ])(?:fill|stroke)-[a-z-]+(?=[" ])/g));
  const rules = [...classes].map((name) => {
    const [, property = "", colour = ""] = /^(fill|stroke)-(.+)$/.exec(name) ?? [];
    return `.${name}{${property}:${colours.get(colour) ?? colour}}`;
  });
  const style = `:root{color-scheme:light dark;font:600 9.5px sans-serif}${rules.join("")}`;
  return `${svg.replace(/<svg (.*?)>/, `<svg xmlns="http://www.w3.org/2000/svg" width="36" $1>\n<style>${style}</style>\n`)}\n`;
}

test.each(files)("what %s says of the code is what the code says", async (file) => {
  await expect(withTables(textOf(file)), hint).toMatchFileSnapshot(join(folder, file));
});

test.each(files)("a page can be made of %s, and an address in an example is no link", (file) => {
  const html = htmlOf(textOf(file));
  expect(html).toContain("<h1>");
  expect(html).not.toMatch(/href="[a-z]+:/);
});

test.each(states)("the docs draw a %s as the pages do", async (state) => {
  await expect(drawn(state), hint).toMatchFileSnapshot(join(folder, "shapes", `${state}.svg`));
});

test("every link of README and docs leads somewhere", () => {
  const placesOf = (path: string) =>
    [...readFileSync(path, "utf8").matchAll(/<a id="([\w-]+)">/g)].map(([, id]) => id);
  const dead = [
    ...["README.md", "lib/ARCHITECTURE.md", "lib/ADDING.md"].map((file) => join(process.cwd(), file)),
    ...files.map((file) => join(folder, file)),
  ].flatMap((from) =>
    [...readFileSync(from, "utf8").matchAll(/\]\(([^)\s]+)\)/g)].flatMap(([, link = ""]) => {
      // The glossary's own test checks its examples.
      if (/^\/(solo\?|news\/)/.test(link)) return [];
      const [path = "", place] = link.split("#");
      const to = path === "" ? from : join(from, "..", path);
      const isThere = existsSync(to) && (place === undefined || placesOf(to).includes(place));
      return isThere ? [] : [`${from}: ${link}`];
    }),
  );
  expect(dead).toEqual([]);
});

test("the guides to the source name only files that exist", () => {
  const source = ["lib", "app", "server", "tests"].flatMap((top) =>
    readdirSync(top, { recursive: true, encoding: "utf8" }).map((path) => join("/", top, path)),
  );
  const gone = ["lib/ARCHITECTURE.md", "lib/ADDING.md"].flatMap((guide) =>
    [...readFileSync(guide, "utf8").matchAll(/`([\w./-]+\.(?:tsx?|js|md))`/g)]
      .map(([, name = ""]) => name)
      // One that is yet to be written.
      .filter((name) => !name.includes("NAME") && !source.some((path) => path.endsWith(`/${name}`)))
      .map((name) => `${guide}: ${name}`),
  );
  expect(gone).toEqual([]);
});
