import { domToBlob } from "modern-screenshot";
import { pageRules } from "./saved-report";

/** Wide enough for a slide, even from a phone. */
const widthPx = 1920;

/** An element as a PNG. The diagrams are HTML, so a library has to draw them. */
export async function pictureOf(element: HTMLElement): Promise<Blob> {
  // The library's own search for fonts needs an inline style sheet, which the content security policy refuses.
  const fonts = pageRules().filter((rule) => rule instanceof CSSFontFaceRule);
  const cssText = (await Promise.all(fonts.map(withInlineFile))).join("\n");
  return domToBlob(element, { scale: widthPx / element.offsetWidth, font: cssText !== "" && { cssText } });
}

/** A picture can load no files. */
async function withInlineFile({ cssText, parentStyleSheet }: CSSFontFaceRule): Promise<string> {
  const path = /url\("(?!data:)([^"]+)"\)/.exec(cssText)?.[1];
  if (path === undefined) return cssText;
  const response = await fetch(new URL(path, parentStyleSheet?.href ?? location.href));
  const bytes = new Uint8Array(await response.arrayBuffer());
  const base64 = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
  return cssText.replace(path, `data:font/woff2;base64,${base64}`);
}
