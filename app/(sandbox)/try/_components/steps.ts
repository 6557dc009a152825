/** The four things to try: what each asks for now, and which outcome completes it. */

import { classSize } from "@/app/_shared/framed-seats/roster";
import type { Control } from "@/app/_shared/framed-seats/student-tab";
import { namesOf } from "@/app/_shared/site/names";
import type { ClusterMode } from "@/lib/protocol/cluster";
import type { SiteId } from "@/lib/protocol/ids";
import type { LabSnapshot, PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { describeTextMerge, offlinePrimaryOf, shownExperimentOf } from "./story";

export type Instruction = {
  readonly headline: string;
  readonly detail: string;
  /** The control to highlight: an architecture, or one in a site's tab. */
  readonly mode?: ClusterMode;
  readonly press?: { readonly site: SiteId; readonly control: Control };
};

type Read<Result> = (lab: LabSnapshot, pod: PodSnapshot) => Result;

export type Step = {
  readonly title: string;
  /** Null while the cluster is not ready for it. */
  readonly begin: Read<Instruction | null>;
  /** Null unless the visitor is in the middle of this step. */
  readonly proceed?: Read<Instruction | null>;
  readonly isOutcome: Read<boolean>;
  /** What its outcome teaches. */
  readonly moral?: string;
};

/** A primary that fenced itself would leave the visitor only two seconds in which to vote. */
export const withoutFencing = { fencing: ["epoch" as const] };

const describeFencing = ({ view }: PodSnapshot) =>
  view.cluster.fencing.includes("lease-request")
    ? "Be quick: a primary that is cut off says “saved” only until its lease expires."
    : "This cluster has no fencing, so a primary that is cut off keeps saying “saved”.";

const toActivePassive: Instruction = {
  headline: "Switch to active-passive.",
  detail: "There, one primary accepts every vote, and the other tabs keep copies.",
  mode: "active-passive",
};
const toActiveActive: Instruction = {
  headline: "Switch to active-active.",
  detail: "There is no primary: every tab accepts votes, even offline.",
  mode: "active-active",
};

const isClosed = ({ cities }: LabSnapshot, id: SiteId) =>
  cities.some(({ site, isHere }) => site === id && !isHere);

/** Why the site would not accept a vote now, or null. */
const obstacleAt = ({ sites }: PodSnapshot, site: SiteId) =>
  sites.find(({ id }) => id === site)?.cannotWrite ?? null;

const reopen = (pod: PodSnapshot, site: SiteId): Instruction => ({
  headline: `Reopen ${namesOf(pod)(site)}.`,
  detail: "This step needs its tab.",
  press: { site, control: "restart" },
});

/** Every fault needs a second tab, to take over or to disagree. */
function secondTabOf(lab: LabSnapshot, pod: PodSnapshot): Instruction | null {
  const closed = lab.cities.find(({ isHere }) => !isHere);
  return closed && lab.cities.filter(({ isHere }) => isHere).length < 2 ? reopen(pod, closed.site) : null;
}

/** A former primary shows its losses only once it has discarded the entries that its successor never had. */
function rejoiningCityOf({ sites, view }: PodSnapshot): string | undefined {
  const fork = sites.find(({ id }) => id === view.primary)?.holding?.log?.inherited;
  if (fork === undefined || view.cluster.mode !== "active-passive") return undefined;
  return sites.find(({ presence, holding }) => {
    const end = holding?.log?.end;
    return (
      ["running", "reconnecting"].includes(presence) && end && end.epoch < fork.epoch && end.lsn > fork.lsn
    );
  })?.city;
}

const closePrimary: Step = {
  title: "Close the primary’s tab",
  begin(lab, pod) {
    const site = pod.situation.primary;
    if (pod.view.cluster.mode === "active-active") return toActivePassive;
    // A successor takes over a moment before the failover's result is known.
    if (site === null || pod.sites.some(({ id, role }) => role === "primary" && isClosed(lab, id)))
      return null;
    return (
      secondTabOf(lab, pod) ?? {
        headline: `Close ${namesOf(pod)(site)}’s tab.`,
        detail: "Each tab is a data centre with its own disk. Watch what the others do without it.",
        press: { site, control: "crash" },
      }
    );
  },
  isOutcome(lab, pod) {
    const failover = shownExperimentOf(lab, pod)?.result.failover;
    return failover !== undefined && isClosed(lab, failover.from);
  },
  moral: "That was a failover.",
};

const loseVote: Step = {
  title: "Lose a saved vote",
  begin(lab, pod) {
    const site = pod.situation.primary;
    if (pod.view.cluster.mode !== "active-passive") return toActivePassive;
    if (site === null) return null;
    return (
      secondTabOf(lab, pod) ?? {
        headline: `Turn off ${namesOf(pod)(site)}’s Wi-Fi, and vote there.`,
        detail: `${describeFencing(pod)} Watch whether the vote reaches the others.`,
        press: { site, control: "isolate" },
      }
    );
  },
  proceed(lab, pod) {
    const offline = offlinePrimaryOf(pod);
    if (offline === null) {
      const city = rejoiningCityOf(pod);
      const detail = "It is comparing its log with the new primary’s, and must drop whatever only it has.";
      return city === undefined ? null : { headline: `Watch ${city} rejoin.`, detail };
    }
    const { site, city, saved, canWrite, successor } = offline;
    if (isClosed(lab, site)) return reopen(pod, site);
    if (saved === 0 && canWrite)
      return {
        headline: `Now vote in ${city}.`,
        detail: describeFencing(pod),
        press: { site, control: "vote" },
      };
    if (successor === null) return secondTabOf(lab, pod);
    return {
      headline: `Now turn ${city}’s Wi-Fi back on.`,
      detail: `${successor} has taken over, and has heard nothing from ${city} since it went offline.`,
      press: { site, control: "heal" },
    };
  },
  isOutcome(lab, pod) {
    const shown = shownExperimentOf(lab, pod);
    return shown?.kind === "failover" && shown.result.writes.lost > 0;
  },
  moral: "The old primary said “saved” before any replica had the vote.",
};

const switchArchitecture: Step = {
  title: "Switch to active-active",
  begin: () => toActiveActive,
  isOutcome: (_, { view }) => view.cluster.mode === "active-active",
};

const merge: Step = {
  title: "Go offline, vote, reconnect",
  begin(lab, pod) {
    if (pod.view.cluster.mode !== "active-active") return toActiveActive;
    const site = lab.cities.slice(0, classSize).findLast(({ isHere }) => isHere)?.site;
    // A tab that is cut off before it has joined the new cluster cannot take votes.
    if (site === undefined || obstacleAt(pod, site) !== null) return null;
    return (
      secondTabOf(lab, pod) ?? {
        headline: `Turn off ${namesOf(pod)(site)}’s Wi-Fi.`,
        detail: "Every tab counts the same votes under two merge rules: a CRDT, and last-write-wins.",
        press: { site, control: "isolate" },
      }
    );
  },
  proceed(lab, pod) {
    const [offline] = pod.faults.isolated;
    if (pod.view.cluster.mode !== "active-active" || offline === undefined) return null;
    const closed = isClosed(lab, offline) ? reopen(pod, offline) : secondTabOf(lab, pod);
    if (closed) return closed;
    // Until the site has reported, nobody knows whether it joined in time.
    if (!pod.sites.find(({ id }) => id === offline)?.holding) return null;
    const heal = { site: offline, control: "heal" } as const;
    const obstacle = obstacleAt(pod, offline);
    if (obstacle !== null)
      return {
        headline: `Turn ${namesOf(pod)(offline)}’s Wi-Fi back on.`,
        detail: `It cannot take votes. ${obstacle}`,
        press: heal,
      };
    const voted = pod.sides.filter(({ saved }) => saved > 0);
    const idle = pod.sides.flatMap(({ saved, leaders }) => (saved === 0 ? leaders.slice(0, 1) : []));
    const site = idle.includes(offline) ? offline : idle[0];
    // Last-write-wins drops nothing unless two sides vote.
    if (site !== undefined && voted.length < 2)
      return {
        headline: `Now vote in ${namesOf(pod)(site)}${voted.length > 0 ? " too" : ""}.`,
        detail: "Both sides accept votes, but neither hears of the other’s.",
        press: { site, control: "vote" },
      };
    return {
      headline: `Now turn ${namesOf(pod)(offline)}’s Wi-Fi back on.`,
      detail: "The sides will merge their votes. Watch what each rule keeps.",
      press: heal,
    };
  },
  isOutcome(lab, pod) {
    const votes = shownExperimentOf(lab, pod)?.result.merge?.votes;
    return votes ? votes.lww < votes.cast : pod.faults.version > 0 && describeTextMerge(lab, pod) !== null;
  },
  moral: "Press Sentence in any tab to try the same with text.",
};

export const steps = [closePrimary, loseVote, switchArchitecture, merge] as const;
