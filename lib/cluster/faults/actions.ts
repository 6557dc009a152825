/** The wording of the verbs that clients and operators perform, which neither inject nor repair a fault. */

import { capitalise, listOf } from "../../protocol/format";
import { sentenceKey } from "../../protocol/lab/sentence";
import type { Verb } from "../../protocol/verb";
import type { FaultName } from "./fault";
import { isPlaceholder, type PlaceNamer, siteClause, type Wording } from "./wording";

const promotionClause = ({ site }: { readonly site: string }, name: PlaceNamer) => ({
  subject: site === "$replicas" ? "a replica" : name(site),
  predicate: "is promoted",
});

export const actions: { readonly [Name in Exclude<Verb["do"], FaultName>]: Wording<Name> } = {
  op: {
    description:
      'Runs one operation and returns its result. `site` is the client\'s site, or "route" for an external client located in the city `home`.',
    actionLabel({ site, op }, name) {
      if (op.key === sentenceKey) return "Write the sentence";
      const isAtCity = site !== "route" && !isPlaceholder(site);
      if (isAtCity && op.f === "put" && typeof op.value !== "object")
        return `Set the ${op.key} to ${op.value} at ${name(site)}`;
      if (isAtCity && (op.f === "add" || op.f === "remove") && typeof op.value === "string")
        return `${capitalise(op.f)} “${op.value}” at ${name(site)}`;
      if (isAtCity && op.f === "get") return `Read the ${op.key} at ${name(site)}`;
      return isAtCity && op.f === "increment" ? `Vote at ${name(site)}` : "Send a client request";
    },
    clause({ site, op }, name) {
      if (op.f === "put" && site !== "route") return siteClause("set", `“${op.key}”`)({ site }, name);
      return {
        subject: "a client",
        predicate: op.f === "insert" ? `writes “${op.text}”` : "sends a request",
      };
    },
    announcement: () => "A client sent a request",
  },
  resolve: {
    description:
      "Resolves a conflict manually: `value` replaces every version of the key that the site holds.",
    actionLabel: ({ value }) => (typeof value === "object" ? "Resolve the conflict" : `Settle on ${value}`),
    clause: ({ key }) => ({ subject: "an operator", predicate: `resolves “${key}”` }),
    announcement: ({ site }, name) => `Manual resolution of a conflict at ${name(site)}`,
  },
  promote: {
    description: "Promotes this site to primary (manual failover).",
    actionLabel: ({ site }, name) => `Promote ${name(site)}`,
    clause: promotionClause,
    announcement: ({ site }, name) => `Manual promotion of ${name(site)}`,
    timelineLabel: ({ site }, name) => `${name(site)} promoted`,
  },
  failback: {
    description: "Fails back to this site, making it the primary again.",
    actionLabel: ({ site }, name) =>
      `Fail back to ${site === "$leader" ? "the original primary" : name(site)}`,
    clause: promotionClause,
    announcement: ({ site }, name) => `Manual failback to ${name(site)}`,
  },
  rejoin: {
    description: "Lets this site rejoin the cluster as a replica.",
    actionLabel: ({ site }, name) => `Let ${name(site)} rejoin`,
    clause: siteClause("rejoin"),
    announcement: ({ site }, name) => `Manual rejoin of ${name(site)}`,
  },
  recover: {
    description:
      "Stops waiting for absent sites, and continues from the one present that has the most data. Writes that only the absent sites hold may be lost.",
    actionLabel: () => "Continue from the best survivor",
    clause: () => ({ subject: "the operator", predicate: "continues from the best survivor" }),
    announcement: () => "Manual recovery from the best surviving site",
  },
  configure: {
    description:
      "Reconfigures the running cluster, with individual settings or a whole preset, and answers once that is done. It is refused if it would drop saved writes that only an absent site holds, unless `force` is set.",
    actionLabel: () => "Reconfigure the cluster",
    clause: () => ({ subject: "the cluster", predicate: "is reconfigured" }),
    announcement({ cluster: { preset, ...axes } }) {
      const changes = Object.entries(axes).map(([axis, value]) =>
        typeof value === "object" ? axis : `${axis}: ${value}`,
      );
      const parts = preset === undefined ? [] : [preset];
      if (changes.length > 0) parts.push(listOf(changes));
      return `The cluster is reconfigured${parts.length > 0 ? ": " : ""}${parts.join(", with changes to ")}`;
    },
    timelineLabel: () => "settings changed",
  },
};
