"use client";
import { useRef } from "react";
import { transportLabels } from "@/app/_shared/site/display-text";
import type { NameOf } from "@/app/_shared/site/names";
import { SiteMark } from "@/app/_shared/site/site-mark";
import type { SiteState } from "@/app/_shared/site/site-state";
import { useSize } from "@/app/_shared/ui/use-size";
import type { SiteSeat } from "@/lib/session/view-model";
import { type DialPoint, layOutDial } from "./dial-layout";

/** Polar chart of round-trip times to the other sites. Relayed links are dashed, and cut links end in a gap. */
export function Dial({
  view,
  mark,
  nameOf,
}: {
  readonly view: SiteSeat;
  readonly mark: SiteState;
  readonly nameOf: NameOf;
}) {
  const box = useRef<HTMLDivElement>(null);
  const width = useSize(box)?.width ?? 390;
  const isWide = width > 520;
  const height = isWide ? 560 : 290;
  const fontSize = isWide ? 17 : 15;
  const places = new Map(view.podSnapshot?.sites.map((site) => [site.id, site]));
  const me = places.get(view.site) ?? { lat: 0, lon: 0 };
  const peers = view.links.map((link) => {
    const { lat, lon } = places.get(link.to) ?? { lat: 0, lon: 0 };
    return { lat, lon, link, name: nameOf(link.to), isPrimary: link.to === view.engine.primary };
  });
  const options = {
    halfWidth: width / 2 - (isWide ? 0 : 20),
    fontSize,
    ...(isWide ? { radius: 248, maxPeers: 12 } : { radius: 130, maxPeers: 8 }),
  };
  const { points, rings, left } = layOutDial(me, peers, options);
  return (
    <div ref={box} className="-mx-6 wide:mx-0">
      <svg
        width={width}
        height={height}
        viewBox={`${-width / 2} ${-height / 2} ${width} ${height}`}
        role="img"
        aria-label={describeDial(points)}
        className="block overflow-visible"
        fontSize={fontSize}
      >
        {[...rings].reverse().map(({ ms, radius }, i) => (
          <circle
            key={ms}
            r={radius}
            className={i === rings.length - 1 ? "fill-sunken stroke-line" : "fill-none stroke-line"}
            strokeWidth="1.5"
          />
        ))}
        {(points.length === 0 ? [] : rings).map(({ ms, radius }, i) => (
          <text
            key={ms}
            y={radius + 5}
            textAnchor="middle"
            fontSize={fontSize - 2}
            strokeWidth="6"
            className="fill-muted stroke-canvas [paint-order:stroke]"
          >
            {ms}
            {i === rings.length - 1 && " ms"}
          </text>
        ))}
        {points.map((point) => (
          <Line key={point.link.to} point={point} />
        ))}
        <g transform={`scale(${isWide ? 2.4 : 1.6})`}>
          <SiteMark state={mark} />
        </g>
        {points.map((point) => (
          <Endpoint key={point.link.to} point={point} />
        ))}
      </svg>
      <p className="mx-6 flex justify-between gap-x-4 text-label text-muted wide:mx-0 wide:justify-start">
        <span>
          <LineKey /> direct
        </span>
        <span>
          <LineKey dashes="5 3" /> relayed
        </span>
        {left > 0 && <span className="hidden wide:inline">and {left} more</span>}
      </p>
    </div>
  );
}

function LineKey({ dashes }: { readonly dashes?: string }) {
  return (
    <svg viewBox="0 0 34 10" aria-hidden="true" className="mr-1 inline-block h-2.5 w-8.5">
      <path d="M0 5H34" className="stroke-text" strokeWidth="2.6" strokeDasharray={dashes} />
    </svg>
  );
}

const isCut = ({ link }: DialPoint) => link.status === "cut" || link.status === "pulled";

function Line({ point }: { readonly point: DialPoint }) {
  const { x, y, link, isPrimary } = point;
  const d = `M0 0L${x} ${y}`;
  if (link.status !== "up") {
    return (
      <path
        d={d}
        className="stroke-outline"
        strokeWidth="1.7"
        strokeDasharray="0.5 5.3"
        strokeLinecap="round"
      />
    );
  }
  const dashes = link.via === "direct" || link.via === "memory" ? undefined : "4.8 3.1";
  return isPrimary ? (
    <path d={d} className="stroke-primary" strokeWidth="3.6" strokeDasharray={dashes && "9 5"} />
  ) : (
    <path d={d} className="stroke-text" strokeWidth="1.8" strokeDasharray={dashes} />
  );
}

function Endpoint({ point }: { readonly point: DialPoint }) {
  const { x, y, isPrimary, name, note, anchor, labelX, labelY } = point;
  return (
    <>
      <g transform={`translate(${x} ${y})`}>
        {isPrimary && !isCut(point) && (
          <g transform="scale(1.1)">
            <SiteMark state="primary" />
          </g>
        )}
        {!isPrimary && !isCut(point) && <circle r="5.5" className="fill-replica" />}
        {isCut(point) && (
          <g transform={`rotate(${(Math.atan2(y, x) * 180) / Math.PI})`}>
            <circle r="6" className="fill-canvas" />
            <path d="M-2.9-6v12M2.9-6v12" className="stroke-text" strokeWidth="2" />
          </g>
        )}
      </g>
      <text
        x={labelX}
        y={labelY + 5}
        textAnchor={anchor}
        strokeWidth="5"
        strokeLinejoin="round"
        className={`fill-text stroke-canvas [paint-order:stroke] ${isPrimary ? "font-[650]" : "font-[550]"}`}
      >
        {name} <tspan className="fill-muted font-normal">{note}</tspan>
      </text>
    </>
  );
}

/** Text alternative for screen readers. */
function describeDial(points: readonly DialPoint[]): string {
  const each = points.map(({ name, link }) =>
    link.status === "up"
      ? `${name} ${Math.round(link.rttMs ?? 0)} ms, ${transportLabels[link.via]}`
      : `${name} ${link.status}`,
  );
  return `Round-trip time to each city: ${each.join("; ") || "no other city has joined yet"}.`;
}
