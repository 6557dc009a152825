import { useEffect, useState } from "react";
import { useTappingPaused } from "@/app/_shared/phone/use-tapping-paused";

/** Long enough to notice it and raise a hand. */
const shownMs = 10_000;

/**
 * Tells a student that the teacher is looking for them. It covers the page without replacing it or taking the focus,
 * so nothing that they were typing or choosing is lost. `atMs` is on the page's clock.
 */
export function FoundNotice({ city, atMs }: { readonly city: string; readonly atMs: number }) {
  const [isShown, setShown] = useState(() => performance.now() < atMs + shownMs);
  // A student who is voting would dismiss it unseen.
  const isDismissible = useTappingPaused(city);
  useEffect(() => {
    const timer = setTimeout(() => setShown(false), atMs + shownMs - performance.now());
    return () => clearTimeout(timer);
  }, [atMs]);
  if (!isShown) return null;
  return (
    <button
      type="button"
      className="fixed inset-0 z-50 flex flex-col justify-center bg-replica px-6 pb-[18dvh] text-left font-[650] text-replica-ink select-none wide:px-16"
      onMouseDown={(event) => event.preventDefault()}
      onClick={() => isDismissible && setShown(false)}
    >
      <span
        translate="no"
        className="leading-none tracking-[-0.05em]"
        style={{ fontSize: `min(22dvh, 26vw, ${145 / city.length}vw)` }}
      >
        {city}
      </span>{" "}
      <span className="mt-5 text-[min(3rem,12.3vw,9dvh)] leading-[1.05] tracking-[-0.04em]">
        That’s you. <span className="block">Hold up your phone.</span>
      </span>
    </button>
  );
}
