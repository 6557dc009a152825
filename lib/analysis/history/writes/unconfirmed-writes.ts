/** Each active-active site's writes since the last that it acknowledged. They may not be on its disk. */

import type { Completion } from "../../../cluster/trace/outcomes";
import { addToGroup } from "../../../kernel/lists";
import type { Write } from "./write";

export function createUnconfirmedWrites() {
  const bySite = new Map<string, Write[]>();

  function onEnd(end: Completion | undefined): void {
    if (end?.kind !== "ok") return;
    const own = bySite.get(end.servedBy);
    own?.splice(0, own.findIndex(({ op }) => op === end.id) + 1);
  }

  return {
    onEnd,
    /** Only the edge traces a routed client's reply, so its `end` may be known before the site reports the write. */
    onAppend(site: string, write: Write, end: Completion | undefined): void {
      addToGroup(bySite, site, write);
      onEnd(end);
    },
    take: (site: string): readonly Write[] => bySite.get(site)?.splice(0) ?? [],
  };
}
