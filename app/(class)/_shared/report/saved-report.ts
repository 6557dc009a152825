/** A copy of a rendered report that needs no script. */
export function staticCopyOf(sheet: HTMLElement): HTMLElement {
  const copy = sheet.cloneNode(true) as HTMLElement;
  for (const control of copy.querySelectorAll("[data-live]")) control.remove();
  // Glossary terms need scripts, so they become plain text.
  for (const term of copy.querySelectorAll("button")) term.replaceWith(...term.childNodes);
  // Relative links would point into the folder of the saved file.
  for (const link of copy.querySelectorAll("a")) link.setAttribute("href", link.href);
  return copy;
}

/** Serialises the report as a standalone HTML file with inline styles and no scripts. */
export function toStandaloneHtml(sheet: HTMLElement, title: string): string {
  const styles = [...document.styleSheets].flatMap((sheet) => rulesOf(sheet)).join("\n");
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

/** Omits web fonts to keep the file small; system fonts will do. */
function rulesOf(sheet: CSSStyleSheet): readonly string[] {
  try {
    return [...sheet.cssRules]
      .filter((rule) => !(rule instanceof CSSFontFaceRule))
      .map(({ cssText }) => cssText);
  } catch {
    // Style sheets injected by browser extensions cannot be read.
    return [];
  }
}
