import { Fragment } from "react";
import { encode } from "uqr";
import { displayUrl } from "./join-url";

/**
 * A QR code as one SVG path, black on white in every theme so that it scans reliably. `quiet` is the quiet zone, in
 * modules.
 */
export function QrCode({
  text,
  className,
  quiet = 4,
}: {
  readonly text: string;
  readonly className?: string;
  readonly quiet?: number;
}) {
  const { data, size } = encode(text, { ecc: "M", border: quiet });
  const path = data.flatMap((row, y) => row.map((dark, x) => (dark ? `M${x} ${y}h1v1h-1z` : ""))).join("");
  return (
    <svg
      viewBox={`0 0 ${size} ${size}`}
      role="img"
      aria-label={`QR code of ${text}`}
      shapeRendering="crispEdges"
      className={className}
    >
      <rect width={size} height={size} fill="#fff" />
      <path d={path} fill="#000" />
    </svg>
  );
}

/** A URL for students to type. It wraps at slashes and between the words of a host name, but not inside an IP address. */
export function Address({ url, className }: { readonly url: string; readonly className: string }) {
  const parts = [...displayUrl(url).matchAll(/.+?(?=\/|\.[a-z]|$)/g)];
  return (
    <p translate="no" className={`font-mono wrap-anywhere ${className}`}>
      {parts.map((part) => (
        <Fragment key={part.index}>
          <wbr />
          {part[0]}
        </Fragment>
      ))}
    </p>
  );
}
