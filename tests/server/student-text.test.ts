/** Students plant a marker through real engines, and everything that a reader without the key receives is searched for it. */

import { expect, test } from "vitest";
import { must } from "@/lib/kernel/assert";
import type { Json } from "@/lib/kernel/json";
import { cityTextId, textId } from "@/lib/protocol/lab/redaction";
import type { Operation } from "@/lib/protocol/operation";
import { lossMarkersOf } from "@/lib/simulator/playback/loss-markers";
import { openFile } from "@/lib/simulator/playback/replay";
import { lessonNamed } from "@/lib/teaching/lesson/bundled/all";
import { reportTokenOf } from "@/server/lab/class/report";
import { runCommand } from "@/server/lab/commands";
import { type LabEvent, labEventSchema } from "@/server/lab/events";
import { hashSecret } from "@/server/secrets";
import { presets } from "../../lib/cluster/presets/all";
import { inRoom } from "../soak/class/room";
import type { Server } from "../soak/class/server";
import { obedient } from "../soak/class/student";
import { startServer } from "./harness";
import { inAct, play } from "./in-act";
import { createMemoryStore } from "./memory-store";
import { inOpenLab, type OpenLab } from "./open-lab";

const marker = "zqxjkv";
const key = "the-lab-key";

/** The marker as it is, in hex, as bytes, and at each of base64's three alignments. */
const encodings = [
  marker,
  Buffer.from(marker).toString("hex"),
  [...Buffer.from(marker)].join(),
  ...[0, 1, 2].map((skip) => Buffer.from(marker.slice(skip, skip + 3)).toString("base64")),
];

function leaksIn(received: Readonly<Record<string, string>>): string[] {
  return Object.entries(received).flatMap(([where, text]) =>
    encodings.flatMap((form) => {
      const at = text.indexOf(form);
      return at === -1 ? [] : `${where}: ${text.slice(Math.max(0, at - 80), at + 30)}`;
    }),
  );
}

/** Records every message to a projector and a phone from now on. */
function listenTo(server: Server) {
  const { lab, connect } = must(server.process(), "a running server");
  const heard = { projector: "", phone: "" };
  for (const [page, subscriber] of [
    ["projector", "screen"],
    ["phone", { seatIn: null, isPhone: true }],
  ] as const) {
    const record = (message: unknown) => {
      heard[page] += JSON.stringify(message);
    };
    connect().open<"control">({ snapshot: record, timeline: record }, (socket) =>
      lab.subscribe(socket, subscriber),
    );
  }
  return heard;
}

/** A copy of the simulated lab's data, with a key that a real server can check. */
async function storedBy(server: Server) {
  const { lab } = must(server.process(), "a running server");
  const { code } = lab;
  const keyHash = hashSecret(key);
  const events = (await server.store.read(code)).map(
    (event): LabEvent =>
      event.type === "created"
        ? { ...event, keyHash, replayTokenHash: keyHash, expiresAtMs: Date.now() + 3_600_000 }
        : event,
  );
  const store = { ...createMemoryStore(), readTrace: server.store.readTrace };
  await store.append(code, events);
  return { store, code, pods: lab.state().pods.map(({ id }) => id), token: reportTokenOf({ keyHash, code }) };
}

/** What every route answers to the report's token, and to the key. */
async function download({ store, code, pods, token }: Awaited<ReturnType<typeof storedBy>>) {
  const server = await startServer({ store });
  const routes = ["", "/lesson-report", "/experiments", "/recordings", "/student-text"];
  const traces = pods.map((pod) => `/trace?pod=${pod}`);
  async function readAll(secret: string, paths: readonly string[]): Promise<Record<string, string>> {
    const bodies: Record<string, string> = {};
    for (const path of paths) {
      const headers = { Authorization: `Bearer ${secret}` };
      bodies[path] = await (await fetch(`${server.origin}/api/labs/${code}${path}`, { headers })).text();
    }
    return bodies;
  }
  const teacher = await readAll(key, traces);
  const room = await readAll(token, [...traces, ...routes, "/report"]);
  await server.close();
  expect(server.errors).toEqual([]);
  const last = must(traces.at(-1), "a trace");
  return { room, original: must(teacher[last], "a trace"), masked: must(room[last], "a trace") };
}

function changedLines(original: string, masked: string): string[] {
  const before = original.split("\n");
  return masked.split("\n").filter((line, i) => line !== before[i]);
}

function findingsIn(trace: string) {
  const opened = openFile(trace);
  if (!opened.ok || opened.value.is !== "recording") throw new Error(JSON.stringify(opened));
  const { replay, frames, checked } = opened.value.run;
  const checks = checked().checks.map(({ check, verdict, witness }) => ({ check, verdict, witness }));
  return { checks, result: replay.result, losses: lossMarkersOf(frames()).length };
}

function everyWrite(n: number): readonly Operation[] {
  const word = (name: string) => `${name}${marker}${n}`;
  const [register, set, record, text] = [`a "${marker}" key`, `set${marker}`, "record", "text"];
  const nested: Json = { [word("name")]: [word("item"), { line: word("line") }] };
  return [
    { f: "put", key: register, value: word("value") },
    { f: "cas", key: register, from: word("value"), to: word("swapped") },
    { f: "cas", key: register, from: word("other"), to: nested },
    { f: "put", key: "x", value: nested },
    { f: "increment", key: register, by: 1 },
    { f: "reserve", key: word("stock"), amount: 1 },
    ...["a", "b", "c", "d"].map((name): Operation => ({ f: "add", key: set, value: word(name) })),
    { f: "remove", key: set, value: word("b") },
    { f: "patch", key: record, field: word("field"), value: word("patched") },
    { f: "insert", key: text, at: 0, text: `${word("first")} and more` },
    { f: "insert", key: text, at: 2, text: word("inner") },
    { f: "erase", key: text, at: 1, length: 2 },
    ...[register, set, record, text, word("absent")].map((name): Operation => ({ f: "get", key: name })),
    { f: "delete", key: word("gone") },
  ];
}

async function write(lab: OpenLab, student: number, ops: readonly Operation[]): Promise<void> {
  for (const op of ops) await lab.phone(student).tab()?.run(op);
  await lab.time.sleep(3_000);
}

function typeOnSharedPage(lab: OpenLab): void {
  const pod = must(lab.lab().pods()[0], "a pod");
  const site = must(pod.runningSites()[0], "a site");
  const version = { runs: [{ text: `page${marker}`, author: site }], kept: 1 };
  const merge = { lww: version, crdt: version, winner: site };
  lab.lab().pages.report(pod, site, { generation: lab.pod().view.generation, progress: 1, wall: 0, merge });
  lab.lab().broadcastNow();
}

test.each(["postgres-async", "etcd-raft", "cassandra-one", "riak", "yjs", "dynamodb-global-tables"])(
  "under %s, no write reaches the room, and the masked trace gives the same findings",
  async (preset) => {
    const { heard, stored } = await inOpenLab({ preset, students: 5 }, async (lab) => {
      const heard = listenTo(lab.server);
      const { primary, members } = lab.pod().view;
      await write(lab, 0, everyWrite(0));
      await lab.command({ do: "isolate", site: primary ?? must(members[0], "a site") }, 0);
      await Promise.all([0, 1].map((student) => write(lab, student, everyWrite(student + 1))));
      await lab.time.sleep(20_000);
      await lab.command({ do: "repair" }, 15_000);
      await write(lab, 1, everyWrite(3));
      typeOnSharedPage(lab);
      expect(JSON.stringify(lab.lab().snapshot().pagePreviews)).toContain(marker);
      expect(JSON.stringify(lab.pod())).toContain(marker);
      return { heard, stored: await storedBy(lab.server) };
    });
    const { room, original, masked } = await download(stored);
    expect(original).toContain(marker);
    expect(leaksIn({ ...heard, ...room })).toEqual([]);
    expect(heard.projector).toContain(" hidden]");
    expect(findingsIn(masked)).toEqual(findingsIn(original));
  },
);

test("a healthy cluster's masked trace is still linearizable", async () => {
  const stored = await inOpenLab({ preset: "etcd-raft", students: 3 }, async (lab) => {
    for (const student of [0, 1, 2]) await write(lab, student, everyWrite(student));
    return storedBy(lab.server);
  });
  const { checks } = findingsIn((await download(stored)).masked);
  expect(checks).toContainEqual({ check: "linearizable", verdict: "holds", witness: null });
});

/** Plays `acts` with students who tap, and calls `plant` in each. */
async function teach(name: string, acts: readonly string[], plant: Parameters<typeof inRoom>[1]) {
  const lesson = must(lessonNamed(name), "a bundled lesson");
  const habits = name === "offline-text" ? { ...obedient, abstains: 1, ignoresBlockers: 1 } : obedient;
  const taught: { heard: Record<string, string>; stored: Awaited<ReturnType<typeof storedBy>> }[] = [];
  await inRoom({ lesson, seed: 1, students: 4, habits }, async (room) => {
    const heard = listenTo(room.server);
    for (const id of acts) {
      await room.press({ do: "act", id, step: "predict" });
      await room.time.sleep(5000);
      await room.press({ do: "next" });
      await plant(room);
    }
    await room.until(() => room.result() !== null, 300_000);
    await room.time.sleep(3000);
    taught.push({ heard, stored: await storedBy(room.server) });
  });
  const { heard, stored } = must(taught[0], "a lesson");
  return { heard, ...(await download(stored)) };
}

test("a word typed into the sentence does not reach the room, and the sentence does", async () => {
  const { heard, room, original, masked } = await teach("offline-text", ["offline-text"], async (room) => {
    await room.until(() => room.act()?.voting?.is === "open", 60_000);
    await room.phones[0]?.tab()?.run({ f: "insert", key: "sentence", at: 4, text: `${marker} ` });
    await room.phones[1]?.tab()?.run({ f: "insert", key: "sentence", at: 16, text: `a${marker} ` });
  });
  expect(original).toContain(marker);
  expect(leaksIn({ ...heard, ...room })).toEqual([]);
  expect(masked).toContain("The robot ate a pizza in the library.");
  expect(heard.projector).toContain('"awaitsApproval":true');
  expect(findingsIn(masked)).toEqual(findingsIn(original));
});

test.each([
  ["hands-on", 1],
  ["hands-on", 2],
  ["write-your-own-merge", 0],
])("in %s, act %i, no write reaches the room", async (name, index) => {
  const { id } = must(lessonNamed(name)?.acts[index], "an act");
  const { heard, room, original } = await teach(name, [id], async (room) => {
    for (let round = 0; round < 4; round++) {
      await room.time.sleep(4_000);
      const lines = ["page", "cart"].map((key): Operation => ({ f: "add", key, value: `${marker}${round}` }));
      for (const [n, phone] of room.phones.entries())
        for (const op of [...lines, ...everyWrite(n)]) void phone.tab()?.run(op);
    }
  });
  expect(original).toContain(marker);
  expect(leaksIn({ ...heard, ...room })).toEqual([]);
});

test("showing a word does not undo its removal, or the mask of its city", async () => {
  const words = ["kind ", `removed${marker} `, `masked${marker} `, `unread${marker} `];
  const { heard, room, masked } = await teach("offline-text", ["offline-text"], async (room) => {
    await room.until(() => room.act()?.voting?.is === "open", 60_000);
    for (const [i, text] of words.entries())
      await room.phones[i]?.tab()?.run({ f: "insert", key: "sentence", at: 4, text });
    const stored = [
      { type: "text-moderated", id: textId(`removed${marker} `), isRemoved: true },
      { type: "text-moderated", id: cityTextId(must(room.phones[2], "a phone").site), isRemoved: true },
      { type: "text-shown", ids: words.slice(0, 3).map(textId) },
    ];
    const { lab } = must(room.server.process(), "a running server");
    await lab.log.commit(...stored.map((event) => labEventSchema.parse(event)));
  });
  expect(leaksIn({ ...heard, ...room })).toEqual([]);
  expect(room["/lesson-report"]).toContain('"text":"kind "');
  expect(masked).toContain('"text":"kind "');
});

test("a merge function and a cart's typed item do not reach the room", async () => {
  const { acts } = must(lessonNamed("write-your-own-merge"), "a bundled lesson");
  const running = must(
    acts.find(({ runs }) => runs !== undefined),
    "an act that runs the class's function",
  );
  const exercise = must(running.runs, "an exercise");
  const code = `function merge(a, b) { return [...a, ...b, "invented ${marker}"] }`;
  const { heard, room, original, masked } = await teach(
    "write-your-own-merge",
    [exercise, running.id],
    async (room) => {
      const { lab } = must(room.server.process(), "a running server");
      const { seatId } = must(lab.state().seats[0], "a seat");
      if (room.act()?.id === exercise)
        await lab.conductor?.tried(seatId, exercise, { code, wrong: 3, made: 1 });
      else await room.phones[0]?.tab()?.run({ f: "add", key: "cart", value: `item ${marker}` });
    },
  );
  expect(original).toContain(`invented ${marker}`);
  expect(original).toContain(`item ${marker}`);
  expect(leaksIn({ ...heard, ...room })).toEqual([]);
  expect(room["/lesson-report"]).toContain("Tent");
  expect(findingsIn(masked)).toEqual(findingsIn(original));
});

test.each([
  "same-typo",
  "the-tent-is-back",
  "one-seat-two-owners",
  "old-price",
  "clients-move",
  "one-is-enough",
  "leader-dies",
])("nothing is masked in %s if nobody types", async (id) => {
  const copies: Awaited<ReturnType<typeof storedBy>>[] = [];
  await inAct(id, async (room) => {
    const heard = listenTo(room.server);
    await play(room);
    expect(JSON.stringify(heard).match(/.{0,60}( hidden\]|•|[⠀-⣿]).{0,20}/)?.[0]).toBeUndefined();
    copies.push(await storedBy(room.server));
  });
  const { original, masked } = await download(must(copies[0], "a lab"));
  expect(changedLines(original, masked)).toEqual([]);
});

test("the teacher shows one entry or all, and a restart keeps that", () =>
  inOpenLab({ preset: "postgres-async", students: 2 }, async (lab) => {
    const projected = () => lab.lab().snapshot("room").pods[0]?.sites[0]?.holding?.value;
    await write(lab, 0, [{ f: "put", key: "x", value: ["one", "two", "one", "07700900123", 4] }]);
    const [one, two, again, three, four] = projected() as Json[];
    expect([new Set([one, two, three]).size, again, four]).toEqual([3, one, 4]);
    await lab.command({ do: "approveText", ids: [textId("one")] }, 0);
    expect(projected()).toEqual(["one", two, "one", three, 4]);
    await lab.command({ do: "removeText", id: textId("two") }, 0);
    await lab.command({ do: "approveText" }, 0);
    expect(projected()).toEqual(["one", "[removed 1]", "one", "07700900123", 4]);
    await write(lab, 0, [{ f: "put", key: "x", value: ["one", "two", "later"] }]);
    lab.server.inject({ kind: "crash", forMs: 1_000 });
    await lab.time.sleep(15_000);
    expect(projected()).toEqual(["one", "[removed 1]", expect.stringMatching(/ hidden\]$/)]);
    const { entries } = await lab.lab().studentText.search("");
    expect(entries.map(({ text, isShown, isRemoved }) => [text, isShown, isRemoved])).toEqual([
      ["later", false, false],
      ["07700900123", true, false],
      ["two", false, true],
      ["one", true, false],
    ]);
    await lab.command({ do: "restoreText", id: textId("two") }, 0);
    expect(projected()).toEqual(["one", two, expect.any(String)]);
  }));

test("the teacher's own writes and background traffic are not masked", async () => {
  const stored = await inOpenLab({ preset: "postgres-async", students: 2 }, async (lab) => {
    const op = { f: "put", key: "capital", value: { city: "Paris" } } as const;
    await lab.command({ do: "op", session: "teacher", site: "route", op }, 0);
    await lab.command({ do: "traffic", ratePerSec: 5 });
    await lab.command({ do: "traffic", ratePerSec: 5, keys: ["basket-$client", "stock"] });
    return storedBy(lab.server);
  });
  const { original, masked } = await download(stored);
  expect(masked).toContain("basket-2");
  expect(changedLines(original, masked)).toEqual([]);
});

const architectures = new Map(
  presets.map(({ name, cluster }) => [`${cluster.mode} ${cluster.merge}`, name] as const),
);

test.each([...architectures.values()])("under %s, no word written into votes stops the voting", (preset) =>
  inOpenLab({ preset, students: 6 }, async (lab) => {
    const heard = listenTo(lab.server);
    const key = "votes";
    const { primary, members } = lab.pod().view;
    const writer = lab.phones.findIndex(({ site }) => site === (primary ?? members[0]));
    const word: Operation = { f: "put", key, value: marker };
    for (const student of new Set([writer, 5]))
      await write(lab, student, [
        word,
        { f: "cas", key, from: null, to: marker },
        { f: "add", key, value: marker },
        { f: "patch", key, field: marker, value: 1 },
        { f: "insert", key, at: 0, text: marker },
        { f: "increment", key, by: Number.MAX_SAFE_INTEGER },
      ]);
    await runCommand(lab.lab(), { do: "op", session: "teacher", site: "route", op: word });
    const vote = await lab.phone(writer).tab()?.run({ f: "increment", key, by: 1 });
    expect(vote).toMatchObject({ status: "ok", value: 1 });
    expect(leaksIn(heard)).toEqual([]);
  }),
);
