import { expect, type Locator } from "@playwright/test";
import type { Tab } from "./tabs";

export const mergedEditor = ({ page }: Tab) =>
  page.getByRole("textbox", { name: "Merged by a CRDT (Yjs over y-webrtc)", exact: true });

export const lwwVersion = ({ page }: Tab) =>
  page.getByRole("region", { name: "Stored as one value (last-write-wins)" }).getByRole("blockquote");

/** Ignores the dropped edits, which are shown struck through. */
export function expectLwwText(tab: Tab, text: string): Promise<void> {
  const kept = (element: Element) => [...element.childNodes].map((node) => node.nodeValue ?? "").join("");
  return expect.poll(() => lwwVersion(tab).evaluate(kept)).toBe(text);
}

/** An editor's text without the names on other students' cursors. */
export function textOf(editor: Locator): Promise<string> {
  return editor.evaluate((element) => {
    const copy = element.cloneNode(true) as Element;
    for (const cursor of copy.querySelectorAll(".cm-ySelectionCaret")) cursor.remove();
    return [...copy.children].map((line) => line.textContent).join("\n");
  });
}

export function expectText(editor: Locator, text: string): Promise<void> {
  return expect.poll(() => textOf(editor)).toBe(text);
}
