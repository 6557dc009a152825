import { type ReactNode, useRef } from "react";
import { type Size, useSize } from "../ui/use-size";
import type { Layout } from "./layout";

/** A pop-up anchored to one city or to the two ends of a link. */
export type Card = { readonly at: readonly string[]; readonly content: ReactNode };

const cardWidth = 276;
const cardMargin = 8;

const clamp = (start: number, length: number, room: number) =>
  Math.max(cardMargin, Math.min(start, room - length - cardMargin));

/**
 * Positions a card below cities in the map's upper half and above those in the lower half, or beside them if the map
 * is too short. On a phone it is pinned to the bottom of the window.
 */
export function AnchoredCard({
  card,
  layout,
  size: box,
}: {
  readonly size: Size;
  readonly card: Card;
  readonly layout: Layout;
}) {
  const frame = useRef<HTMLDivElement>(null);
  const height = useSize(frame)?.height ?? 0;
  const spots = card.at.flatMap((id) => layout.spots.get(id) ?? []);
  if (spots.length === 0) return null;
  const offset = layout.parts.map(({ offset }) => offset);
  const mean = (of: (spot: (typeof spots)[number]) => number) =>
    spots.reduce((sum, spot) => sum + of(spot), 0) / spots.length;
  const [x, y] = [mean((spot) => spot.x), mean((spot) => spot.y)];
  // Allow for the offset of the pieces during a partition.
  const clearance = 18 + mean(({ r }) => r) + Math.max(0, ...offset.map((by) => Math.abs(by.y)));
  const width = cardWidth * box.zoom;
  const top = y < box.height * 0.55 ? y + clearance : y - clearance - height;
  const fits = top === clamp(top, height, box.height);
  const beside = x < box.width / 2 ? x + clearance : x - clearance - width;
  const left = clamp(fits ? x - width / 2 : beside, width, box.width);
  return (
    <div
      ref={frame}
      className="absolute z-10 max-sm:fixed! max-sm:inset-x-4! max-sm:top-auto! max-sm:bottom-26! max-sm:z-30 max-sm:w-auto!"
      style={{ left, width, top: clamp(top, height, box.height) }}
    >
      {card.content}
    </div>
  );
}
