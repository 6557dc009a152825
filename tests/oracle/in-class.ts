/** Plays a random class on the production server in virtual time, with phones that upload late, lock and close. */

import { isDeepStrictEqual } from "node:util";
import { every } from "@/lib/cluster/net/timing";
import { must } from "@/lib/kernel/assert";
import { type Random, randomStream } from "@/lib/kernel/random";
import type { Operation } from "@/lib/protocol/operation";
import { runCommand } from "@/server/lab/commands";
import { inOpenLab, type OpenLab } from "../server/open-lab";
import type { Phone } from "../soak/class/phone";
import { drawWorkload, pick, presetSystems, splitInTwo } from "./cases";
import { checkClaims } from "./claims";
import { okOf, type Request } from "./oracle";

/** A phone uploads its trace once a second. */
const uploadMs = 1_200;

/** Runs operations on the lab's phones, and then judges the lab by what they were told. */
export function listenToClass(lab: OpenLab) {
  const requests: Request[] = [];
  const nowMs = () => must(lab.lab().pods()[0], "a pod").trace.nowMs();
  const offsetMs = nowMs() - lab.time.now();
  /** By when each phone had uploaded everything that it did. */
  const heardUntilMs = new Map<string, number>();
  every(lab.time, 100, () => {
    for (const { site, presentForMs } of lab.phones)
      if (presentForMs() > uploadMs) heardUntilMs.set(site, nowMs() - uploadMs);
  });

  // The client of a student without a site runs at the edge, and gets its answer even if their tab has closed.
  const { edge } = must(lab.lab().pods()[0], "a pod");
  const route = edge.run;
  const routed: { readonly city: string; readonly op: Operation; readonly end: Request["end"] }[] = [];
  Object.assign(edge, {
    async run(...[operation, home]: Parameters<typeof route>) {
      const outcome = await route(operation, home);
      routed.push({
        city: operation.session.split(".")[0] ?? "",
        op: operation.op,
        end: { atMs: nowMs(), outcome },
      });
      return outcome;
    },
  });

  function addAnswersToClosedTabs(): void {
    for (const { city, op, end } of routed) {
      const version = end?.outcome.status === "ok" ? end.outcome.version : undefined;
      const isDelivered = (each: Request) => each.op.f !== "get" && okOf(each)?.version === version;
      if (op.f === "get" || version === undefined || requests.some(isDelivered)) continue;
      const request = requests.find(
        (each) => !each.end && each.session === city && isDeepStrictEqual(each.op, op),
      );
      if (request !== undefined) request.end = end;
    }
  }

  async function run(phone: Phone, op: Operation): Promise<void> {
    const tab = phone.tab();
    if (tab === null || phone.isLocked()) return;
    const request: Request = { session: phone.site, site: "route", op, callMs: nowMs(), end: null };
    requests.push(request);
    const outcome = await tab.run(op);
    if (outcome !== undefined) request.end = { atMs: nowMs(), outcome };
  }

  async function check(hasOneSplit = false) {
    addAnswersToClosedTabs();
    const { id, view, figures, mayHaveSaved = [] } = lab.pod();
    const engines = lab.phones.flatMap((phone) => phone.tab()?.site()?.runtime()?.snapshot() ?? []);
    const hasAbsentSite = lab.phones.some((phone) => phone.tab() === null);
    const promotions = lab.ledger.of(id).promotions.map((each) => ({ ...each, atMs: each.atMs + offsetMs }));
    const ending = {
      cluster: view.cluster,
      requests,
      engines,
      promotions,
      hasAbsentSite,
      hasOneSplit,
      hasLostDisk: false,
    };
    const receipts = must(lab.lab().pods()[0], "a pod").receipts();
    const lost = [...receipts.byCity.values()].flatMap(({ losses }) => losses.map(({ op }) => op));
    const claims = {
      live: { count: figures.lostWrites, lost },
      isExcused: (write: Request) =>
        mayHaveSaved.some(
          (site) =>
            [write.session, okOf(write)?.servedBy].includes(site) &&
            (write.end?.atMs ?? 0) > (heardUntilMs.get(site) ?? 0),
        ),
      report: await lab.report(),
      // A finished experiment counts no later votes, so only the live record adds up to the sites' totals.
      experiments: lab.experiments().map((each, i, all) => {
        const merge = each.result.merge && {
          ...each.result.merge,
          votes: i === all.length - 1 ? lab.currentMerge() : null,
        };
        return { ...each, result: { ...each.result, ...(merge && { merge }) } };
      }),
    };
    return { claims, ending, finding: checkClaims(claims, ending) };
  }

  return { run, check };
}

export function judgeClass(seed: number) {
  const random = randomStream(seed, "oracle");
  const system = pick(presetSystems, random);
  const students = Math.max(3, system.sites) + random.below(2);
  return inOpenLab({ preset: system.name, students, isWatched: false }, async (lab) => {
    const { time, phones } = lab;
    const kind = pick(["split", "class", "class", "leavers"], random);
    const lastsMs = kind === "split" ? 14_000 : 28_000;
    const { run, check } = listenToClass(lab);
    const { name, steps } = drawWorkload(phones, lastsMs, random);
    for (const { atMs, client, op } of steps) time.after(atMs, () => void run(client, op));
    if (kind === "split") {
      time.after(2000 + random.below(2000), () => split(lab, random));
      time.after(8000 + random.below(3000), () => press(lab, { do: "repair" }));
    } else
      for (let atMs = 1500 + random.below(2000); atMs < lastsMs - 2000; atMs += 2000 + random.below(5000))
        time.after(atMs, () => misbehave(lab, random, kind === "leavers"));
    await time.sleep(lastsMs + 12_000);
    if (kind !== "leavers") for (const phone of phones) await phone.reopen();
    await time.sleep(3000);
    // A quorum's anti-entropy is slow, and takes a second round to spread a value that outlived its tombstone.
    await lab.command({ do: "repair" }, lab.pod().view.cluster.mode === "quorum" ? 130_000 : 20_000);
    return { name: `${system.name}, ${name}, ${kind}`, ...(await check(kind === "split")) };
  });
}

function press(lab: OpenLab, command: object): void {
  lab.ledger.tell(`teacher: ${JSON.stringify(command)}`);
  void runCommand(lab.lab(), command);
}

function split(lab: OpenLab, random: Random): void {
  const sites = lab.phones.map(({ site }) => site);
  press(lab, { do: "partition", groups: splitInTwo(sites, random) });
}

function misbehave(lab: OpenLab, random: Random, leavesForGood: boolean): void {
  const phone = pick([lab.phone(0), ...lab.phones], random);
  const { site } = phone;
  const afterwards = (undo: () => void) => lab.time.after(3000 + random.below(9000), undo);
  function toggle(set: (isOn: boolean) => void): void {
    set(true);
    afterwards(() => set(false));
  }
  function close(isClean: boolean): void {
    if (phone.tab() === null) return;
    phone.close(isClean);
    if (!leavesForGood) afterwards(() => void phone.reopen());
  }
  const moves = [
    () => split(lab, random),
    () => press(lab, { do: "isolate", site }),
    () => press(lab, { do: "crash", site }),
    () => press(lab, { do: "repair" }),
    () => toggle(phone.setOffline),
    () => toggle(phone.setLocked),
    () => close(true),
    () => close(false),
  ];
  pick(moves, random)();
}
