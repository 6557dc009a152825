import type { Browser, Page } from "@playwright/test";
import { io } from "socket.io-client";
import { isTooEarly } from "../../app/(class)/lab/_components/tasks/too-early";
import type { LabSnapshot } from "../../lib/protocol/lab/snapshot";
import { planes, socketPath } from "../../lib/protocol/lab/wire";
import { command, createLab, startLabServer } from "../e2e/lab-server";
import { followSnapshots } from "../server/harness";
import { ownLesson } from "../support/lessons";
import { launch } from "./launch";
import { emit, quantile, ratio, round } from "./results";

const tabs = 6;
const bots = 24;
const votes = 20;
const cuts = 5;
/** An act in which every city is a replica. */
const act = "same-with-a-crdt";
/** How long to wait for an expected snapshot. */
const timeoutMs = 90_000;
const limitsMs = {
  everybodyIsThere: 20_000,
  oneClusterAfterNext: 5_000,
  voteOnTheProjector: 300,
  cutInEveryTab: 300,
} as const;

type Seat = { faultline: { increment: (key: string, by: number) => Promise<{ status: string }> } };

/** A headless projector client. A real one renders each snapshot in its next frame. */
function openProjector(origin: string, code: string) {
  const socket = io(`${origin}${planes.control}`, {
    path: socketPath,
    transports: ["websocket"],
    query: { lab: code },
    auth: { as: "screen", code },
  });
  const listeners = new Set<(snapshot: LabSnapshot) => void>();
  followSnapshots(socket, (snapshot) => {
    for (const listener of listeners) listener(snapshot);
  });
  /** Resolves with the time in ms until a matching snapshot arrives. */
  function shows(wanted: (snapshot: LabSnapshot) => boolean): Promise<number> {
    const since = performance.now();
    return new Promise((resolve, reject) => {
      setTimeout(() => reject(new Error(`the projector never showed ${wanted}`)), timeoutMs).unref();
      listeners.add(function listener(snapshot) {
        if (!wanted(snapshot)) return;
        listeners.delete(listener);
        resolve(performance.now() - since);
      });
    });
  }
  return { shows, close: () => void socket.close() };
}

function allSitesAlive({ pods }: LabSnapshot): boolean {
  const [pod] = pods;
  return (
    pod !== undefined &&
    pod.sites.length === tabs + bots &&
    pod.sites.every(({ status }) => status === "alive")
  );
}

/** True once phones enable the vote button. Voting immediately reveals whether it was enabled too early. */
function isVotingEnabled({ lesson, pods }: LabSnapshot): boolean {
  const [podSnapshot = null] = pods;
  return !isTooEarly({ act: lesson?.act ?? null, podSnapshot, cannotWrite: null });
}

const acknowledgedWrites = ({ pods }: LabSnapshot) => pods[0]?.figures.writesOk ?? 0;

async function openTab(browser: Browser, url: string): Promise<Page> {
  const page = await browser.newPage();
  await page.goto(url);
  return page;
}

/**
 * Times a class of real tabs and bots as it joins, forms a cluster, votes and is partitioned. Baselines are latency
 * budgets.
 */
export async function benchClass(): Promise<void> {
  const [server, browser] = [await startLabServer(), await launch()];
  const lab = await createLab(server, { lesson: ownLesson });
  const projector = openProjector(server.origin, lab.code);
  const report = (metric: keyof typeof limitsMs, value: number | null, n: number) =>
    emit({
      bench: "class",
      metric,
      value: round(value, 0),
      unit: "ms",
      n,
      baseline: limitsMs[metric],
      ratio: ratio(value, limitsMs[metric]),
      notes: `${tabs} tabs of one browser and ${bots} bots, all on this machine; baseline: the limit`,
    });
  try {
    const isFull = projector.shows(
      ({ cities }) => cities.filter(({ isHere }) => isHere).length === tabs + bots,
    );
    const added = command(server, lab, { do: "addBots", count: bots });
    const pages = await Promise.all(
      Array.from({ length: tabs }, () => openTab(browser, `${server.origin}/lab/${lab.code}`)),
    );
    report("everybodyIsThere", await isFull, tabs + bots);
    await added;
    const isCluster = projector.shows(allSitesAlive);
    const offered = projector.shows((snapshot) => allSitesAlive(snapshot) && isVotingEnabled(snapshot));
    await command(server, lab, { do: "act", id: act, step: "predict" });
    report("oneClusterAfterNext", await isCluster, tabs + bots);
    await offered;
    const [page] = pages;
    const tookMs: number[] = [];
    while (tookMs.length < votes && page !== undefined) {
      // Bots are idle during the prediction step, so the next write shown is this one.
      const isShown = projector.shows((snapshot) => acknowledgedWrites(snapshot) > tookMs.length);
      const { status } = await page.evaluate(() =>
        (window as unknown as Seat).faultline.increment("votes", 1),
      );
      // A rejected vote never appears, so retry as a student would.
      if (status === "ok") tookMs.push(await isShown);
    }
    report("voteOnTheProjector", quantile(tookMs, 0.95), votes);
    const cutMs: number[] = [];
    while (cutMs.length < cuts) {
      cutMs.push((await command(server, lab, { do: "partition", groups: [["mumbai"]] })).tookMs);
      await command(server, lab, { do: "heal" });
    }
    report("cutInEveryTab", quantile(cutMs, 0.5), cuts);
  } finally {
    projector.close();
    await browser.close();
    await server.close();
  }
}
