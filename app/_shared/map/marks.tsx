import type { MouseEvent } from "react";
import { SiteMark } from "../site/site-mark";
import { stateColours } from "../site/site-state";
import type { PlacedLabel } from "./labels";
import type { Layout } from "./layout";
import { gaugeSlotWidth, gaugeWidth, LoadGauge } from "./load-gauge";
import { type CitySpot, controlPointOf } from "./place";
import { clientsSuffix, type MapCity, type MapLink, markRadius } from "./types";

/** A city's marker. With `onChoose` it is also a button. */
export function CityMark({
  city,
  spot,
  neighbours,
  isChosen,
  onChoose,
}: {
  readonly city: MapCity;
  readonly spot: CitySpot;
  readonly neighbours: readonly CitySpot[];
  readonly isChosen: boolean;
  readonly onChoose: ((id: string) => void) | undefined;
}) {
  const at = `translate(${round(spot.x)} ${round(spot.y)})`;
  const mark =
    city.headcount !== undefined ? (
      <HeadcountMark city={city} r={spot.r} />
    ) : (
      <g transform={`scale(${round(spot.r / markRadius[city.state])})`}>
        <SiteMark state={city.state} variant={city.variant} />
      </g>
    );
  if (onChoose === undefined) return <g transform={at}>{mark}</g>;
  // Touch targets are at least 44 px wide.
  const hitRadius = Math.max(22, spot.r + 4);
  return (
    // biome-ignore lint/a11y/useSemanticElements: an HTML button cannot be nested in SVG.
    <g
      transform={at}
      role="button"
      tabIndex={0}
      aria-label={city.description}
      aria-pressed={isChosen}
      data-city={city.id}
      className="group cursor-pointer outline-none"
      onClick={(event) => onChoose(tappedSpot(event, spot, neighbours).id)}
      onKeyDown={(event) => {
        if (event.key !== "Enter" && event.key !== " ") return;
        event.preventDefault();
        onChoose(city.id);
      }}
    >
      <circle r={hitRadius} fill="transparent" />
      <circle
        r={spot.r + 7}
        strokeWidth="3"
        className={`fill-none group-focus-visible:stroke-accent ${isChosen ? "stroke-text" : ""}`}
      />
      {mark}
    </g>
  );
}

/** Touch targets overlap on a crowded map, so a tap goes to the nearest marker and not to the topmost target. */
function tappedSpot(
  event: MouseEvent<SVGGElement>,
  target: CitySpot,
  neighbours: readonly CitySpot[],
): CitySpot {
  // A click from assistive technology has no position.
  if (event.detail === 0) return target;
  const { left, right, top, bottom } = event.currentTarget.getBoundingClientRect();
  const x = target.x + event.clientX - (left + right) / 2;
  const y = target.y + event.clientY - (top + bottom) / 2;
  const distance = (spot: CitySpot) => Math.hypot(spot.x - x, spot.y - y) - spot.r;
  return neighbours.reduce((best, each) => (distance(each) < distance(best) ? each : best), target);
}

function HeadcountMark({
  city: { state, headcount = 0 },
  r,
}: {
  readonly city: MapCity;
  readonly r: number;
}) {
  const { fill, stroke, ink } = stateColours[state];
  return (
    <>
      <circle r={round(r * 0.92)} strokeWidth={round(r * 0.16)} className={`${fill} ${stroke}`} />
      <text
        textAnchor="middle"
        dominantBaseline="central"
        fontSize={round(r * (headcount < 10 ? 1.4 : 1.05))}
        className={`${ink} font-strong`}
      >
        {headcount}
      </text>
    </>
  );
}

/** A city's label, client count and load, with a halo in the background colour. */
export function CityName({
  name,
  city,
  halo,
}: {
  readonly name: PlacedLabel;
  readonly city: MapCity;
  readonly halo: string;
}) {
  const isStrong = city.isHighlighted === true || city.label !== undefined;
  const isQuiet = city.isBot === true && !isStrong;
  const { spot } = name;
  const { left, right, top, bottom } = name.box;
  const { loadPct } = city;
  const middle = (top + bottom) / 2;
  // The name's width is only an estimate, so it is aligned against the gauge, which is at the marker's end.
  const slot = loadPct === undefined ? 0 : gaugeSlotWidth * name.size;
  const anchor = spot.x < left ? "start" : spot.x > right || slot > 0 ? "end" : "middle";
  const x = { start: left + slot, end: right - slot, middle: (left + right) / 2 }[anchor];
  return (
    <>
      <text
        x={round(x)}
        y={round(middle + name.size * 0.35)}
        textAnchor={anchor}
        fontSize={round(name.size)}
        strokeWidth={round(name.size * 0.24)}
        className={`${isQuiet ? "fill-muted italic" : "fill-text"} [paint-order:stroke] [stroke-linejoin:round] ${isStrong ? "font-strong tracking-[-0.02em]" : "font-city"} ${halo}`}
      >
        {name.text}
        {city.clients !== undefined && (
          <tspan className="fill-muted font-normal">{clientsSuffix(city)}</tspan>
        )}
      </text>
      {loadPct !== undefined && (
        <LoadGauge
          pct={loadPct}
          left={anchor === "start" ? left : right - gaugeWidth * name.size}
          middle={middle}
          size={name.size}
        />
      )}
    </>
  );
}

const round = (value: number) => Math.round(value * 10) / 10;

/** Screen-reader alternative to the map. */
export function ScreenReaderCities({ cities }: { readonly cities: readonly MapCity[] }) {
  return (
    <div className="sr-only">
      {cities.map(({ id, name, description }) => (
        // biome-ignore lint/a11y/useSemanticElements: the group describes a site, not a set of form fields.
        <div key={id} role="group" aria-label={name}>
          {description}
        </div>
      ))}
    </div>
  );
}

type LinkProps = {
  readonly kind: MapLink["kind"];
  readonly senders: MapLink["senders"];
  readonly from: CitySpot;
  readonly to: CitySpot;
  readonly em: number;
  /** The equator's y coordinate. */
  readonly equator: number;
  /** Stroke class for replication links. */
  readonly colour: string;
  readonly description: string;
  readonly onChoose: ((from: string, to: string) => void) | undefined;
};

/** A link between two cities. With `onChoose` it is also a button with a wide touch target. */
export function LinkLine(props: LinkProps) {
  const { from, to, equator, description, onChoose } = props;
  if (onChoose === undefined) return <Line {...props} />;
  const choose = () => onChoose(from.id, to.id);
  return (
    // biome-ignore lint/a11y/useSemanticElements: an HTML button cannot be nested in SVG.
    <g
      role="button"
      tabIndex={0}
      aria-label={description}
      className="group cursor-pointer outline-none"
      onClick={choose}
      onKeyDown={(event) => {
        if (event.key !== "Enter" && event.key !== " ") return;
        event.preventDefault();
        choose();
      }}
    >
      <path
        d={arcPath(from, to, equator)}
        strokeWidth="18"
        className="fill-none stroke-transparent group-focus-visible:stroke-accent/40"
      />
      <Line {...props} />
    </g>
  );
}

/** The link of the clients in a site's city. They get a marker beside the site, facing the server that they use. */
export function LocalClients(props: LinkProps) {
  const { from: site, to, em } = props;
  const r = em * 0.36;
  const part = (site.r + r * 1.2) / Math.max(1, Math.hypot(to.x - site.x, to.y - site.y));
  const from = { id: site.id, x: site.x + (to.x - site.x) * part, y: site.y + (to.y - site.y) * part, r };
  return (
    <>
      <Line {...props} from={from} />
      <g transform={`translate(${round(from.x)} ${round(from.y)}) scale(${round(r / markRadius.customer)})`}>
        <SiteMark state="customer" />
      </g>
    </>
  );
}

function Line({ kind, senders, from, to, em, equator, colour }: LinkProps) {
  switch (kind) {
    case "replication":
      return (
        <g className={`fill-none ${colour}`}>
          <path d={arcPath(from, to, equator)} strokeWidth={em * 0.105} />
          {senders?.map((sender) => (
            <path
              key={sender}
              d={arcPath(from, to, equator)}
              pathLength="1"
              strokeWidth={em * 0.45}
              className="in-transit"
              style={{ animationDirection: sender === from.id ? "normal" : "reverse" }}
            />
          ))}
        </g>
      );
    case "client":
      return <path d={straightPath(from, to, 0, 0)} strokeWidth={em * 0.06} className="stroke-outage" />;
    case "waiting":
      return (
        <path
          d={straightPath(from, to, from.r + em * 0.35, to.r * 1.5)}
          strokeWidth={em * 0.11}
          strokeDasharray={`${em * 0.02} ${em * 0.36}`}
          strokeLinecap="round"
          className="stroke-outline"
        />
      );
    case "cut":
      return (
        <path
          d={straightPath(from, to, from.r + em * 0.3, to.r + em * 0.3)}
          strokeWidth={em * 0.08}
          strokeDasharray={`${em * 0.5} ${em * 0.4}`}
          className="stroke-text"
        />
      );
  }
}

function arcPath(from: CitySpot, to: CitySpot, equator: number): string {
  const bend = controlPointOf(from, to, equator);
  return `M${round(from.x)} ${round(from.y)}Q${round(bend.x)} ${round(bend.y)} ${round(to.x)} ${round(to.y)}`;
}

/** SVG path for a straight line, shortened by `start` and `end`. */
function straightPath(from: CitySpot, to: CitySpot, start: number, end: number): string {
  const length = Math.max(1, Math.hypot(to.x - from.x, to.y - from.y));
  const at = (part: number) =>
    `${round(from.x + (to.x - from.x) * part)} ${round(from.y + (to.y - from.y) * part)}`;
  return start + end >= length ? "" : `M${at(start / length)}L${at(1 - end / length)}`;
}

/** A glow on the land around each city. The latest to join gets a larger glow and rings. */
export function CityLights({
  id,
  layout,
  cities,
  em,
}: {
  readonly id: string;
  readonly layout: Layout;
  readonly cities: readonly MapCity[];
  readonly em: number;
}) {
  const lit = cities.flatMap((city) => {
    const spot = layout.spots.get(city.id);
    return spot === undefined ? [] : { ...spot, isHighlighted: city.isHighlighted === true };
  });
  return (
    <>
      <clipPath id={`${id}shore`}>
        <use href={`#${id}land`} />
      </clipPath>
      <radialGradient id={`${id}glow`} className="[&_stop]:[stop-color:var(--replica)]">
        <stop offset="0" stopOpacity="0.55" />
        <stop offset="0.45" stopOpacity="0.22" />
        <stop offset="1" stopOpacity="0" />
      </radialGradient>
      <g clipPath={`url(#${id}shore)`} fill={`url(#${id}glow)`}>
        {lit.map(({ id: city, x, y, isHighlighted }) => (
          <circle
            key={city}
            cx={round(x)}
            cy={round(y)}
            r={em * layout.scale * (isHighlighted ? 6.5 : 4.2)}
            className="light-up"
          />
        ))}
      </g>
      {lit
        .filter(({ isHighlighted }) => isHighlighted)
        .map(({ id: city, x, y, r }) => (
          <g key={city} className="fill-none stroke-replica">
            <circle cx={x} cy={y} r={r * 1.5} strokeWidth={em * 0.18} />
            <circle cx={x} cy={y} r={r * 2.2} strokeWidth={em * 0.1} opacity="0.5" />
          </g>
        ))}
    </>
  );
}

/** Outage marker for a crashed single server: a large hexagon that shows the downtime. */
export function OutageMark({
  spot,
  value,
  unit,
  label,
}: {
  readonly spot: CitySpot | undefined;
  readonly value: string;
  readonly unit: string;
  readonly label: string;
}) {
  if (spot === undefined) return null;
  const size = spot.r / 5.2;
  return (
    <g
      transform={`translate(${round(spot.x)} ${round(spot.y)}) scale(${round(size * 10) / 380})`}
      textAnchor="middle"
    >
      <path d="M0-210 182-105V105L0 210-182 105V-105Z" className="fill-canvas" />
      <path d="M0-190 165-95V95L0 190-165 95V-95Z" className="fill-outage" />
      <text
        y="34"
        fontSize={value.length > 3 ? 118 : 164}
        className="fill-outage-ink font-strong tracking-[-0.055em]"
      >
        {value}
        <tspan fontSize="70" dx="12">
          {unit}
        </tspan>
      </text>
      <text y="92" fontSize="36" className="fill-outage-ink font-city">
        {label}
      </text>
    </g>
  );
}
