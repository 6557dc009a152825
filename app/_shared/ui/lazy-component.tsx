import { type ComponentType, createElement, lazy, type ReactNode, Suspense } from "react";
import { untilLoaded } from "@/lib/session/until-loaded";

/**
 * A component that is loaded on first render, or earlier by `preload`. A failed fetch is retried, so that going
 * offline does not break the page.
 */
export function lazyComponent<Props extends object>(
  load: () => Promise<ComponentType<Props>>,
  fallback: ReactNode = null,
): ComponentType<Props> & { readonly preload: () => void } {
  let loading: Promise<ComponentType<Props>> | null = null;
  function loadOnce(): Promise<ComponentType<Props>> {
    loading ??= untilLoaded(load);
    return loading;
  }
  const LazyComponent = lazy(async () => ({ default: await loadOnce() }));
  return Object.assign(
    (props: Props) => <Suspense fallback={fallback}>{createElement(LazyComponent, props)}</Suspense>,
    { preload: () => void loadOnce() },
  );
}
