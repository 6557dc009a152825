import { type ErrorCode, errorCodes } from "@/lib/protocol/error-code";
import { resolveCluster } from "@/lib/scenario/cluster";
import { driverOf } from "@/lib/scenario/drivers";
import { expectedOf } from "@/lib/scenario/expected/all";
import type { Accident, Likely } from "@/lib/scenario/expected/expected";
import { measuredOf } from "@/lib/scenario/measured/all";
import { presets } from "@/lib/scenario/presets/all";
import type { ClientSide, Driver, Preset } from "@/lib/scenario/presets/preset";
import type { Setting, SettingValue } from "@/lib/scenario/presets/settings";
import { type Voice, voiceOf } from "@/lib/scenario/presets/voices";
import { settingsOf } from "@/lib/scenario/system-of";
import { groupsBy, whoWrites } from "../../_presets/questions";
import { documentedSheet, expectedSheet, measuredSheet } from "./accidents";
import { blocks, code, list, plain, small, table, written } from "./markdown";

/** The presets in a few words each. */
export const presetTable = () =>
  table(
    ["Preset", "Description"],
    presets.map(({ name, title, paragraph }) => [`[${plain(title)}](presets.md#${name})`, plain(paragraph)]),
  );

/** Every preset in full: what it is, its real parameters beside the classroom's, and what is left out. */
export const presetSheets = () =>
  blocks([
    list(
      groupsBy(whoWrites).map(({ label, presets: members }) => {
        const links = members.map(({ name, title }) => `[${plain(title)}](#${name})`);
        return `${plain(label)}: ${links.join(" · ")}`;
      }),
    ),
    ...presets.map(sheetOf),
  ]);

function sheetOf(preset: Preset): string {
  const { name, title, paragraph, sites, clients, realParameters, leavesOut, sources, documented } = preset;
  const measured = measuredOf(name);
  const voice = voiceOf(name);
  const expects = expectedOf(name);
  const parameters = realParameters.map((parameter) => [
    code(parameter.name),
    plain(parameter.real),
    plain(parameter.classroom),
  ]);
  return blocks([
    `## <a id="${name}"></a>${plain(title)}`,
    plain(paragraph),
    small(`${code(name)}, ${sites === 1 ? "one site" : `${sites} sites`} by default`),
    expects === undefined ? null : expectedSheet(expects),
    table(["Parameter", "Real system", "In this lab"], parameters),
    ...settingsOf(name).map(settingSheet),
    clientSheet(name, clients),
    voice === undefined ? null : errorSheet(voice),
    measured === undefined ? null : measuredSheet(measured),
    documented === undefined ? null : documentedSheet(documented),
    "### Differences from the real system",
    list(leavesOut.map(plain)),
    written(sources),
  ]);
}

/** What each value of a setting means, and what the lab measured for it. */
function settingSheet({ name, values, sources }: Setting): string {
  const rows = values.map((value) => [code(value.value), plain(value.means), plain(priceOf(value))]);
  return blocks([`### ${code(name)}`, table(["Value", "Meaning", "Trade-off"], rows), written(sources)]);
}

const accidentWords: Readonly<Partial<Record<Accident, string>>> = {
  calm: "even without a fault",
  crash: "when the primary crashes",
  "cut off": "when the primary is isolated",
};

function priceOf({ lost = {}, stale = {} }: SettingValue): string {
  const when = (of: Readonly<Partial<Record<Accident, Likely>>>) =>
    Object.entries(of).flatMap(([accident, likely]) =>
      likely === "no" ? [] : [accidentWords[accident as Accident] ?? accident],
    );
  const [losses, old] = [when(lost), when(stale)];
  if (losses.length > 0) return `acknowledged writes are lost ${losses.join(", and ")}`;
  return old.length > 0 ? `reads are stale ${old.join(", and ")}` : "latency";
}

/** What drivers and routes of the real system do by themselves when a site does not answer. */
function clientSheet(preset: string, { real, sources }: ClientSide): string {
  const cluster = resolveCluster({ preset });
  const inLab = cluster.ok ? [`In this lab, ${inClass(driverOf(cluster.value))}`] : [];
  return blocks(["### Client retries and failover", list([...real.map(plain), ...inLab]), written(sources)]);
}

function inClass({ attemptMs, attempts, fall, backAfterMs, needsCaughtUp }: Driver): string {
  const failures = fall === 1 ? "failed" : `failed ${fall} times`;
  const back = `until it has been healthy for ${backAfterMs / 1000} s${needsCaughtUp ? " and has caught up" : ""}`;
  return `a client makes up to ${attempts} attempts, each with a ${attemptMs / 1000} s timeout. If another site is available, it avoids one that has ${failures} ${back}.`;
}

/** What a client of the real system reads where the lab refuses one. */
function errorSheet({ speaker, errors }: Voice): string {
  const rows = Object.entries(errors).map(([name, words]) => [
    plain(errorCodes[name as ErrorCode]),
    code(words),
  ]);
  return blocks([`### ${speaker} error messages`, table(["In this lab", speaker], rows)]);
}
