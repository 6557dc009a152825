import { replaceFigures } from "./figures";

// Remembers the DOM as React left it wherever a translator has changed it, so that it can be put back.

const originalChildren = new WeakMap<Node, readonly Node[]>();
const originalParent = new WeakMap<Node, Node>();
const originalText = new WeakMap<Node, string>();

/** Takes a batch of mutations that React did not make. */
export function rememberOriginals(records: readonly MutationRecord[]): void {
  const byParent = new Map<Node, MutationRecord[]>();
  for (const record of records) {
    const { type, target, oldValue } = record;
    if (type === "characterData") {
      if (!originalText.has(target)) originalText.set(target, oldValue ?? "");
    } else if (byParent.has(target)) byParent.get(target)?.push(record);
    else byParent.set(target, [record]);
  }
  for (const [parent, changes] of byParent) {
    if (originalChildren.has(parent) || !isTranslation(parent, changes)) continue;
    const children = childrenBefore(parent, changes);
    originalChildren.set(parent, children);
    for (const child of children) if (!originalParent.has(child)) originalParent.set(child, parent);
  }
}

/** Translators remove text nodes. So does typing in an editor, which must be left alone. */
function isTranslation(parent: Node, changes: readonly MutationRecord[]): boolean {
  if (parent instanceof HTMLElement && (parent.isContentEditable || !parent.translate)) return false;
  return changes.some(({ removedNodes }) => [...removedNodes].some((node) => node instanceof Text));
}

/** Undoes the changes, last first, on a copy of the child list. */
function childrenBefore(parent: Node, changes: readonly MutationRecord[]): readonly Node[] {
  return changes.reduceRight<Node[]>(
    (after, { addedNodes, removedNodes, previousSibling }) => {
      const added = new Set(addedNodes);
      const before = after.filter((node) => !added.has(node));
      before.splice(previousSibling === null ? 0 : before.indexOf(previousSibling) + 1, 0, ...removedNodes);
      return before;
    },
    [...parent.childNodes],
  );
}

/** Puts `node` back into the document, if the translator replaced it or an ancestor, and restores its content. */
export function restore(node: Node): void {
  for (let at: Node | null = node; at !== null; at = at.parentNode) {
    const parent = originalParent.get(at);
    if (parent !== undefined && (at.parentNode !== parent || at instanceof Text)) restoreChildren(parent);
  }
  restoreChildren(node);
  originalText.delete(node);
}

function restoreChildren(parent: Node): void {
  const children = originalChildren.get(parent);
  if (children === undefined) return;
  originalChildren.delete(parent);
  for (const child of [...parent.childNodes]) if (!children.includes(child)) child.remove();
  for (const [index, child] of children.entries()) {
    // Moving an element would take its focus, so those already in place are not touched.
    const found = parent.childNodes.item(index);
    if (found !== child) parent.insertBefore(child, found);
    if (originalText.has(child)) child.nodeValue = sourceOf(child);
    originalText.delete(child);
    originalParent.delete(child);
  }
}

const sourceOf = (node: Node) => originalText.get(node) ?? node.nodeValue ?? "";

/**
 * If `text` differs from the node's text only in its figures, writes them into the translation and returns true.
 * A running timer changes faster than a translator can follow, so its sentence would otherwise stay in English.
 */
export function updateTranslation(node: Node, text: string): boolean {
  const children = originalChildren.get(node);
  const changed = children?.length === 1 ? children[0] : node;
  if (!(changed instanceof Text)) return false;
  const parent = originalParent.get(changed);
  if (!parent?.isConnected) return false;
  const originals = originalChildren.get(parent) ?? [];
  const sources = originals.filter((child) => child instanceof Text);
  const shown = [...parent.childNodes]
    .filter((child) => child instanceof Text || !originals.includes(child))
    .flatMap(textNodesIn);
  const updated = replaceFigures(
    sources.map(sourceOf).join(""),
    sources.map((source) => (source === changed ? text : sourceOf(source))).join(""),
    shown.map(({ data }) => data),
  );
  if (updated === null) return false;
  for (const [index, part] of shown.entries())
    if (part.data !== updated[index]) part.data = updated[index] ?? "";
  originalText.set(changed, text);
  // "Show original" may put this very node back.
  if (!changed.isConnected) changed.data = text;
  return true;
}

function textNodesIn(node: Node): Text[] {
  return node instanceof Text ? [node] : [...node.childNodes].flatMap(textNodesIn);
}
