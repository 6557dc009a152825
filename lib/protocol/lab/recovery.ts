import * as z from "zod/mini";
import { listOf } from "../format";
import { type SiteId, siteIdSchema } from "../ids";

/** The cluster went on from one site's disk, outside its usual rules for choosing a primary. */
export const recoverySchema = z.object({
  /** `forced` by the operator, `automatic` once no absent disk could hold more, or a new disk that was `trusted`. */
  kind: z.enum(["forced", "automatic", "trusted"]),
  site: siteIdSchema,
  isEmpty: z.boolean(),
  /** The absent sites whose disks the operator gave up. */
  without: z.array(siteIdSchema),
  /** The lab server's restart had just emptied a bot's disk. */
  followsRestart: z.boolean(),
});
export type Recovery = z.infer<typeof recoverySchema>;

type NameOf = (site: SiteId) => string;

export const restartText = "The lab server restarted, and its bots lost their disks.";

/** A headline, without a full stop. */
export function nameRecovery({ kind, site }: Recovery, nameOf: NameOf): string {
  const city = nameOf(site);
  return {
    forced: `The operator continued from ${city}`,
    automatic: `The cluster restarted from ${city}`,
    trusted: `The cluster trusted ${city}’s empty disk`,
  }[kind];
}

export function describeRecovery(recovery: Recovery, nameOf: NameOf): string {
  const { kind, site, isEmpty, without, followsRestart } = recovery;
  const source = `${nameOf(site)}’s ${isEmpty ? "empty disk" : "data"}`;
  const absent = without.length > 3 ? `${without.length} absent sites` : listOf(without.map(nameOf));
  const what = {
    forced: `The operator forced the cluster to continue from ${source}${absent && `, without waiting for ${absent}`}.`,
    automatic: `Too few sites still had the data, so the lab restarted the cluster from ${source}.`,
    trusted: `${nameOf(site)} came back with an empty disk and became the primary. Replicas drop whatever their primary lacks.`,
  }[kind];
  return followsRestart ? `${restartText} ${what}` : what;
}
