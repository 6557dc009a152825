import { expect, type Locator } from "@playwright/test";
import type { Tab } from "./tabs";

export const mergedEditor = ({ page }: Tab) =>
  page.getByRole("textbox", { name: "Merged by a CRDT (Yjs over y-webrtc)", exact: true });

export const lwwEditor = ({ page }: Tab) =>
  page.getByRole("textbox", { name: "Stored as one value (last-write-wins)", exact: true });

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
