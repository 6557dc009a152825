import { geoNaturalEarth1 } from "d3-geo";
import { landOutline } from "@/app/_shared/map/land";

/** The SVG viewBox: as wide as a phone, and tall enough to extend behind the heading. */
const [width, height] = [390, 300];
const projection = geoNaturalEarth1()
  .center([24, 36])
  .scale(285)
  .translate([width / 2, height - 84])
  .clipExtent([
    [-20, -height],
    [width + 20, height],
  ]);
const land = landOutline(projection);

/** The rift's upper edge across the screen. The area above it is the northern side. */
const edge =
  "M-30 214 3 215 12 201 23 205 37 200 44 209 117 211 136 238 153 229 195 238 209 222 235 215 246 202 254 206 268 202 276 210 306 213 315 227 324 222 337 227 345 218 402 216 430 200";

/**
 * The home page's illustration for phones: land and rift, without cities. Rendered on the server, so phones do not
 * download the map.
 */
export function PhoneWorld() {
  const north = `${edge}V${-height}H-30Z`;
  return (
    <div className="relative h-[21.5vw] bg-sand md:hidden">
      <svg
        aria-hidden="true"
        viewBox={`0 0 ${width} ${height}`}
        className="absolute bottom-0 left-0 w-full overflow-visible"
      >
        <clipPath id="phone-north">
          <path d={north} />
        </clipPath>
        <path d={north} transform="translate(7 36)" className="fill-rift" />
        <path d={north} transform="translate(0 11)" className="fill-ice-cliff" />
        <path d={north} className="fill-ice" />
        <g clipPath="url(#phone-north)" className="fill-ice-land">
          <path d={land} />
        </g>
      </svg>
    </div>
  );
}
