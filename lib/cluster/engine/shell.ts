import { cityOf } from "../../protocol/format";
import type { SiteId } from "../../protocol/ids";
import type { Role, View } from "../../protocol/view";
import { isJoining, joiningRefusal } from "./joining";
import type { Mode, ModeKind, RoleStatus } from "./mode";
import { record, type Site } from "./site";

/** A pending full sync: the sites asked so far, the latest one, and when. */
type Rebuild = {
  readonly requestedFrom: readonly SiteId[];
  readonly source: SiteId;
  readonly requestedMono: number;
};

/** The mode-independent container: the site, its current mode and any pending full sync. */
export type Shell = {
  readonly site: Site;
  /** An empty mode of one kind. */
  readonly createMode: (kind: ModeKind) => Mode;
  mode: Mode;
  rebuild: Rebuild | null;
};

/** The role this site plays now, and why. */
export function roleStatusOf({ site, mode, rebuild }: Shell): RoleStatus {
  if (site.left) return { role: "fenced", reason: "This site shut down and released its lease." };
  if (site.view === null) return { role: "replica", reason: "Waiting for the coordinator." };
  if (rebuild !== null)
    return { role: "rebuilding", reason: `Copying all data from ${cityOf(rebuild.source)}.` };
  return isJoining(site) ? { role: "rebuilding", reason: joiningRefusal(site).why } : mode.roleStatus();
}

/** Records a change of role or epoch, and what changed it, once it has happened. True when there was one. */
export function recordRoleChange(shell: Shell): boolean {
  const { site } = shell;
  if (site.view === null) return false;
  const { role, reason, election } = roleStatusOf(shell);
  const { epoch } = site.leadership;
  const changed = untracedChange(site, role);
  if (site.role?.role === role && site.role.epoch === epoch && changed === null) return false;
  site.role = { role, epoch };
  if (changed !== null) site.changeTraced = changed.above;
  const why = changed === null ? reason : `${changed.words}.`;
  const end = role === "primary" ? shell.mode.end() : null;
  record(site, {
    kind: "role",
    role,
    epoch,
    reason: why,
    ...(end !== null && { end }),
    ...(election && { election }),
  });
  return true;
}

/**
 * A configuration change in effect but not yet traced. It applies to epochs after `above`; `words` describes it.
 * Deferred while the role is `candidate` or `rebuilding`.
 */
function untracedChange(site: Site, role: Role): View["change"] {
  const change = site.view?.change ?? null;
  if (change === null || site.leadership.epoch <= change.above || site.changeTraced === change.above)
    return null;
  return role === "candidate" || role === "rebuilding" ? null : change;
}
