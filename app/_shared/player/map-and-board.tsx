import type { ComponentProps, ReactNode } from "react";
import { lazyComponent } from "../ui/lazy-component";

/** It has nothing to draw until the simulator has loaded. */
const SiteBoard = lazyComponent(async () => (await import("../board/board")).SiteBoard);

/** Lays out a map (`children`) with the board and a `result` beside it. On a phone they come last, so the timeline stays in view. */
export function MapAndBoard({
  children,
  result,
  ...board
}: ComponentProps<typeof SiteBoard> & { readonly children: ReactNode; readonly result?: ReactNode }) {
  return (
    <div className="contents min-h-60 flex-1 grid-cols-[minmax(0,1fr)_22rem] md:grid xl:grid-cols-[minmax(0,1fr)_min(51rem,58%)]">
      <div className="relative text-says max-md:h-[max(16rem,42svh)] max-sm:text-words">{children}</div>
      <div
        // biome-ignore lint/a11y/noNoninteractiveTabindex: a replay's rows have no buttons, and it must scroll by keyboard.
        tabIndex={0}
        className="relative px-4 py-2 text-[0.9375rem] max-md:order-last md:overflow-y-auto md:contain-size lg:pr-6"
      >
        <SiteBoard {...board} />
        {result}
      </div>
    </div>
  );
}
