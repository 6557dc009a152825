import { compile } from "html-to-text";

/** What a search can find: the text below a heading, or a term of the glossary. */
export type Section = Readonly<Record<"topic" | "anchor" | "page" | "heading" | "text", string>>;

const convertHtml = compile({
  wordwrap: false,
  selectors: [
    ...["svg", "thead", "img"].map((selector) => ({ selector, format: "skip" })),
    ...["h1", "h2", "h3", "h4", "ul", "ol", "li", "blockquote", "table", "td"].map((selector) => ({
      selector,
      format: "block",
    })),
    { selector: "a", format: "inline" },
    { selector: "th", format: "inlineSurround", options: { suffix: ":" } },
  ],
});

/** The words that a reader sees, on one line. */
export const toPlainText = (html: string) => convertHtml(html).replaceAll(/\s+/g, " ").trim();

/** Splits the output of `renderMarkdown`. */
export function splitSections(topic: string, page: string, html: string): readonly Section[] {
  return html.split(/(?=<h[23] id=|<th scope="row"><a id=)/).map((part) => {
    const [, tag = "", head = "", body = ""] = /^(<.*?>)(.*?)<\/(?:h\d|th)>(.*)$/s.exec(part) ?? [];
    const [, anchor = ""] = / id="(.+?)"/.exec(tag + head) ?? [];
    return { topic, anchor, page, heading: toPlainText(head), text: toPlainText(body) };
  });
}
