import { createElement, type ReactElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { describeOutageReason } from "@/app/_shared/site/outage-reason";
import { ConsoleStatus } from "@/app/(class)/console/_components/console-status";
import { citySituationOf } from "@/app/(class)/lab/_components/situation";
import { lastPrimaryOf, outageModelOf } from "@/app/(class)/screen/_components/outage";
import { type Scene, sceneOf } from "@/app/(class)/screen/_components/scene";
import { announcementOf } from "@/app/(class)/screen/_components/screen-view";
import { must } from "@/lib/kernel/assert";
import { type FaultState, isSevered } from "@/lib/protocol/faults";
import type { OpId } from "@/lib/protocol/ids";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import { newSession } from "@/lib/protocol/session-token";
import { runCommand } from "@/server/lab/commands";
import type { LabStore } from "@/server/store/lab-store";
import { createLedger, type Ledger } from "../class/ledger";
import { createMesh } from "../class/mesh";
import type { Phone } from "../class/phone";
import { seat } from "../class/room";
import { startServer } from "../class/server";
import { createDice, createTime } from "../class/time";
import { type Case, settleMs, warmUpMs } from "./case";
import type { Reading } from "./judge";
import { type Probed, probe } from "./truth";

export type Room = {
  readonly server: Awaited<ReturnType<typeof startServer>>;
  readonly store: LabStore;
  readonly ledger: Ledger;
  readonly lab: Parameters<typeof runCommand>[0];
  readonly phones: readonly Phone[];
  readonly time: ReturnType<typeof createTime>;
};

/** Plays a case in a lab without a lesson, and then hands the running lab to `read`. */
export function playInLab<T>(
  { preset, sites, isQuiet, steps }: Case,
  read: (room: Room) => T | Promise<T>,
  onStart?: (room: Room) => void,
): Promise<T> {
  const time = createTime();
  const ledger = createLedger(time);
  async function play(): Promise<T> {
    const server = await startServer({ preset, sites: sites.length }, time, createDice(1, "server"), ledger);
    const { lab } = must(server.process(), "the server is running");
    const around = { time, server, ledger, isWatched: false, mesh: createMesh(time, 1) };
    const phones: Phone[] = [];
    for (const site of sites) phones.push(await seat(around, false, site));
    if (!isQuiet) await runCommand(lab, { do: "traffic", ratePerSec: 3, mix: { put: 1, get: 0 } });
    const room = { lab, phones, time, server, ledger, store: server.store };
    await time.sleep(warmUpMs);
    onStart?.(room);
    for (const step of steps) {
      if ("waitMs" in step) {
        await time.sleep(step.waitMs);
        continue;
      }
      const { verb, byHand } = step;
      const target = verb.do === "cut" ? verb.from : "site" in verb && verb.site;
      const phone = phones.find(({ site }) => site === target);
      if (verb.do === "heal") for (const each of phones) reconnect(each);
      if (byHand === "close") phone?.close(true);
      else if (byHand === "offline") phone?.setOffline(true);
      else if (byHand === "lose-server") phone?.setNetwork({ hasServer: false });
      else await runCommand(lab, verb);
    }
    const result = await read(room);
    if (ledger.violations.size > 0) throw new Error([...ledger.violations].join("\n"));
    return result;
  }
  return time.run(play());
}

function reconnect(phone: Phone): void {
  phone.setOffline(false);
  if (!phone.hasServer()) phone.setNetwork({ hasServer: true });
}

/** Reads the pages once a case has settled, and then probes the sites. */
export function readLab(played: Case): Promise<Reading> {
  return playInLab(played, async ({ lab, phones, time }) => {
    await time.sleep(settleMs);
    const snapshot = lab.snapshot();
    const pod = must(snapshot.pods[0], "the lab has a pod");
    const shown = phones.flatMap(situationOn);
    const probed = phones.map((phone) => probedOf(phone, phones, pod.faults));
    const truth = await probe(probed, pod.view.cluster.mode, time.sleep);
    return { source: "lab", pod, phones: shown, truth };
  });
}

/** One line for each element. */
export function textOf(page: ReactElement): string {
  return renderToStaticMarkup(page)
    .replaceAll("&#x27;", "'")
    .replace(/(<[^>]+>)+/g, "\n");
}

export function teacherTexts(lab: LabSnapshot) {
  const scene = sceneOf(lab);
  const latest = { id: 1, text: "The last fault was injected", state: "done", note: null } as const;
  const status = createElement(ConsoleStatus, { lab, pod: lab.pods[0] ?? null, server: "connected", latest });
  return [
    { page: "console", text: textOf(status) },
    { page: "projector", text: announcementOf(scene, lab) },
    { page: "outage screen", text: outageText(scene, lab) },
  ];
}

/** The map draws its labels and footer only in a browser, so this reads what it is given. */
function outageText(scene: Scene, lab: LabSnapshot): string {
  if (scene.show !== "outage") return ("pod" in scene && scene.pod && describeOutageReason(scene.pod)) || "";
  const { shown, statusText } = outageModelOf({ lab, ...scene }, lastPrimaryOf(scene.pod));
  return [...shown.map(({ label }) => label), statusText].join("\n");
}

function situationOn(phone: Phone): Reading["phones"] {
  const view = phone.tab()?.view();
  // A stopped, paused or disconnected phone shows a screen about itself instead.
  if (view?.part !== "site" || view.state !== "running" || phone.isOffline() || !phone.hasServer()) return [];
  const pod = must(view.podSnapshot, "the phone has a snapshot");
  const situation = citySituationOf(pod, view.site, view.engine.role === "primary", view.cannotWrite);
  return [{ site: view.site, situation }];
}

/** True if a phone has no network, or reaches neither the server nor another running site. */
function isAlone(phone: Phone, phones: readonly Phone[], faults: FaultState): boolean {
  // A peer that has restarted cannot link to a phone without the server's signalling.
  const linked = phone.tab()?.site()?.process().running()?.up() ?? [];
  const reaches = (peer: Phone) =>
    linked.includes(peer.site) && !peer.isOffline() && !isSevered(faults, phone.site, peer.site);
  return phone.isOffline() || !(phone.hasServer() || phones.some(reaches));
}

function probedOf(phone: Phone, phones: readonly Phone[], faults: FaultState): Probed {
  const site = phone.tab()?.site();
  return {
    id: phone.site,
    engine: () => site?.runtime()?.snapshot() ?? null,
    isPaused: site?.process().running()?.isPaused() === true,
    isOffline: isAlone(phone, phones, faults),
    hasServer: phone.hasServer(),
    write: (key) => writeAt(phone, key),
  };
}

/** Starts a write at a phone's site, and returns a function that tells whether it has been acknowledged. */
export function writeAt(phone: Phone, key: string): () => boolean {
  let isAcked = false;
  const site = phone.tab()?.site();
  const op = { f: "put", key, value: "probe" } as const;
  site?.operate({ do: "op", session: key, opId: `${key}:1` as OpId, op, token: newSession }, (answer) => {
    isAcked = answer.ok && answer.value?.status === "ok";
  });
  return () => isAcked;
}
