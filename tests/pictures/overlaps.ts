type Box = {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
};
/** The visible bounds of a text or a city marker. */
type VisibleBox = Box & {
  readonly name: string;
  readonly element: Element;
  readonly isMark: boolean;
};

/**
 * Lists texts and markers that overlap or leave the viewport. It is serialised into the page, so it must be
 * self-contained. Text is measured by its glyph bounds, because tightly set line boxes can overlap harmlessly.
 */
export function findOverlaps(): string[] {
  const canvas = document.createElement("canvas").getContext("2d");
  const root = document.getElementById("root");
  if (canvas === null || root === null) return ["nothing to look at"];
  const inks = new Map<string, { up: number; down: number }>();

  /** The empty space above and below a text's glyphs. */
  function glyphInsetsOf(text: string, style: CSSStyleDeclaration): { up: number; down: number } {
    const font = `${style.fontWeight} 100px ${style.fontFamily}`;
    const known = inks.get(font + text);
    if (known !== undefined || canvas === null) return known ?? { up: 0, down: 0 };
    canvas.font = font;
    const {
      actualBoundingBoxAscent,
      actualBoundingBoxDescent,
      fontBoundingBoxAscent,
      fontBoundingBoxDescent,
    } = canvas.measureText(style.textTransform === "uppercase" ? text.toUpperCase() : text);
    const whole = fontBoundingBoxAscent + fontBoundingBoxDescent;
    // As fractions of the font's bounding box.
    const ink = {
      up: (fontBoundingBoxAscent - actualBoundingBoxAscent) / whole,
      down: (fontBoundingBoxDescent - actualBoundingBoxDescent) / whole,
    };
    inks.set(font + text, ink);
    return ink;
  }

  /** False for hidden, clipped and screen-reader-only elements. */
  function isVisible(element: Element): boolean {
    if (!element.checkVisibility()) return false;
    for (let each: Element | null = element; each !== null && each !== root; each = each.parentElement) {
      const style = getComputedStyle(each);
      if (style.visibility === "hidden" || style.opacity === "0" || style.clipPath !== "none") return false;
      const { width, height } = each.getBoundingClientRect();
      if (style.position === "absolute" && width <= 1 && height <= 1) return false;
    }
    return true;
  }

  /** Treats markers as circles. */
  function isApart(a: VisibleBox, b: VisibleBox): boolean {
    if (a.left >= b.right || b.left >= a.right || a.top >= b.bottom || b.top >= a.bottom) return true;
    const [mark, other] = a.isMark ? [a, b] : [b, a];
    if (!mark.isMark) return false;
    const [r, x, y] = [
      (mark.right - mark.left) / 2,
      (mark.left + mark.right) / 2,
      (mark.top + mark.bottom) / 2,
    ];
    if (other.isMark) {
      const across = Math.hypot(x - (other.left + other.right) / 2, y - (other.top + other.bottom) / 2);
      return across >= r + (other.right - other.left) / 2;
    }
    const near = {
      x: Math.min(Math.max(x, other.left), other.right),
      y: Math.min(Math.max(y, other.top), other.bottom),
    };
    return Math.hypot(x - near.x, y - near.y) >= r;
  }

  /** Clips a box to its scrolling or ellipsised ancestors. Null if nothing remains. */
  function clipToAncestors(box: Box, element: Element): Box | null {
    let { left, top, right, bottom } = box;
    for (let each: Element | null = element; each !== null && each !== root; each = each.parentElement) {
      const { overflowY, textOverflow } = getComputedStyle(each);
      if (!/auto|scroll/.test(overflowY) && textOverflow !== "ellipsis") continue;
      const frame = each.getBoundingClientRect();
      [left, top] = [Math.max(left, frame.left), Math.max(top, frame.top)];
      [right, bottom] = [Math.min(right, frame.right), Math.min(bottom, frame.bottom)];
    }
    return right - left > 1 && bottom - top > 1 ? { left, top, right, bottom } : null;
  }

  const seen: VisibleBox[] = [];
  const textNodes = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  for (let node = textNodes.nextNode(); node !== null; node = textNodes.nextNode()) {
    const [text, element] = [node.textContent?.trim() ?? "", node.parentElement];
    if (text === "" || element === null || !isVisible(element)) continue;
    const ink = glyphInsetsOf(text, getComputedStyle(element));
    const range = document.createRange();
    range.selectNodeContents(node);
    for (const { left, top, right, bottom, width, height } of range.getClientRects()) {
      if (width < 1) continue;
      const lines = { left, right, top: top + ink.up * height, bottom: bottom - ink.down * height };
      const shown = clipToAncestors(lines, element);
      if (shown !== null) seen.push({ name: `“${text}”`, ...shown, element, isMark: false });
    }
  }
  // City markers, both on the map and inline.
  for (const mark of root.querySelectorAll(".pulse-once, .crown-once")) {
    const { left, top, right, bottom } = mark.getBoundingClientRect();
    if (isVisible(mark)) seen.push({ name: "a mark", left, top, right, bottom, element: mark, isMark: true });
  }

  const found = new Set<string>();
  const isTall = document.documentElement.scrollHeight > window.innerHeight;
  for (const [i, a] of seen.entries()) {
    const isOut = a.left < 0 || a.right > window.innerWidth || a.top < 0;
    if (isOut || (!isTall && a.bottom > window.innerHeight)) found.add(`${a.name} reaches over the edge`);
    for (const b of seen.slice(i + 1)) {
      // A mark may have its own letter or number in it.
      if (a.element.contains(b.element) || b.element.contains(a.element) || isApart(a, b)) continue;
      found.add(`${a.name} touches ${b.name}`);
    }
  }
  // During a partition, each label must lie entirely on its own side of the rift.
  for (const part of root.querySelectorAll(".rift-part")) {
    const ground = part.querySelector<SVGGeometryElement>(".rift-sea");
    for (const text of part.querySelectorAll<SVGTextElement>(":scope > text")) {
      const { x, y, width, height } = text.getBBox();
      const corners = [0, 1].flatMap((right) =>
        [0.25, 0.75].map((down) => new DOMPoint(x + right * width, y + down * height)),
      );
      if (ground !== null && !corners.every((corner) => ground.isPointInFill(corner)))
        found.add(`“${text.textContent}” stands on two sides`);
    }
  }
  return [...found];
}
