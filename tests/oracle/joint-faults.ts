/** Has part of a voting class fail on request, and holds the result against what the phones did and were told. */

import { deepEqual, equal, match, ok } from "node:assert/strict";
import { createElement } from "react";
import { ScreenView } from "@/app/(class)/screen/_components/screen-view";
import { summaryOf } from "@/lib/analysis/watch/experiments/summary";
import { must } from "@/lib/kernel/assert";
import { randomStream } from "@/lib/kernel/random";
import { cityOf } from "@/lib/protocol/format";
import type { Experiment } from "@/lib/protocol/lab/experiment";
import type { RoomSide } from "@/lib/protocol/lab/room";
import type { OpenLab } from "../server/open-lab";
import { textOf } from "../soak/class/pages";
import type { Phone } from "../soak/class/phone";
import { checkLosses, checkPages, readTotal, voteFor } from "./fault-results";

export const ways = {
  "closes with a goodbye": {
    how: "crash",
    leave: (phone) => phone.close(true),
    back: (phone) => phone.reopen(),
  },
  "closes without a goodbye": {
    how: "crash",
    leave: (phone) => phone.close(false),
    back: (phone) => phone.reopen(),
  },
  "goes offline": {
    how: "isolate",
    leave: (phone) => phone.setOffline(true),
    back: (phone) => phone.setOffline(false),
  },
} as const satisfies Record<
  string,
  { how: string; leave: (phone: Phone) => void; back: (phone: Phone) => unknown }
>;

export const projected = (lab: OpenLab) =>
  textOf(
    createElement(ScreenView, { lab: lab.lab().snapshot(), server: "connected", origin: "http://lab.test" }),
  ).replace(/\s/g, " ");

export const promptedPhones = (lab: OpenLab) => lab.phones.filter((phone) => phone.tab()?.view()?.prompt);

type Plan = { readonly way: keyof typeof ways; readonly side?: RoomSide | undefined; readonly seed: number };

const leaveWithinMs = 5000;

/** Throws at the first disagreement. */
export async function playJointFault(lab: OpenLab, { way, side, seed }: Plan): Promise<Experiment> {
  const { how, leave, back } = ways[way];
  const random = randomStream(seed, "stagger");
  const { mode } = lab.pod().view.cluster;
  const known = lab.experiments().length;
  await voteFor(lab, 1000);
  await lab.time.sleep(2000);
  const before = { total: readTotal(lab), writes: lab.ledger.writes.length, atMs: lab.time.now() };
  await lab.command({ do: "askToFail", how, ...(side && { side }) }, 1000);
  const asked = promptedPhones(lab);
  // A class takes its time to react, and votes meanwhile.
  await voteFor(lab, 6000);
  const delays = asked.map(() => random.unit() * leaveWithinMs);
  for (const [i, phone] of asked.entries()) lab.time.after(delays[i] ?? 0, () => leave(phone));
  await voteFor(lab, 25_000);
  match(projected(lab), how === "crash" ? /^[^.]+ (is|are) down\./ : /^[^.]+ (is|are) offline\./);
  const recalledMs = lab.time.now();
  await lab.command({ do: "repair" }, 2000);
  match(projected(lab), how === "crash" ? /: come back now\..*BCDFGH/ : /: reconnect now\./);
  for (const phone of asked) lab.time.after(random.unit() * 10_000, () => void back(phone));
  await lab.time.sleep(mode === "quorum" ? 80_000 : 40_000);

  const results = lab.experiments().slice(known);
  const summaries = results.map((each) => summaryOf(each, cityOf));
  equal(results.length, 1, `one failure has one result, not ${JSON.stringify(summaries)}`);
  const experiment = must(results[0], "a result");
  const { joint, writes: counted, outage, failover } = experiment.result;
  ok(joint !== undefined);
  deepEqual(joint.failed.toSorted(), asked.map(({ site }) => site).sort());
  // A silent site is dated from its last heartbeat.
  const spreadMs = Math.max(...delays) - Math.min(...delays);
  ok(Math.abs(joint.withinMs - spreadMs) < 1500, `they left within ${spreadMs} ms, not ${joint.withinMs}`);

  const writes = lab.ledger.writes.slice(before.writes);
  const savedMs = writes.flatMap(({ status, endMs }) => (status === "ok" ? endMs : []));
  function longestGapMs(endsMs: readonly number[], untilMs: number): number {
    const times = [before.atMs, ...endsMs, untilMs].sort((a, b) => a - b);
    return Math.max(...times.map((ms, i) => ms - (times[i - 1] ?? ms)));
  }
  equal(counted.saved, savedMs.length, "the saved votes");
  const refused = writes.filter(({ status }) => status === "fail").length;
  ok(
    Number(counted.failed) >= refused && Number(counted.failed) <= writes.length - savedMs.length,
    "the others",
  );
  for (const { name, sites, service } of experiment.result.partition?.sides ?? []) {
    const own = writes.filter(({ site, status }) => status === "ok" && sites.includes(site));
    const gapMs = longestGapMs(
      own.map(({ endMs }) => endMs),
      recalledMs,
    );
    ok(
      service !== "not-measured" && service.blockedMs <= gapMs + 300,
      `${name} saved nothing for ${gapMs} ms at most`,
    );
  }
  if (outage) {
    const gapMs = longestGapMs(savedMs, lab.time.now());
    ok(Number(outage.downMs) <= gapMs + 300, `no vote was saved for ${gapMs} ms, not ${outage.downMs}`);
  }
  if (savedMs.some((ms) => ms > recalledMs - 3000 && ms < recalledMs) && how === "crash")
    equal(joint.stayedDown, false);
  // A quorum store can lose the counter's replicas, and still save other keys.
  if (mode !== "quorum" && !savedMs.some((ms) => ms > recalledMs - 10_000 && ms < recalledMs))
    equal(joint.stayedDown, true);
  const promotions = lab.ledger
    .of(lab.pod().id)
    .promotions.filter(({ atMs }) => atMs > before.atMs && atMs < recalledMs);
  if (mode !== "active-active" && !joint.stayedDown)
    equal(failover?.to, promotions.at(-1)?.site, "the last successor");
  checkLosses(results, { writes }, readTotal(lab) - before.total);
  checkPages(lab, experiment);
  return experiment;
}
