import { isInOutage, outageReasonOf } from "@/app/_shared/site/outage-reason";
import type { SiteId } from "@/lib/protocol/ids";
import type { PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { parseCase } from "./case";
import { readLab } from "./lab";
import { readSandbox } from "./sandbox";
import { mayRefuse, mayWrite, meanings } from "./sentences";
import type { SiteTruth } from "./truth";

export type Text = { readonly page: string; readonly reader?: SiteId; readonly text: string };

/** What the pages showed at one moment, and what was true. */
export type Reading = {
  readonly source: "lab" | "sandbox" | "replay";
  readonly pod: PodSnapshot;
  readonly texts: readonly Text[];
  readonly truth: readonly SiteTruth[];
};

type Claim = { readonly text: string; readonly isTrue: boolean };

/** Plays a case in a lab, the sandbox and a replay, and checks what each of them shows. */
export async function judgeCase(text: string) {
  const played = parseCase(text);
  const lab = await readLab(played);
  const claims = [lab, ...(await readSandbox(played))].flatMap((reading) =>
    [...stateClaims(reading), ...sentenceClaims(reading)].map((claim) => ({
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

/** How the projector treats an outage in which every probe failed. Null if there is none. */
function outageIn({ pod, truth, texts }: Reading): "explained" | "no reason" | "not shown" | null {
  if (mayWrite(truth)) return null;
  if (!isInOutage(pod)) return "not shown";
  const reason = outageReasonOf(pod);
  const isStated = texts.some(
    ({ page, text }) => page === "outage screen" && reason !== null && text.includes(reason),
  );
  return isStated ? "explained" : "no reason";
}

/** The lab cannot see what an offline phone does, and says only that it is unreachable. */
const observable = (truth: readonly SiteTruth[]) => truth.filter(({ isOffline }) => !isOffline);
const sitesOn = (cities: readonly SiteId[], truth: readonly SiteTruth[]) =>
  observable(truth).filter(({ id }) => cities.includes(id));

function stateClaims({ pod, truth }: Reading): readonly Claim[] {
  const sides = pod.sides.flatMap(({ name, cities, canWrite, isUnconfirmed }) => {
    const sites = sitesOn(cities, truth);
    if (canWrite) return { text: `map: ${name} is lit`, isTrue: mayWrite(sites) };
    return isUnconfirmed ? [] : { text: `map: ${name} is dark`, isTrue: mayRefuse(sites) };
  });
  const diverged = truth
    .filter((site) => pod.sites.some(({ id, status }) => id === site.id && status === "diverged"))
    .map(({ city, engine }) => ({ text: `map: ${city} is diverged`, isTrue: engine?.diverged != null }));
  return [...sides, ...diverged];
}

function sentenceClaims({ pod, texts, truth }: Reading): readonly Claim[] {
  const hints: Text = { page: "hint", text: [...pod.hints, pod.waitingFor].join("\n") };
  const sides = pod.sides.map(({ cities }) => sitesOn(cities, truth));
  return [...texts, hints].flatMap(({ page, reader, text }) =>
    text.split(/\n|(?<=\.) /).flatMap((sentence) => {
      const [, holds] = meanings.find(([pattern]) => pattern.test(sentence)) ?? [];
      if (holds === undefined) return [];
      const named = truth
        .filter(({ city }) => sentence.includes(city))
        .sort((a, b) => sentence.indexOf(a.city) - sentence.indexOf(b.city));
      const namedSides = pod.sides.filter(({ name }) => sentence.toLowerCase().includes(name.toLowerCase()));
      const isTrue = holds({
        pod,
        all: observable(truth),
        own: truth.filter(({ id }) => id === reader),
        named,
        groups: [...namedSides.map(({ cities }) => sitesOn(cities, truth)), ...named.map((site) => [site])],
        sides,
        numbers: (sentence.match(/\d+/g) ?? []).map(Number),
      });
      return { text: `${page}: ${sentence}`, isTrue };
    }),
  );
}
