import { lazyComponent } from "@/app/_shared/ui/lazy-component";

/** For pages that do not otherwise load the challenges. */
export const LazyKeepProgress = lazyComponent(async () => (await import("./keep-progress")).KeepProgress);
