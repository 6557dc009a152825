import { afterAll, beforeAll, expect, test } from "vitest";
import { must } from "@/lib/kernel/assert";
import type { LabCode } from "@/lib/protocol/ids";
import { type Created, command, createLab, post, startServer, type TestServer, until } from "./harness";

const act = {
  id: "only",
  title: "Write",
  minutes: 5,
  cluster: { preset: "postgres-async" },
  task: { do: "write", ask: "Write a line" },
  traffic: null,
  say: { predict: "Predict.", break: "Break.", see: "See.", explain: "Explain." },
  seeMs: 600_000,
  result: "failover",
};
const createKey = "for-teachers-only";
let server: TestServer;
beforeAll(async () => {
  server = await startServer({ config: { createKey } });
});
afterAll(() => server.close());

const bearer = (key: string) => ({ Authorization: `Bearer ${key}` });
const create = async (body: unknown): Promise<Created> =>
  (await post(`${server.origin}/api/labs`, body, bearer(createKey))).body;
const again = ({ code, key }: Created, body: unknown = { createKey }, { origin } = server) =>
  post(`${origin}/api/labs/${code}/again`, body, bearer(key));
const labOf = ({ code }: Created) => must(server.labs.get(code as LabCode), "the lab");

test("a teacher's own lesson starts afresh in a new lab, and the first lab keeps its report", async () => {
  const first = await create({ lesson: { name: "My own", minutes: 5, acts: [act] }, title: "Databases" });
  await command(server, first, { do: "addBots", count: 2 });
  await command(server, first, { do: "next" });
  expect((await command(server, first, { do: "reset" })).status).toBe(200);
  await command(server, first, { do: "act", id: act.id, step: "break" });
  for (const step of ["see", "explain"]) {
    await until(step, () => labOf(first).snapshot().lesson?.act?.step === step);
    await command(server, first, { do: "next" });
  }
  expect((await command(server, first, { do: "reset" })).body.error.message).toContain("No act is running");
  const headers = bearer(must(labOf(first).snapshot().lesson?.reportToken, "a report"));
  const readReport = async () =>
    (await fetch(`${server.origin}/api/labs/${first.code}/lesson-report`, { headers })).json();
  const report = await readReport();
  expect(report.acts.length).toBeGreaterThan(0);

  const { status, body: second } = await again(first);
  expect(status).toBe(201);
  expect(labOf(second).state()).toMatchObject({ title: "Databases", seats: [], pods: [] });
  expect(labOf(second).state().class?.lesson).toEqual(labOf(first).state().class?.lesson);
  expect(labOf(second).snapshot().lesson).toMatchObject({ name: "My own", act: null, isOver: false });
  expect(labOf(first).snapshot().lesson?.isOver).toBe(true);
  expect(await readReport()).toEqual(report);
});

test("a rehearsal of a lab's lesson has no deadlines, and expires sooner", async () => {
  const first = await create({ lesson: "hands-on" });
  const { body: rehearsal } = await again(first, { createKey, deadlines: false, ttlMinutes: 60 });
  const direct = await create({ lesson: "hands-on", deadlines: false });
  expect(labOf(rehearsal).state().class?.lesson).toEqual(labOf(direct).state().class?.lesson);
  expect(labOf(rehearsal).state().class?.lesson).not.toEqual(labOf(first).state().class?.lesson);
  expect(labOf(rehearsal).state().expiresAtMs).toBeLessThanOrEqual(Date.now() + 3_600_000);
});

test("it needs both the lab's key and the server's", async () => {
  const lab = await create({ lesson: "taster" });
  const before = server.labs.all().length;
  expect((await again(lab, {})).status).toBe(401);
  expect((await again(lab, { createKey: lab.key })).status).toBe(403);
  expect((await again(lab, { createKey: 7 })).status).toBe(400);
  expect((await again({ ...lab, key: createKey })).status).toBe(403);
  expect(server.labs.all()).toHaveLength(before);
});

test("a lab without a lesson cannot be taught again", async () => {
  expect((await again(await create({}))).body.error.message).toBe("This lab has no lesson.");
});

test("an open server asks only for the lab's key, and counts the lab towards its limit", async () => {
  const open = await startServer({ config: { labsPerHour: 2 } });
  const lab = await createLab(open, { lesson: "taster" });
  const answers = [await again(lab, {}, open), await again(lab, {}, open)];
  await open.close();
  expect(answers.map(({ status }) => status)).toEqual([201, 429]);
});
