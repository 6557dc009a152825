/** Converts the lines of a stored or downloaded trace. What a release never observed stays unreported. */

import type { Result } from "../../kernel/result";
import { type Cluster, type ClusterPatch, clusterPatchSchema, clusterSchema, mergeRules } from "../cluster";
import { type Fields, isFields, replaceSwim, restoreSettings, restoreTracedSettings } from "./settings";

function restoreLine(line: Fields, sites: readonly string[]): Fields {
  const { kind, fields, counted } = line;
  if (kind === "view") return restoreTracedSettings(line) as Fields;
  if (kind === "fault" && line.verb === "configure" && isFields(fields))
    return { ...line, fields: restoreSettings(replaceSwim(fields)) };
  if (kind === "invoke" && line.site === "edge" && line.home === undefined) {
    // The background client `edge-N` has always been in the city of the Nth site.
    const home = sites[Number(/^edge-(\d+)$/.exec(String(line.session))?.[1]) - 1];
    return home === undefined ? line : { ...line, home };
  }
  if (kind !== "note" || !isFields(counted)) return line;
  const { savedBy, lostBy = {} } = counted;
  // These checkpoints did not set background traffic apart, and placed no wait or loss in a city.
  return { ...line, counted: { wait: null, losses: [], lostBy, students: { savedBy, lostBy }, ...counted } };
}

/** Spares the server from parsing the other lines, which are nearly all. */
const convertible = /"kind":"(view|fault|note)"|^\{"site":"edge".*"kind":"invoke"(?!.*"home":)/;

/** Converts one line of JSON from the server's store. `sites` are the pod's, in order. */
export function restoreStoredLine(json: string, sites: readonly string[]): string {
  return convertible.test(json) ? JSON.stringify(restoreLine(JSON.parse(json), sites)) : json;
}

/**
 * Converts a file's lines, in order. A view that has only a mode and a merge rule gets its other settings from the
 * header and the changes requested since.
 */
export function createTraceRestorer(
  header: { readonly config: Cluster; readonly sites: readonly string[] },
  applyPatch: (patch: ClusterPatch, base: Cluster) => Result<Cluster, unknown>,
): (line: unknown) => unknown {
  let requested = header.config;
  return (stored) => {
    if (!isFields(stored)) return stored;
    const line = restoreLine(stored, header.sites);
    if (line.kind === "fault" && line.verb === "configure") {
      // A simulation traces the whole command, and a lab only its patch.
      const patch = clusterPatchSchema.safeParse(Object(line.fields).cluster ?? line.fields).data;
      const after = patch && applyPatch(patch, requested);
      if (after?.ok) requested = after.value;
    }
    if (line.kind !== "view" || line.cluster !== undefined) return line;
    const mode = clusterSchema.shape.mode.safeParse(line.mode).data ?? requested.mode;
    const merge = mergeRules.find((rule) => rule === String(line.merge).replace(" by field", ""));
    return { ...line, cluster: { ...requested, mode, merge: merge ?? requested.merge } };
  };
}
