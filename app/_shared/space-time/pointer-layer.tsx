import { useRef } from "react";
import type { DiagramLayout } from "./layout";

const clickPx = 6;

/** Handles clicks and drags. The event list below the diagram is the keyboard equivalent. */
export function PointerLayer({
  layout,
  scale,
  onChoose,
  onMove,
}: {
  readonly onChoose: (node: string, atMs: number) => void;
  readonly onMove: (byMs: number) => void;
  readonly layout: DiagramLayout;
  readonly scale: number;
}) {
  const dragRef = useRef<{ x: number; moved: number } | null>(null);
  const { left, x, rows } = layout;
  const msOf = (px: number) => px / (x(1) - x(0));
  return (
    <button
      type="button"
      tabIndex={-1}
      aria-hidden="true"
      className="absolute inset-0 cursor-crosshair touch-pan-y"
      onPointerDown={(event) => {
        event.currentTarget.setPointerCapture(event.pointerId);
        dragRef.current = { x: event.clientX, moved: 0 };
      }}
      onPointerMove={({ clientX }) => {
        const drag = dragRef.current;
        if (drag === null || clientX === drag.x) return;
        drag.moved += Math.abs(clientX - drag.x);
        if (drag.moved > clickPx) onMove(msOf((drag.x - clientX) / scale));
        drag.x = clientX;
      }}
      onPointerUp={({ clientX, clientY, currentTarget }) => {
        const isClick = (dragRef.current?.moved ?? 0) <= clickPx;
        dragRef.current = null;
        const frame = currentTarget.getBoundingClientRect();
        const [atX, atY] = [(clientX - frame.left) / scale, (clientY - frame.top) / scale];
        if (!isClick || atX < left) return;
        const distanceTo = ({ y }: { readonly y: number }) => Math.abs(y - atY);
        const row = rows.reduce((best, each) => (distanceTo(each) < distanceTo(best) ? each : best));
        onChoose(row.node, msOf(atX - x(0)));
      }}
      onPointerCancel={() => {
        dragRef.current = null;
      }}
    />
  );
}
