import { deflateRawSync } from "node:zlib";
import { expect, onTestFinished, test } from "vitest";
import { deflateBatch, packBatch } from "../../lib/cluster/runtime/trace-batch";
import { randomStream } from "../../lib/kernel/random";
import { limits } from "../../lib/protocol/limits";
import { inflateBatch } from "../../server/gateway/inflate-batch";
import { note } from "../unit/analysis/history/events";
import { corrupt } from "../unit/cluster/runtime/corrupt";
import { join } from "./fake-seat";
import { counterValue, createLab, startServer } from "./harness";

async function openSeat() {
  const server = await startServer();
  const lab = await createLab(server);
  const seat = await join(server, lab.code);
  onTestFinished(async () => {
    seat.close();
    await server.close();
    expect(server.errors).toEqual([]);
  });
  const dropped = (error: string) =>
    counterValue(server, "faultline_messages_dropped_total", { plane: "control", error });
  return { server, lab, control: seat.control, dropped };
}

const noteOf = (e: number, text = "São Paulo") => ({ ...note("mumbai", e), vc: {}, text });

test("plain and deflated batches are stored alike", async () => {
  const { server, lab, control } = await openSeat();
  expect(await control.emitWithAck("trace", "pod-1", [noteOf(1)], ["1,3"])).toBe(1);
  expect(await control.emitWithAck("trace", "pod-1", deflateBatch([noteOf(2)], ["2,4"]))).toBe(2);
  const headers = { Authorization: `Bearer ${lab.key}` };
  const text = await (await fetch(`${server.origin}/api/labs/${lab.code}/trace`, { headers })).text();
  const lines = text
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line));
  expect(lines.filter(({ site }) => site === "mumbai")).toEqual([
    { ...noteOf(1), vc: { mumbai: 1, frankfurt: 3 } },
    { ...noteOf(2), vc: { mumbai: 2, frankfurt: 4 } },
  ]);
});

test("a full batch of random text fits one message, despite base64", async () => {
  const { control } = await openSeat();
  const random = randomStream(1, "text");
  const letter = () => String.fromCharCode(35 + random.below(random.below(4) === 0 ? 2000 : 92));
  const events = Array.from({ length: 500 }, (_, n) => ({
    event: noteOf(n + 1, Array.from({ length: 400 }, letter).join("")),
    row: "1",
  }));
  const { lines, rows } = packBatch(events, () => false);
  expect(await control.emitWithAck("trace", "pod-1", deflateBatch(lines, rows))).toBe(lines.length);
});

test("a deflated batch is checked like a plain one", async () => {
  const { control, dropped } = await openSeat();
  const deflated = (text: string) => deflateRawSync(text).toString("base64");
  const batch = JSON.stringify([[{ ...noteOf(1, "ASCII"), extra: "here" }], ["1"]]);
  const malformed = [
    "not deflate",
    deflated("null"),
    deflated(batch.padEnd(limits.frameBytesMax + 1)),
    deflated(batch.replace('"here"', "[".repeat(limits.messageDepth) + "]".repeat(limits.messageDepth))),
    deflateBatch([noteOf(1)], ["not a row"]),
  ];
  for (const text of malformed) control.emit("trace", "pod-1", text);
  control.emit("trace", "pod-1", deflateBatch([note("frankfurt", 1)], []));
  expect(await control.emitWithAck("trace", "pod-1", deflateBatch([], []))).toBe(0);
  expect([await dropped("MALFORMED"), await dropped("TRACE_SITE")]).toEqual([malformed.length, 1]);
  expect(await control.emitWithAck("trace", "pod-1", deflated(batch.padEnd(limits.frameBytesMax)))).toBe(1);
});

test("corrupt batches never throw, and most are rejected before validation", () => {
  const random = randomStream(1, "batches");
  const bytes = Buffer.from(deflateBatch([noteOf(1), noteOf(2)], ["1,3", ""]), "base64");
  const results = Array.from({ length: 2000 }, () =>
    inflateBatch(Buffer.from(corrupt(bytes, random)).toString("base64")),
  );
  expect(results.filter((result) => result === null).length).toBeGreaterThan(1500);
});
