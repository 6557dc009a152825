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
 * Converts a file's lines. A view that has only a mode and a merge rule gets its other settings from the header and
 * the changes requested since.
 */
export function restoreTrace(
  stored: readonly unknown[],
  header: { readonly config: Cluster; readonly sites: readonly string[] },
  applyPatch: (patch: ClusterPatch, base: Cluster) => Result<Cluster, unknown>,
): readonly unknown[] {
  const lines = stored.map((line) => (isFields(line) ? restoreLine(line, header.sites) : line));
  let requested = header.config;
  let bareView: { readonly index: number; readonly view: Fields } | null = null;
  for (const [index, line] of lines.entries()) {
    if (!isFields(line)) continue;
    if (line.kind === "view") bareView = line.cluster === undefined ? { index, view: line } : null;
    else if (line.kind === "fault" && line.verb === "configure") {
      // A simulation traces the whole command before its view, and a lab only the patch, after its view.
      const { cluster } = Object(line.fields);
      const patch = clusterPatchSchema.safeParse(cluster ?? line.fields).data;
      const after = patch && applyPatch(patch, requested);
      if (after?.ok) requested = after.value;
      if (cluster !== undefined) continue;
    } else continue;
    if (bareView !== null) lines[bareView.index] = withSettings(bareView.view, requested);
  }
  return lines;
}

function withSettings(view: Fields, requested: Cluster): Fields {
  const mode = clusterSchema.shape.mode.safeParse(view.mode).data ?? requested.mode;
  const merge = mergeRules.find((rule) => rule === String(view.merge).replace(" by field", ""));
  return { ...view, cluster: { ...requested, mode, merge: merge ?? requested.merge } };
}
