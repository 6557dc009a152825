/** Other tests take a limit from its constant, so they pass whatever its value. These state the value. */

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { noticeableMs, patienceMs } from "@/lib/analysis/history/outages/gaps";
import { maxTrackedWrites } from "@/lib/analysis/history/writes/judge";
import { maxDetailedSites } from "@/lib/cluster/trace/summaries/summarise";
import { leaseMarginMs } from "@/lib/protocol/cluster";
import { mergeTestCount } from "@/lib/protocol/lab/lesson";
import { maxRoomDevices } from "@/lib/protocol/lab/room-check";
import { maxReportedLosses } from "@/lib/protocol/lab/seat";
import { clientTimeoutMs, limits } from "@/lib/protocol/limits";
import { maxSubmissionBytes } from "@/lib/teaching/challenge/homework/submission";
import { root } from "../support/root";

const kb = 1024;
const growth = readFileSync(`${root}lib/GROWTH.md`, "utf8");
const documented = Object.entries({ ...limits, maxTrackedWrites }).flatMap(([name, value]) =>
  growth.split("|").flatMap((cell) => (cell.includes(`\`${name}\``) ? { name, value, cell } : [])),
);

test.each(documented)("$name is what GROWTH.md says", ({ value, cell }) => {
  const numbers = [...cell.replaceAll(",", "").matchAll(/(\d+)( MB)?/g)];
  expect(numbers.map(([, digits, unit]) => Number(digits) * (unit ? kb * kb : 1))).toContain(value);
});

test("the limits that scripts and files rely on keep their values", () => {
  expect({ ...limits, clientTimeoutMs, maxSubmissionBytes, maxDetailedSites }).toMatchObject({
    keyChars: 128,
    valueBytes: 16 * kb,
    pageChars: 16 * kb,
    codeChars: 4_000,
    lessonBytes: 256 * kb,
    linksPerTab: 40,
    frameBytes: 48 * kb,
    frameBytesMax: 64 * kb,
    inflatedFrameBytes: kb * kb,
    streamMessageBytes: 16 * kb * kb,
    linkQueueBytes: kb * kb,
    entriesPerMessage: 64,
    clientTimeoutMs: 5_000,
    maxSubmissionBytes: 512 * kb,
    maxDetailedSites: 12,
  });
});

test("the thresholds behind a class's results keep their values", () => {
  expect({
    noticeableMs,
    patienceMs,
    leaseMarginMs,
    mergeTestCount,
    maxRoomDevices,
    maxReportedLosses,
  }).toEqual({
    noticeableMs: 500,
    patienceMs: 5_000,
    leaseMarginMs: 500,
    mergeTestCount: 200,
    maxRoomDevices: 8,
    maxReportedLosses: 100,
  });
});
