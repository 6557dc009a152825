import { textWidth } from "./labels";
import type { Layout } from "./layout";
import { controlPointOf } from "./place";
import type { MapLink } from "./types";

type Surface = { readonly layout: Layout; readonly em: number };

/** Badges are staggered along their links, because links to neighbouring cities almost coincide. */
export function LinkBadges({ links, ...surface }: Surface & { readonly links: readonly MapLink[] }) {
  const badged = links.filter(({ badge }) => badge !== undefined);
  return badged.map((link, i) => (
    <Badge key={`${link.from} ${link.to}`} link={link} share={(i + 2) / (badged.length + 3)} {...surface} />
  ));
}

/** Drawn `share` of the way along the link, unless the markers at its ends leave no room. */
function Badge({ link, share, layout, em }: Surface & { readonly link: MapLink; readonly share: number }) {
  const [from, to] = [layout.spots.get(link.from), layout.spots.get(link.to)];
  if (link.badge === undefined || from === undefined || to === undefined) return null;
  const size = em * (link.badge.length === 1 ? 1.4 : 0.76);
  const height = em * 1.5;
  const width = textWidth(link.badge) * size + em * 0.66;
  if (Math.hypot(to.x - from.x, to.y - from.y) < from.r + to.r + width) return null;
  const bend = controlPointOf(from, to, layout.equator);
  // Only replication links are curved.
  const bow = link.kind === "replication" ? bend.y - (from.y + to.y) / 2 : 0;
  const x = from.x + (to.x - from.x) * share;
  const y = from.y + (to.y - from.y) * share + 2 * share * (1 - share) * bow;
  return (
    <g transform={`translate(${x} ${y})`}>
      <rect
        x={-width / 2}
        y={-height / 2}
        width={width}
        height={height}
        rx={height / 2}
        className="fill-text"
      />
      <text textAnchor="middle" y={size * 0.33} fontSize={size} className="fill-canvas font-city">
        {link.badge}
      </text>
    </g>
  );
}
