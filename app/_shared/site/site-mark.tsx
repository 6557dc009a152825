import { type MarkVariant, type SiteState, stateColours } from "./site-state";

/** A pointy-topped hexagon of radius 10. */
const hexagon = "M0-10 8.66-5V5L0 10-8.66 5V-5Z";
const outerHexagon = "M0-13.2 11.43-6.6V6.6L0 13.2-11.43 6.6V-6.6Z";

type MarkProps = { readonly state: SiteState; readonly variant?: MarkVariant | undefined };

/**
 * A site's symbol as an SVG fragment, centred on the origin with a radius of about 10. States differ in shape and
 * glyph, not just colour. It has no accessible name.
 */
export function SiteMark({ state, variant }: MarkProps) {
  const { fill, stroke, ink } = stateColours[state];
  switch (state) {
    case "primary":
      if (variant === "leaderless") return <SiteMark state="replica" />;
      if (variant === "active")
        return (
          <g key={variant} className="pulse-once">
            <path d={hexagon} transform="scale(1.15)" className={stateColours.replica.fill} />
            <Glyph text="A" ink={stateColours.replica.ink} />
          </g>
        );
      return (
        <g key={state} className="crown-once">
          <path d={outerHexagon} className={`fill-none ${stroke}`} strokeWidth="1.4" />
          <path d={hexagon} className={fill} />
          <Glyph text={variant === "raft" ? "L" : "P"} ink={ink} />
        </g>
      );
    case "replica":
      if (variant === "coordinator")
        return <rect x="-9" y="-9" width="18" height="18" rx="3" className="fill-text" />;
      if (variant === "cold")
        return (
          <g key={variant} className="pulse-once">
            <rect
              x="-8"
              y="-8"
              width="16"
              height="16"
              rx="2.5"
              className={`fill-surface ${stroke}`}
              strokeWidth="2"
            />
            <Glyph text="C" ink="fill-text" />
          </g>
        );
      return (
        <g key={state} className="pulse-once">
          <circle r="9" className={fill} />
          <Glyph text={variant === "raft" ? "F" : "R"} ink={ink} />
        </g>
      );
    case "syncing":
      return (
        <g key={state} className="pulse-once">
          <circle r="6" className={fill} />
          <path d="M0-9.5A9.5 9.5 0 1 1-9.5 0" className={`fill-none ${stroke}`} strokeWidth="2" />
        </g>
      );
    case "suspect":
      return (
        <g key={state} className="pulse-once">
          <circle r="11" className={`fill-none ${stroke}`} strokeWidth="1.6" strokeDasharray="3.2 2.6" />
          <circle r="8" className={fill} />
          <Glyph text="?" ink={ink} />
        </g>
      );
    case "learner":
      return <circle key={state} r="5.4" className={`${fill} pulse-once`} />;
    case "customer":
      return <circle key={state} r="6.8" className={`${fill} ${stroke}`} strokeWidth="3.2" />;
    case "diverged":
      return (
        <g key={state} className="pulse-once">
          <path d="M0-11.5 11.5 0 0 11.5-11.5 0Z" className={fill} />
          <path
            d="M-4.4-2H4.4M-4.4 2H4.4M2.6-4.8-2.6 4.8"
            className="fill-none stroke-diverged-ink"
            strokeWidth="1.5"
          />
        </g>
      );
    case "dead":
      return (
        <g key={state} className="pulse-once">
          <circle
            r="9"
            className={`fill-surface ${stroke}`}
            strokeWidth="1.8"
            strokeDasharray="0.2 3.3"
            strokeLinecap="round"
          />
          <path d="M-3.6-3.6 3.6 3.6M3.6-3.6-3.6 3.6" className={`fill-none ${stroke}`} strokeWidth="1.8" />
        </g>
      );
    case "empty":
      return <circle r="8" className={`fill-surface ${stroke}`} strokeWidth="1.2" strokeDasharray="1.5 3" />;
  }
}

function Glyph({ text, ink }: { readonly text: string; readonly ink: string }) {
  return (
    <text
      y="0.5"
      textAnchor="middle"
      dominantBaseline="central"
      fontSize="9.5"
      className={`${ink} font-semibold`}
    >
      {text}
    </text>
  );
}

/** A standalone, decorative `SiteMark` for lists and legends. */
export function SiteIcon({ className, ...mark }: MarkProps & { readonly className?: string }) {
  return (
    <svg viewBox="-14 -14 28 28" aria-hidden="true" className={className ?? "size-7 shrink-0"}>
      <SiteMark {...mark} />
    </svg>
  );
}

/** The icon for lost writes. */
export function LossMark({ className = "size-3.5" }: { readonly className?: string }) {
  return <SiteIcon state="diverged" className={className} />;
}
