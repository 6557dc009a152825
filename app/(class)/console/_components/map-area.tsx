import { type ComponentProps, type ReactNode, useRef } from "react";
import { FaultMap } from "@/app/_shared/fault-controls/fault-map";
import { useSize } from "@/app/_shared/ui/use-size";

/** Map margins, in label heights. */
const joinPanelMargin = 26;
const footerPadding = 2.5;

type Props = {
  readonly map: ComponentProps<typeof FaultMap>;
  readonly footer: ReactNode;
  readonly hasJoinPanel: boolean;
  readonly children: ReactNode;
};

/** A lesson's map on the console. Its cities stay clear of the footer, which may wrap. */
export function MapArea({ map, footer, hasJoinPanel, children }: Props) {
  const footerBox = useRef<HTMLDivElement>(null);
  const size = useSize(footerBox);
  const margins = {
    top: 1,
    ...(size && { bottom: footerPadding + size.height / size.em }),
    ...(hasJoinPanel && { left: joinPanelMargin }),
  };
  // A side that cannot write is drawn dark, so text over the map needs its own background.
  const hasDarkSide = map.pod?.sides.some(({ canWrite }) => !canWrite);
  return (
    <div className="relative min-h-0 min-w-0 max-lg:flex max-lg:flex-col">
      <div className="inset-0 max-lg:order-2 max-lg:mt-2 max-lg:h-[20rem] lg:absolute lg:top-60 lg:border-t lg:border-line">
        <FaultMap {...map} margins={margins} />
      </div>
      {children}
      <div className="inset-x-0 bottom-0 px-5 py-4.5 max-lg:order-4 lg:absolute lg:pl-6">
        <div ref={footerBox} className={hasDarkSide ? "lg:rounded-2xl lg:bg-canvas lg:px-4 lg:py-2" : ""}>
          {footer}
        </div>
      </div>
    </div>
  );
}
