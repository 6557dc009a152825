import { writesOffline } from "@/lib/protocol/deciders";
import type { Presence } from "@/lib/protocol/lab/situation";
import type { Role, View } from "@/lib/protocol/view";

/** Each completes "Lima is …". */
const absences: Readonly<Record<Presence, string | null>> = {
  running: null,
  empty: null,
  paused: "paused",
  crashed: "down",
  fenced: "fenced (powered off)",
  unreachable: "unreachable",
  reconnecting: "reconnecting",
  silent: "silent",
  asleep: "asleep",
  "not-connected": "not connected",
};

/** Why a site takes no part in the cluster, or null if it does. */
export const absenceOf = ({ presence }: { readonly presence: Presence }) => absences[presence];

export const isUnreachable = ({ presence }: { readonly presence: Presence }) => presence === "unreachable";

/** An unreachable site may only be offline. It then still accepts writes, unless it needs a lease or other sites. */
export function mayBeWriting(
  site: { readonly presence: Presence; readonly role: Role },
  { view }: { readonly view: View },
): boolean {
  const { mode, fencing } = view.cluster;
  const isUnfenced = mode === "active-passive" && site.role === "primary" && fencing.length === 0;
  return isUnreachable(site) && (writesOffline(view.cluster) || isUnfenced);
}
