import { lazyComponent } from "@/app/_shared/ui/lazy-component";

/** Not part of a phone's first load, so that it never delays the first vote. */
export const SideQuestion = lazyComponent(async () => (await import("./side-question")).SideQuestion);
