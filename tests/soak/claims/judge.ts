import { describeOutageReason } from "@/app/_shared/site/outage-reason";
import type { CitySituation } from "@/app/(class)/lab/_components/situation";
import { seatPartitionOf } from "@/app/(class)/lab/_components/situation";
import { must } from "@/lib/kernel/assert";
import type { SiteId } from "@/lib/protocol/ids";
import type { PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { parseCase } from "./case";
import { readLab } from "./lab";
import { isPrimary, mayRefuse, mayWrite, presences, prose, reasons, situations } from "./meanings";
import { readSandbox } from "./sandbox";
import type { SiteTruth } from "./truth";

/** What the pages showed at one moment, and what was true. */
export type Reading = {
  readonly source: "lab" | "sandbox" | "replay";
  readonly pod: PodSnapshot;
  /** What each phone made of its own snapshot. */
  readonly phones: readonly { readonly site: SiteId; readonly situation: CitySituation }[];
  readonly truth: readonly SiteTruth[];
};

type Claim = { readonly text: string; readonly isTrue: boolean };

/** Plays a case in a lab, the sandbox and a replay, and checks what each of them shows. */
export async function judgeCase(text: string) {
  const played = parseCase(text);
  const lab = await readLab(played);
  const claims = [lab, ...(await readSandbox(played))].flatMap((reading) =>
    [...stateClaims(reading), ...situationClaims(reading), ...phoneClaims(reading)].map((claim) => ({
      ...claim,
      text: `${reading.source} ${claim.text}`,
    })),
  );
  return {
    claims,
    falseClaims: [...new Set(claims.flatMap(({ text, isTrue }) => (isTrue ? [] : text)))],
    outage: outageIn(lab),
  };
}

/** How the lab treats an outage in which every probe failed. Null if there is none. */
function outageIn({ pod, truth }: Reading): "explained" | "no reason" | "not shown" | null {
  if (mayWrite(truth)) return null;
  if (pod.situation.is !== "outage") return "not shown";
  return describeOutageReason(pod) === null ? "no reason" : "explained";
}

/** The lab cannot see what an offline phone does, and says only that it is unreachable. */
const observable = (truth: readonly SiteTruth[]) => truth.filter(({ isOffline }) => !isOffline);
const sitesOn = (cities: readonly SiteId[], truth: readonly SiteTruth[]) =>
  observable(truth).filter(({ id }) => cities.includes(id));

function stateClaims({ pod, truth }: Reading): readonly Claim[] {
  const sides = pod.sides.flatMap(({ name, cities, canWrite, isUnconfirmed }) => {
    const sites = sitesOn(cities, truth);
    // A blackout leaves a partition's picture up, which must then be true of the phones that the lab has lost.
    const lit =
      pod.situation.reason?.kind === "blackout" ? truth.filter(({ id }) => cities.includes(id)) : sites;
    if (canWrite) return { text: `map: ${name} is lit`, isTrue: mayWrite(lit) };
    return isUnconfirmed ? [] : { text: `map: ${name} is dark`, isTrue: mayRefuse(sites) };
  });
  const diverged = truth
    .filter((site) => pod.sites.some(({ id, status }) => id === site.id && status === "diverged"))
    .map(({ city, engine }) => ({ text: `map: ${city} is diverged`, isTrue: engine?.diverged != null }));
  return [...sides, ...diverged];
}

function situationClaims({ pod, truth }: Reading): readonly Claim[] {
  const { is, reason, primary } = pod.situation;
  const context = {
    pod,
    all: observable(truth),
    named: truth.filter(({ id }) => reason?.sites.includes(id)),
    sides: pod.sides.map(({ cities }) => sitesOn(cities, truth)),
  };
  const ofSites = truth.flatMap((site) => {
    const { presence } = must(
      pod.sites.find(({ id }) => id === site.id),
      "a site of the pod",
    );
    return [
      { text: `${site.city} is ${presence}`, isTrue: presences[presence](site, pod) },
      ...(site.id === primary && is !== "outage"
        ? [{ text: `${site.city} is the primary`, isTrue: isPrimary(site) }]
        : []),
    ];
  });
  const sentences = [...pod.hints, pod.waitingFor ?? ""].flatMap((text) => text.split(/(?<=\.) /));
  const ofProse = sentences.flatMap((text) => {
    const [, holds] = prose.find(([pattern]) => pattern.test(text)) ?? [];
    const named = truth
      .filter(({ city }) => text.includes(city))
      .sort((a, b) => text.indexOf(a.city) - text.indexOf(b.city));
    return holds === undefined ? [] : { text, isTrue: holds({ ...context, named }) };
  });
  return [
    { text: `situation: ${is}`, isTrue: situations[is](context) },
    ...(reason
      ? [{ text: `reason: ${reason.kind} ${reason.sites}`, isTrue: reasons[reason.kind](context) }]
      : []),
    ...ofSites,
    ...ofProse,
  ];
}

function phoneClaims({ phones, truth }: Reading): readonly Claim[] {
  return phones.flatMap(({ site, situation }) => {
    const own = truth.filter(({ id }) => id === site);
    const others = observable(truth).filter(({ id }) => id !== site);
    const claim = (text: string, isTrue: boolean) => ({ text: `phone ${site}: ${text}`, isTrue });
    if (situation.is === "dark") return claim("nobody can write", mayRefuse(observable(truth)));
    if (seatPartitionOf(situation)?.mine.canWrite === false) return claim("cannot write", mayRefuse(own));
    if (situation.is !== "primary" || situation.cut || situation.outage || situation.alone) return [];
    if (situation.rivals === null) return [];
    const rivals = truth.filter(({ id }) => situation.rivals?.includes(id));
    if (rivals.length > 0) return claim("has rivals", rivals.every(isPrimary));
    return claim("takes every write", mayWrite(own) && mayRefuse(others.filter(isPrimary)));
  });
}
