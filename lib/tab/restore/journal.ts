/** Converts a journal's records from earlier formats. Anything malformed is left for the journal's schema to reject. */

import { isContainer } from "../../kernel/changes";
import { restoreJournalSettings } from "../../protocol/restore/settings";

export function restoreRecord(raw: unknown): unknown {
  // This comes first, since it knows an old record by its missing `disk`.
  const stored = restoreJournalSettings(raw);
  if (!isContainer(stored)) return stored;
  const { meta, record, copy } = stored;
  // Up to format 8 disks had no number, and counted as original members.
  if (isContainer(meta)) return { ...stored, meta: { disk: 0, joining: null, ...meta } };
  if (isContainer(record) && record.kind === "version")
    return { ...stored, record: { ...record, version: restoreVersion(record.version) } };
  if (isContainer(copy) && copy.kind === "quorum" && Array.isArray(copy.versions))
    return { ...stored, copy: { ...copy, versions: copy.versions.map(restoreVersion) } };
  return stored;
}

/**
 * Up to format 7 a sibling had no `previous`, and replaced the value from another mode whether it had read it or not.
 * The entry is spelt as an actor epoch, which the contexts of later writes need not repeat.
 */
function restoreVersion(version: unknown): unknown {
  if (!isContainer(version) || !isContainer(version.context) || version.previous !== undefined)
    return version;
  return { ...version, context: { ...version.context, "#inherited@1": 1 } };
}
