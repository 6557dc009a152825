import { type FocusEvent, useLayoutEffect, useRef } from "react";

/** A partition or heal redraws the cities on other pieces of land. These props for the map keep the focus on its city. */
export function useCityFocus() {
  const map = useRef<SVGSVGElement>(null);
  const city = useRef<string | undefined>(undefined);
  useLayoutEffect(() => {
    if (city.current !== undefined && document.activeElement === document.body)
      map.current?.querySelector<SVGElement>(`[data-city="${city.current}"]`)?.focus();
  });
  return {
    ref: map,
    onFocus({ target }: FocusEvent<SVGElement>) {
      city.current = target.dataset.city;
    },
    onBlur() {
      city.current = undefined;
    },
  };
}
