import { faultOf, isFault } from "@/lib/faults/all";
import type { TimedDeed } from "@/lib/tools/solo/scripts";

type Named = (site: string) => string;

/** The timeline label of an action, or null if it is not marked there. */
export function deedWords(deed: TimedDeed, nameOf: Named): string | null {
  if (isFault(deed)) return faultOf(deed.do).done(deed, nameOf);
  if (deed.do === "promote") return `${nameOf(deed.site)} promoted`;
  return deed.do === "configure" ? "settings changed" : null;
}
