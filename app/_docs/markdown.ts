import { Marked, type Tokens } from "marked";
import { outageAt, pageAt } from "../_kit/pages";
import { addressOf, readDocs, topicNames, topics } from "./topics";

/** A page of the docs as HTML. */
export function htmlOf(markdown: string): string {
  /** The one above what is being written: it names a table. */
  let heading = "";
  const marked = new Marked({
    renderer: {
      /** `## <a id="idea"></a>The idea` has its address here and on a code host, whatever becomes of its words. */
      heading({ depth, tokens }) {
        const inner = this.parser.parseInline(tokens);
        const [, id, words = ""] = /^(?:<a id="([\w-]+)"><\/a>)?(.*)$/s.exec(inner) ?? [];
        heading = words.replaceAll(/<.*?>/g, "");
        return `<h${depth}${id === undefined ? "" : ` id="${id}"`}>${words}</h${depth}>\n`;
      },
      /** What follows the language is the listing's name. */
      code({ text, lang = "" }) {
        const name = lang.replace(/^\S*\s*/, "");
        if (name === "") throw new Error(`a listing without a name: ${text.slice(0, 60)}`);
        return scrolling(scrollLook.listing, escaped(name), `<pre translate="no">${escaped(text)}</pre>`);
      },
      /** The pages that need no lab are there for whoever reads this. */
      codespan({ text }) {
        const [, page] = /^\/(solo|merge|replay)$/.exec(text) ?? [];
        const code = `<code translate="no">${escaped(text)}</code>`;
        return page === undefined
          ? code
          : `<a href="${pageAt(page as "solo" | "merge" | "replay")}">${code}</a>`;
      },
      link({ href, tokens }) {
        const words = this.parser.parseInline(tokens);
        const address = addressIn(href);
        return address === null ? words : `<a href="${address}">${words}</a>`;
      },
      /** A drawing becomes a part of the page, and takes the colours of its theme. */
      image: ({ href }) => readDocs(href).replace(/<style>.*?<\/style>\s*/s, ""),
      table({ header, rows }) {
        const table = tableOf(heading, header, rows, ({ tokens }) => this.parser.parseInline(tokens));
        return header.length > 3 ? scrolling(scrollLook.table, heading, table) : table;
      },
      html: ({ text }) => text.replaceAll(/<!--.*?-->\n?/gs, ""),
    },
  });
  return marked.parse(markdown, { async: false });
}

/**
 * A page whose sections are looked up one at a time: a line each, opened by a press or by a link to it. The address
 * stands in what is folded away, since browsers open whatever hides the place that a link leads to.
 */
export function folded(html: string): string {
  return html.replaceAll(
    /<h2 id="([\w-]+)">(.*?)<\/h2>\n([\s\S]*?)(?=<h2 |$)/g,
    (_, id: string, words: string, section: string) =>
      `<details><summary><h2>${words}</h2></summary>\n<div id="${id}">${section}</div></details>\n`,
  );
}

function tableOf(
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
  return `<table aria-label="${label}" class="${tableLook(header.length)}">
<thead><tr>${head.join("")}</tr></thead>
<tbody>${body.join("")}</tbody></table>\n`;
}

/** What scrolls must be reachable by keyboard, and say what it is. */
function scrolling(look: string, label: string, inner: string): string {
  return `<section tabindex="0" aria-label="${label}" class="${look}">${inner}</section>\n`;
}

/** Files of the docs link to each other, and to the source, which no page shows. */
function addressIn(href: string): string | null {
  const [, file, place = ""] = /^([\w-]+\.md)(#.*)?$/.exec(href) ?? [];
  const topic = topicNames.find((name) => topics[name].file === file);
  if (topic !== undefined) return `${addressOf(topic)}${place}`;
  if (href.startsWith("/news/")) return outageAt(href.slice("/news/".length));
  if (href.startsWith("/solo?")) return href.replace("/solo", pageAt("solo"));
  return href.startsWith("../") ? null : href;
}

function escaped(text: string): string {
  return text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll('"', "&quot;");
}

/** How the docs look. Markdown names no classes: what it makes is dressed from outside, and tables by their columns. */
export const proseLook = [
  "text-[1rem] leading-relaxed",
  "[&>*]:mt-3 [&_a]:underline [&_a]:underline-offset-4 [&_code]:font-mono",
  "[&>h1]:mt-8 [&>h1]:text-4xl [&>h1]:font-semibold [&>h1]:tracking-[-0.03em]",
  // The first sentence of a page.
  "[&>h1+p]:text-lg [&>h1+p]:text-pretty [&>h1+p]:text-muted",
  "[&>h2]:mt-10 [&>h2]:scroll-mt-6 [&>h2]:text-2xl [&>h2]:font-semibold [&>h2]:tracking-[-0.02em]",
  "[&_h3]:scroll-mt-6 [&_h3]:font-medium",
  // Sections that are folded away.
  "[&_summary>h2]:inline [&_summary>h2]:text-lg [&_summary:has(h2)]:py-2 [&>details:has(h2)]:mt-0",
  "[&>details>div]:scroll-mt-16 [&>details>div]:pb-8 [&>details>div>*]:mt-3",
  "[&_ol]:list-decimal [&_ol]:space-y-2 [&_ol]:pl-6 [&_ol]:marker:text-muted",
  "[&_ul]:list-disc [&_ul]:space-y-1 [&_ul]:pl-6 [&_h3+ul]:text-label [&_h3+ul]:text-muted",
  "[&_ul:has(svg)]:grid [&_ul:has(svg)]:list-none [&_ul:has(svg)]:gap-x-6 [&_ul:has(svg)]:pl-0 sm:[&_ul:has(svg)]:grid-cols-2",
  "[&_li:has(svg)]:flex [&_li:has(svg)]:items-center [&_li:has(svg)]:gap-3 [&_li>svg]:size-9 [&_li>svg]:shrink-0",
  // Asides: where something was read, and under which conditions.
  "[&_small]:block [&_small]:text-note [&_small]:text-muted [&_small_a]:inline-block [&_small_a]:py-1",
  "[&_summary]:w-fit [&_summary]:py-1 [&_summary]:font-medium [&_summary]:underline [&_summary]:underline-offset-4",
].join(" ");

/** A listing or a table that scrolls sideways rather than breaking. */
const scrollLook = {
  listing:
    "overflow-x-auto rounded-lg border border-line bg-sunken p-4 [&_pre]:font-mono [&_pre]:text-caption [&_pre]:leading-relaxed",
  table: "overflow-x-auto",
} as const;

/**
 * Tables are dressed as a whole, by the places of their cells: the longest page has two thousand cells, and their own
 * classes would be half of it.
 */
const anyTable = [
  "border-y border-line text-left [&_tbody]:divide-y [&_tbody]:divide-line [&_tr]:align-top",
  "[&_thead_tr]:border-b [&_thead_tr]:border-line [&_thead_th]:font-medium [&_td]:text-muted",
].join(" ");

/** Words and what they mean. On a phone they stand below each other. */
const terms = [
  "w-full wrap-anywhere max-sm:block sm:table-fixed [&_thead]:hidden max-sm:[&_tbody]:block",
  "max-sm:[&_tr]:block max-sm:[&_tr]:py-2 max-sm:[&_td]:block sm:[&_td]:py-2",
  "[&_th]:font-medium max-sm:[&_th]:block sm:[&_th]:w-[12.5rem] sm:[&_th]:py-2 sm:[&_th]:pr-6 [&_th_code]:text-caption",
].join(" ");

/** What something is about, and two things that are said of it. On a phone it has a line of its own above them. */
const beside = [
  "w-full text-note wrap-anywhere max-sm:block sm:table-fixed max-sm:[&_thead]:block max-sm:[&_tbody]:block",
  "max-sm:[&_tr]:grid max-sm:[&_tr]:grid-cols-2 max-sm:[&_tr]:gap-x-4 [&_td]:py-1.5 [&_th]:py-1.5",
  "[&_tbody_th]:font-normal sm:[&_th:first-child]:w-[28%] sm:[&_th:first-child]:pr-4",
  "max-sm:[&_th:first-child]:col-span-2 max-sm:[&_th:first-child]:pb-0 [&_th:first-child_code]:text-caption",
  "sm:[&_tr>:nth-child(2)]:w-2/5 sm:[&_tr>:nth-child(2)]:pr-4",
].join(" ");

/** More columns than a phone has room for. What is set in bold is what a reader looks for. */
const wide = [
  "w-full min-w-[42rem] text-note [&_tbody_th]:font-normal [&_strong]:font-normal [&_strong]:text-diverged",
  "[&_td]:py-1.5 [&_td]:pr-4 [&_td]:whitespace-nowrap [&_th]:py-1.5 [&_th]:pr-4 [&_th]:whitespace-nowrap",
].join(" ");

const tableLook = (columns: number): string =>
  `${anyTable} ${columns < 3 ? terms : columns < 4 ? beside : wide}`;
