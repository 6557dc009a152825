import { expect, onTestFinished, test } from "vitest";
import type { LabCode } from "../../lib/protocol/ids";
import { classReportSchema } from "../../lib/protocol/lab/class-report";
import { reportTokenOf } from "../../server/lab/class/report";
import { hashSecret } from "../../server/secrets";
import { ownLesson } from "../support/lessons";
import { claimSeat, command, createLab, startServer } from "./harness";

test("the class report lists a shared city once, with its number of students", async () => {
  const server = await startServer();
  onTestFinished(() => server.close());
  const lab = await createLab(server, { lesson: ownLesson });
  const { code, key } = lab;
  await command(server, lab, { do: "addBots", count: 3 });
  await command(server, lab, { do: "next" });
  await Promise.all(Array.from({ length: 42 }, () => claimSeat(server, code)));
  const response = await fetch(`${server.origin}/api/labs/${code}/lesson-report`, {
    headers: {
      Authorization: `Bearer ${reportTokenOf({ code: code as LabCode, keyHash: hashSecret(key) })}`,
    },
  });
  const report = classReportSchema.parse(await response.json());
  expect(report.students).toBe(42);
  expect(report.cities).toHaveLength(40);
  // The first three share theirs with a bot.
  expect(report.cities.flatMap(({ students }) => students ?? [])).toEqual([1, 1, 1, 2, 2]);
});
