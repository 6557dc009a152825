import { isLasting, shareableUrl } from "@/app/_shared/homework/links";

/** A copy of a rendered report that needs neither a script nor a server that may be gone. */
export function staticCopyOf(sheet: HTMLElement): HTMLElement {
  const copy = sheet.cloneNode(true) as HTMLElement;
  // A cloned select forgets its value, and without scripts it would change nothing.
  const choices = [...sheet.querySelectorAll("select")].map(
    (select) => select.selectedOptions[0]?.text ?? "",
  );
  for (const [i, select] of copy.querySelectorAll("select").entries()) select.replaceWith(choices[i] ?? "");
  for (const control of copy.querySelectorAll("[data-live]")) control.remove();
  // Glossary terms need scripts, so they become plain text.
  for (const term of copy.querySelectorAll("button")) term.replaceWith(...term.childNodes);
  for (const link of copy.querySelectorAll("a")) {
    // A relative link would point into the folder of the saved file.
    link.href = shareableUrl(link.getAttribute("href") ?? "");
    if (!isLasting(link.href)) unlink(link);
  }
  return copy;
}

/** Keeps the text, unless it is marked as meaningless without its link. */
function unlink(link: HTMLAnchorElement): void {
  const text = document.createElement("b");
  text.append(...link.childNodes);
  if (link.hasAttribute("data-only-link")) link.remove();
  else link.replaceWith(text);
}

/** Serialises the report as a standalone HTML file with inline styles and no scripts. */
export function toStandaloneHtml(sheet: HTMLElement, title: string): string {
  // Web fonts are omitted to keep the file small; system fonts will do.
  const styles = pageRules()
    .filter((rule) => !(rule instanceof CSSFontFaceRule))
    .map(({ cssText }) => cssText)
    .join("\n");
  const page = document.implementation.createHTMLDocument(title);
  page.documentElement.lang = "en";
  const meta = page.createElement("meta");
  meta.setAttribute("charset", "utf-8");
  const width = page.createElement("meta");
  width.name = "viewport";
  width.content = "width=device-width, initial-scale=1";
  const style = page.createElement("style");
  style.textContent = styles;
  page.head.prepend(meta, width);
  page.head.append(style);
  page.body.className = document.body.className;
  page.body.append(page.importNode(staticCopyOf(sheet), true));
  return `<!doctype html>\n${page.documentElement.outerHTML}`;
}

export function pageRules(): readonly CSSRule[] {
  return [...document.styleSheets].flatMap((sheet) => {
    try {
      return [...sheet.cssRules];
    } catch {
      // Style sheets injected by browser extensions cannot be read.
      return [];
    }
  });
}
