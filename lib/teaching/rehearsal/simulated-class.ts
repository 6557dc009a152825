import { connectedComponents } from "../../cluster/faults/sides";
import type { City } from "../../cluster/presets/cities";
import { must } from "../../kernel/assert";
import { randomStream } from "../../kernel/random";
import type { SessionId, SiteId } from "../../protocol/ids";
import type { ActTask } from "../../protocol/lab/lesson";
import { isVotingOpen, type Voting, votesThroughOneSite } from "../../protocol/lab/voting";
import { limits } from "../../protocol/limits";
import { seatNameOf, sessionOf } from "../../protocol/seat-name";
import type { World } from "../../simulator/sim/world";
import { isUnedited } from "../lesson/edits";
import type { LessonEventOf } from "../lesson/events";
import type { Formation } from "../lesson/formation";
import { createTurns } from "../lesson/pace";
import type { LessonCommand } from "../lesson/state";
import {
  backgroundOperation,
  botOperation,
  createBotWrites,
  exclusiveItemOf,
  hasActions,
  isSavingLine,
  keepsClients,
} from "../lesson/task-actions";
import { tasks } from "../lesson/tasks";
import { createVoteRouter } from "../lesson/vote-router";

type Seating = LessonEventOf<"act">["here"];

/** Gives each student a city. A class that outnumbers the cities shares them evenly. */
export function seatClass(cities: readonly City[], students: number): Seating {
  return cities.slice(0, Math.min(students, limits.sitesPerPod)).map(({ id, lat, lon }, i, used) => ({
    site: id,
    lat,
    lon,
    isBot: true,
    students: Math.ceil((students - i) / used.length),
  }));
}

/** The simulated students and background traffic of an act. */
export type SimClass = {
  /** Starts every student on the task. */
  readonly begin: (task: ActTask) => void;
  readonly startTraffic: (traffic: Extract<LessonCommand, { do: "traffic" }>) => void;
  readonly stop: () => void;
};

type SimClassOptions = {
  readonly seed: number;
  readonly here: Seating;
  readonly turnMs: number | undefined;
  readonly tapsPerSec: number;
  readonly voting: () => Voting | undefined;
};

/** Creates an idle class whose timing is determined by the seed. */
export function createSimClass(
  world: World,
  { sites, customers, cluster }: Formation,
  { seed, here, turnMs, tapsPerSec, voting }: SimClassOptions,
): SimClass {
  const { schedule, clients } = world;
  const routeVote = createVoteRouter();
  let isOver = false;

  /** Runs `act` after each `pauseMs()` until the class stops. */
  function repeat(pauseMs: () => number, act: () => void): void {
    schedule.after(pauseMs(), () => {
      if (isOver) return;
      act();
      repeat(pauseMs, act);
    });
  }

  function student(site: SiteId, number: number, task: ActTask): void {
    const name = seatNameOf({ site, number });
    const random = randomStream(seed, `student ${name}`);
    const turns = createTurns(schedule.nowMs(), randomStream(seed, `turn ${name}`).unit());
    // A client-only city has no replica, so its operations are always routed.
    const at =
      sites.includes(site) && task.by === "site" ? { site } : ({ site: "route", home: site } as const);
    const find = () =>
      task.do === "cart" ? exclusiveItemOf(connectedComponents(world.faults(), sites), site) : null;
    const writes = createBotWrites();
    const host = number === 1 ? world.hosts.find((each) => each.site === site) : undefined;
    const held = () => host && (host.snapshot()?.keys[task.key]?.value ?? null);
    // Classmates in one city are out of step, or a class that takes turns would spend a whole round reading.
    const next = (n: number) =>
      must(
        botOperation(task, name, {
          n: n + number - 1,
          draw: random.unit,
          find: find(),
          sites,
          ops: writes.ops(),
          held,
        }),
        "a task",
      );
    function send(target: Parameters<typeof clients.invoke>[1]): void {
      if (tasks[task.do].isOncePerSite && (isSavingLine(task, writes.ops()) || !isUnedited(task, held())))
        return;
      let finish: ReturnType<typeof writes.start>;
      function make(n: number) {
        const op = next(n);
        finish = writes.start(op);
        return op;
      }
      clients.invoke(sessionOf({ site, number }, 1), target, make, (outcome) => finish(outcome));
    }
    const servedBy = customers.find((client) => client.site === site)?.servedBy ?? site;
    const voter = { site: servedBy, isClient: number > 1 || servedBy !== site };
    repeat(
      () => (700 + random.below(600)) / tapsPerSec,
      () => {
        const phase = voting();

        if (phase?.is === "last-call" && (voter.isClient || !phase.offline.includes(site))) return;
        const isRouted = phase !== undefined && (voter.isClient || votesThroughOneSite(phase, cluster.merge));
        const isConfined = task.by === "site" && keepsClients(servedBy, world.faults(), sites);
        const usual = isConfined ? { site: servedBy } : at;
        const target = isRouted ? { site: routeVote(voter, world.faults(), sites) } : usual;
        const isCutOff = world.faults().isolated.some((each) => each === target.site);
        if (
          turns.take(schedule.nowMs(), { turnMs, isCutOff }) &&
          (phase === undefined || isVotingOpen(phase))
        )
          send(target);
      },
    );
  }

  return {
    begin(task) {
      if (!hasActions(task)) return;
      for (const site of [...sites, ...customers.map((client) => client.site)]) {
        const seats = here.find((city) => city.site === site)?.students ?? 1;
        for (let number = 1; number <= seats; number += 1) student(site, number, task);
      }
    },
    startTraffic({ ratePerSec, keys, mix = { put: 50, get: 50 } }) {
      const random = randomStream(seed, "orders");
      const traffic = { mix, keys };
      let turn = 0;
      repeat(
        () => 1000 / ratePerSec,
        () => {
          const client = (turn % sites.length) + 1;
          turn += 1;
          const options = { client, clients: sites.length, draw: random.unit };
          const session = `edge-${client}`;
          const make = (n: number) =>
            backgroundOperation(traffic, { ...options, n, value: `${session}-${n}` });
          clients.invoke(session as SessionId, { site: "route", home: sites[client - 1] }, make);
        },
      );
    },
    stop() {
      isOver = true;
    },
  };
}
