import { Button } from "@/app/_shared/ui/button";
import { ReportSheet } from "@/app/(class)/_shared/report/report-sheet";
import { RoomCheckResult } from "@/app/(teach)/check/_components/room-check";
import type { LabCode } from "@/lib/protocol/ids";
import type { ClassReport } from "@/lib/protocol/lab/class-report";
import type { ActSnapshot, Takeaway } from "@/lib/protocol/lab/lesson";
import type { PathMeasurement, Room } from "@/lib/protocol/lab/room-check";
import { takeawayFor } from "@/lib/teaching/glossary/glossary";
import { aResult, figuresFor, type ResultOverrides } from "./lab-builders";
import type { PageState } from "./page-state";
import { lab, pod, site } from "./seat-fixtures";

const takeaways: Readonly<Record<string, Takeaway>> = {
  "leader-dies": takeawayFor("async-replication"),
  "room-splits": takeawayFor("lww"),
  "same-with-a-crdt": takeawayFor("crdt"),
};

function finishedAct(
  id: string,
  title: string,
  system: string,
  predictions: readonly [string, number[]],
  result: ResultOverrides,
) {
  const [topAnswer, expected] = predictions;
  return {
    id,
    title,
    system,
    minutes: 8,
    does: "vote" as const,
    asks: null,
    figures: figuresFor(result.merge ? "merge" : "failover"),
    shows: result.merge ? ("merge" as const) : ("failover" as const),
    expected,
    result: aResult({ verdict: { truth: 1 }, ...result, writes: { saved: 120, ...result.writes } }),
    takeaway: takeaways[id],
    question: { ask: title, answers: [topAnswer, "the truth", "something else"] },
    whyNot: ["The latest votes were only on the primary’s disk.", "", "The other sites go on without it."],
  };
}

const phases = { noticedMs: 3000, decidedMs: 400, savedMs: 800 };
const lostBy = (...names: readonly (readonly [string, number])[]) =>
  names.map(([name, count]) => ({ site: site(name), count }));

export const aReport: ClassReport = {
  code: "K7QF3M" as LabCode,
  title: "Databases, week 6",
  lesson: "Active-passive or active-active?",
  beganAt: "2026-12-17T09:00:00Z",
  expiresAt: "2026-12-20T09:00:00Z",
  students: 14,
  bots: 0,
  acts: [
    finishedAct(
      "one-server",
      "One server",
      "Single server, no replica",
      ["it comes back by itself", [9, 5, 0]],
      { outage: { downMs: 21_000 }, waits: { worstMs: 21_400 } },
    ),
    finishedAct(
      "leader-dies",
      "The primary crashes",
      "PostgreSQL, asynchronous",
      ["all votes survive", [10, 4, 0]],
      {
        outage: { downMs: 4_200, phases },
        waits: { worstMs: 12_200 },
        writes: {
          lost: 3,
          cause: "Mumbai had not replicated them yet.",
          lostBy: lostBy(["tokyo", 1], ["lagos", 1], ["lima", 1]),
        },
        requests: { staleReads: 5 },
      },
    ),
    finishedAct(
      "copy-first",
      "Synchronous replication",
      "PostgreSQL, synchronous",
      ["a few are lost", [8, 6, 0]],
      { outage: { downMs: 4_600, phases }, waits: { worstMs: 16_800 }, requests: { staleReads: 2 } },
    ),
    finishedAct(
      "room-splits",
      "A network partition",
      "Active-active, last-write-wins",
      ["all votes kept", [11, 3, 0]],
      {
        writes: {
          lost: 14,
          conflicts: 1,
          cause: "South wrote later, so last-write-wins kept South’s total.",
          lostBy: lostBy(
            ["tokyo", 3],
            ["montreal", 3],
            ["london", 2],
            ["beijing", 2],
            ["almaty", 2],
            ["istanbul", 1],
            ["helsinki", 1],
          ),
        },
        requests: { staleReads: 11 },
        merge: {
          rule: "lww",
          votes: {
            cast: 23,
            lww: 9,
            crdt: 23,
            siblings: [14, 9],
            bySide: [
              { name: "North", cast: 14, kept: 0, crdt: 14 },
              { name: "South", cast: 9, kept: 9, crdt: 9 },
            ],
          },
        },
      },
    ),
    finishedAct(
      "same-with-a-crdt",
      "The same, with a CRDT",
      "Active-active, CRDT",
      ["half lost", [9, 5, 0]],
      {
        requests: { staleReads: 11 },
        merge: {
          rule: "crdt",
          votes: {
            cast: 23,
            lww: 9,
            crdt: 23,
            siblings: [14, 9],
            bySide: [
              { name: "North", cast: 14, kept: 14, crdt: 14 },
              { name: "South", cast: 9, kept: 9, crdt: 9 },
            ],
          },
        },
      },
    ),
  ],
  cities: lab([pod("postgres-async", "mumbai")]).cities.map(({ site: id, city, lat, lon }) => ({
    site: id,
    city,
    lat,
    lon,
    isBot: false,
    deeds: [
      { act: "leader-dies", saved: 10, lost: id === "tokyo" ? 1 : 0 },
      { act: "room-splits", saved: 12, lost: id === "tokyo" ? 3 : 0 },
    ],
  })),
};

const polls: Readonly<Record<string, Partial<ClassReport["acts"][number]>>> = {
  "leader-dies": {
    firstVote: [12, 2, 0],
    check: {
      ask: "How many saved writes are lost?",
      answers: ["None", "About 200", "About 3,000"],
      order: [2, 1, 0],
      right: 1,
      why: [
        "The replica was behind.",
        "It lacked two seconds of writes.",
        "Nothing is saved during the failover.",
      ],
      counts: [1, 6, 5],
    },
  },
  "copy-first": {
    choice: {
      ask: "Which system runs the election?",
      requirements: [{ text: "Lose no saved vote", metric: "lostShare" }],
      options: ["Asynchronous", "Raft", "Synchronous"],
    },
    attempts: [
      {
        option: 0,
        passed: false,
        requirements: [{ value: 0.03, count: 3, passed: false }],
        votes: [9, 2, 3],
      },
      { option: 2, passed: true, requirements: [{ value: 0, passed: true }], votes: [0, 0, 0] },
    ],
  },
};

export const reportWithPolls: ClassReport = {
  ...aReport,
  acts: aReport.acts.map((act) => ({ ...act, ...polls[act.id] })),
};

const ids = ["laptop00", "phone001", "phone002"];

function room(count: number, path: Omit<PathMeasurement, "to">): Room {
  const here = ids.slice(0, count);
  return {
    id: "3f9a1c2b",
    me: "laptop00",
    origins: ["http://192.168.1.20:3000"],
    iceServers: [],
    devices: here.map((id, i) => ({
      id,
      source: i === 0 ? "server" : i,
      found: {
        kind: i === 0 ? "laptop" : "phone",
        socket: "websocket",
        clockMs: i * 40,
        paths: here.filter((to) => to !== id).map((to) => ({ to, ...path })),
      },
    })),
  };
}

const phoneAndLaptop = ["phone", "laptop"] as const;
const check = (name: string, roomState: Room, isOverdue = false): PageState => ({
  name: `check-${name}`,
  on: phoneAndLaptop,
  draw: () => <RoomCheckResult room={roomState} isOverdue={isOverdue} />,
});

/** The room check and the class report. */
export const reportStates: readonly PageState[] = [
  check("alone", room(1, { direct: "trying", directMs: null, labMs: null })),
  check("no-phone", room(1, { direct: "trying", directMs: null, labMs: null }), true),
  check("slow", room(3, { direct: "blocked", directMs: null, labMs: 900 })),
  check("blocked", room(3, { direct: "blocked", directMs: null, labMs: 24 })),
  check("open", room(3, { direct: "open", directMs: 4, labMs: 24 })),
  {
    name: "report",
    on: phoneAndLaptop,
    draw: () => (
      <ReportSheet
        report={reportWithPolls}
        mine={site("tokyo")}
        onSelectCity={() => undefined}
        actions={
          <div className="flex flex-wrap gap-2">
            <Button tone="main">Watch the replay</Button>
            <Button>Print</Button>
            <Button>Save</Button>
            <Button>Acts CSV</Button>
            <Button>Sites CSV</Button>
          </div>
        }
      />
    ),
  },
];

/** A report on acts that the class only watched. */
export function reportOfActs(acts: readonly ActSnapshot[]): typeof aReport {
  return { ...aReport, acts: acts.map((act) => ({ ...act, does: "none", question: null })) };
}
