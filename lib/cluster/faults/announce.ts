/** Apart from the wordings, because it needs the presets and the verbs' schema, which a first load must not include. */

import { parseRecordedVerb } from "../../protocol/verb";
import { presetLabel } from "../presets/all";
import { isDisruptive } from "./all";
import { findWording } from "./describe";
import type { PlaceNamer } from "./wording";

/** Announces a trace's fault event or a lab's command. Its fields may have any shape. */
export function announceFault(verb: string, recorded: unknown, name: PlaceNamer): string {
  if (verb === "repair") return "Injected faults are cleared at every connected site";
  if (verb === "reset") return "All data and faults are reset";
  const fields: Record<string, unknown> = Object(recorded);
  const site = typeof fields.site === "string" ? name(fields.site) : "";
  // The server gives a reason only for a connection that it lost, and then it does not know what happened.
  if (isDisruptive(verb) && "reason" in fields) return `${site} is unreachable`;
  if (verb === "crash" && fields.isServerRestart === true)
    return `${site} is a bot, and lost its disk when the lab server restarted`;
  // A simulation traces the whole command, and a lab only its patch.
  const parsed = parseRecordedVerb(verb, verb === "configure" ? { cluster: fields, ...fields } : fields);
  if (parsed?.do === "configure" && parsed.cluster.preset !== undefined) {
    const cluster = { ...parsed.cluster, preset: presetLabel(parsed.cluster.preset) };
    return findWording(parsed.do).announcement({ ...parsed, cluster }, name);
  }
  return parsed ? findWording(parsed.do).announcement(parsed, name) : `${verb} ${site}`.trim();
}
