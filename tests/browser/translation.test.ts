import fc from "fast-check";
import { createElement, type ReactNode } from "react";
import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";
import { expect, onTestFinished, test } from "vitest";
import { installTranslationSupport } from "../../app/_shared/translation/install";

installTranslationSupport();

function mount() {
  const container = document.body.appendChild(document.createElement("div"));
  const root = createRoot(container);
  onTestFinished(() => root.unmount());
  const render = (...children: ReactNode[]) =>
    flushSync(() => root.render(createElement("p", null, ...children)));
  render();
  return { render, paragraph: container.firstElementChild as Element };
}

function font(text: string): Element {
  const wrapper = document.createElement("font");
  wrapper.append(text);
  return wrapper;
}

/** Translates into capitals, after merging adjacent text nodes. */
const replacingText =
  (replace: (text: Text, translation: string, parent: Element) => void) => (root: Element) => {
    root.normalize();
    for (const parent of [root, ...root.querySelectorAll("b")])
      for (const child of [...parent.childNodes])
        if (child instanceof Text) replace(child, child.data.toUpperCase(), parent);
  };

const translators: Record<string, (root: Element) => void> = {
  "wraps text in font elements": replacingText((text, translation) => text.replaceWith(font(translation))),
  "runs as a page script": replacingText((text, translation, parent) => {
    parent.insertBefore(font(translation), text);
    parent.removeChild(text);
  }),
  "reuses text nodes": replacingText((text, translation) => text.replaceData(0, text.length, translation)),
  "creates new text nodes": replacingText((text, translation) => text.replaceWith(translation)),
  "clones inline elements": (root) => {
    if ([...root.childNodes].some((child) => child instanceof Text))
      root.replaceChildren(...root.cloneNode(true).childNodes);
  },
};

const word = fc.constantFrom("votes ", "1", "2", "1 lost ", "12 lost ", null);
const child = fc.oneof(word, fc.array(word, { maxLength: 2 }));
const steps = fc.array(fc.tuple(fc.array(child, { maxLength: 3 }), fc.boolean()), {
  maxLength: 30,
  size: "max",
});

test.each(Object.entries(translators))(
  "every update is shown under a translator that %s",
  async (_, translate) => {
    await fc.assert(
      fc.asyncProperty(steps, async (updates) => {
        const { render, paragraph } = mount();
        for (const [children, isTranslated] of updates) {
          render(...children.map((each) => (Array.isArray(each) ? createElement("b", null, ...each) : each)));
          expect(paragraph.textContent.toLowerCase()).toBe(children.flat().join(""));
          if (isTranslated) translate(paragraph);
          await Promise.resolve();
        }
      }),
      { numRuns: 500 },
    );
  },
);

test.each([
  ["Down for 1.5 s", "Seit 1,5 s ausgefallen", "Down for 1.6 s", "Seit 1,6 s ausgefallen"],
  ["2 of 5", "5人中2人", "3 of 5", "5人中3人"],
  ["5 of 5", "5人中5人", "5 of 6", "5 of 6"],
  ["2 votes", "zwei Stimmen", "3 votes", "3 votes"],
  ["2 saved", "2 gespeichert", "2 lost", "2 lost"],
])("“%s”, translated as “%s” and updated to “%s”, reads “%s”", (before, translation, after, expected) => {
  const { render, paragraph } = mount();
  render(before);
  paragraph.replaceChildren(font(translation));
  render(after);
  expect(paragraph.textContent).toBe(expected);
});

test("a field keeps the focus when the text around it changes", () => {
  const { render, paragraph } = mount();
  render("Name", createElement("input"));
  paragraph.querySelector("input")?.focus();
  paragraph.firstChild?.replaceWith(font("Nom"));
  render("City", createElement("input"));
  expect([paragraph.textContent, document.activeElement?.tagName]).toEqual(["City", "INPUT"]);
});

test("removing a node from the wrong parent still throws", () => {
  expect(() => mount().paragraph.removeChild(new Text("stray"))).toThrow(/not a child/);
});
