import { posix } from "node:path";
import { Marked, type Tokens } from "marked";
import { outageHref, pageHref } from "@/app/_shared/ui/page-links";
import { assert } from "@/lib/kernel/assert";
import { readDocsFile, readImage } from "./docs-folder";
import { toPlainText } from "./sections";
import { scrollClasses, tableClasses } from "./styles";
import { topicUrl } from "./topics";

/** Renders one page to HTML. Relative links are resolved from `topic`. */
export function renderMarkdown(markdown: string, topic: string): string {
  /** The most recent heading, used as the accessible name of a table. */
  let heading = "";
  const marked = new Marked({
    renderer: {
      /** An explicit anchor, as in `## <a id="idea"></a>Title`, survives rewording and also works on a code host. */
      heading({ depth, tokens }) {
        const inner = this.parser.parseInline(tokens);
        const [, id, content = ""] = /^(?:<a id="([\w-]+)"><\/a>)?(.*)$/s.exec(inner) ?? [];
        heading = toPlainText(content);
        // Search results link to every section. The prefix avoids the explicit anchors.
        const anchor = id ?? `section-${heading.toLowerCase().replaceAll(/\W+/g, "-")}`;
        return `<h${depth}${depth === 1 && id === undefined ? "" : ` id="${anchor}"`}>${content}</h${depth}>\n`;
      },
      /** The text after the language is the block's accessible name. */
      code({ text, lang = "" }) {
        const name = lang.replace(/^\S*\s*/, "");
        if (name === "")
          throw new Error(`A code block needs a label after its language: ${text.slice(0, 60)}`);
        return scrollRegion(
          scrollClasses.listing,
          escapeHtml(name),
          `<pre translate="no">${escapeHtml(text)}</pre>`,
        );
      },
      /** Links the paths of pages that also exist in the static export. */
      codespan({ text }) {
        const [, page] = /^\/(solo|merge|replay)$/.exec(text) ?? [];
        const code = `<code translate="no">${escapeHtml(text)}</code>`;
        return page === undefined
          ? code
          : `<a href="${pageHref(page as "solo" | "merge" | "replay")}">${code}</a>`;
      },
      link({ href, tokens }) {
        const content = this.parser.parseInline(tokens);
        const url = resolveLink(href, topic);
        return url === null ? content : `<a href="${url}">${content}</a>`;
      },
      /** SVGs are inlined without their own styles, so that they follow the page's theme. */
      image: ({ href, text }) =>
        href.endsWith(".webp")
          ? renderScreenshot(posix.basename(href), text)
          : readDocsFile(href).replace(/<style>.*?<\/style>\s*/s, ""),
      table({ header, rows }) {
        const label = escapeHtml(heading);
        const table = renderTable(label, header, rows, ({ tokens }) => this.parser.parseInline(tokens));
        return header.length > 3 ? scrollRegion(scrollClasses.table, label, table) : table;
      },
      html: ({ text }) => text.replaceAll(/<!--.*?-->\n?/gs, ""),
    },
  });
  return marked.parse(markdown, { async: false });
}

/** Links to the file, so that a phone can enlarge it. */
function renderScreenshot(name: string, alt: string): string {
  const image = readImage(name);
  assert(image.toString("ascii", 12, 16) === "VP8L", `${name} must be a lossless WebP`);
  // The header has 14 bits each for the width and the height, less one.
  const bits = image.readUInt32LE(21);
  const size = `width="${(bits & 0x3fff) + 1}" height="${((bits >> 14) & 0x3fff) + 1}"`;
  const url = `/docs/images/${name}`;
  return `<a href="${url}"><img loading="lazy" src="${url}" alt="${escapeHtml(alt)}" ${size}></a>`;
}

function renderTable(
  label: string,
  header: readonly Tokens.TableCell[],
  rows: readonly (readonly Tokens.TableCell[])[],
  inner: (cell: Tokens.TableCell) => string,
): string {
  const head = header.map((cell) => `<th>${inner(cell)}</th>`);
  const body = rows.map(([first, ...others]) => {
    const name = first === undefined ? "" : `<th scope="row">${inner(first)}</th>`;
    return `<tr>${name}${others.map((cell) => `<td>${inner(cell)}</td>`).join("")}</tr>\n`;
  });
  return `<table aria-label="${label}" class="${tableClasses(header.length)}">
<thead><tr>${head.join("")}</tr></thead>
<tbody>${body.join("")}</tbody></table>\n`;
}

/** A scrollable region must be focusable and labelled for keyboard and screen reader users. */
function scrollRegion(classes: string, label: string, inner: string): string {
  return `<section tabindex="0" aria-label="${label}" class="${classes}">${inner}</section>\n`;
}

/** Maps a Markdown link to a site URL. Returns null for source files, which the site does not serve. */
function resolveLink(href: string, fromTopic: string): string | null {
  if (href.startsWith("/news/")) return outageHref(href.slice("/news/".length));
  if (href.startsWith("/solo?")) return href.replace("/solo", pageHref("solo"));
  if (/^([#/]|[a-z]+:)/.test(href)) return href;
  const path = posix.join(posix.dirname(fromTopic), href);
  const [, topic, fragment = ""] = /^([\w/-]+)\.md(#.*)?$/.exec(path) ?? [];
  return topic === undefined ? null : `${topicUrl(topic === "README" ? "" : topic)}${fragment}`;
}

function escapeHtml(text: string): string {
  return text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll('"', "&quot;");
}
