/**
 * Imitates Chrome's page translation, which needs the network: merges adjacent text nodes and replaces each with
 * `<font><font>TEXT</font></font>` in capitals, now and after every change. Runs in the page, so it imports nothing.
 */
export function startTranslator(): void {
  function translate(element: Element): void {
    if (element.matches("font, script, style, textarea, option, svg, code, [translate=no]")) return;
    element.normalize();
    for (const child of [...element.childNodes]) {
      if (child instanceof Element) translate(child);
      if (!(child instanceof Text) || child.data.trim() === "") continue;
      const wrapper = document.createElement("font");
      wrapper.appendChild(document.createElement("font")).textContent = child.data.toUpperCase();
      element.insertBefore(wrapper, child);
      element.removeChild(child);
    }
  }
  translate(document.body);
  setInterval(() => translate(document.body), 100);
}
