import { readFileSync } from "node:fs";
import { gunzipSync, gzipSync } from "node:zlib";
import { expect } from "@playwright/test";
import { exporters } from "../../lib/simulator/formats/export/formats";
import type { Script } from "../../lib/simulator/playback/scripts";
import { createSoloRun } from "../../lib/simulator/playback/solo";
import { test } from "./fixtures";
import { command, createLab } from "./lab-server";
import { gotoHydrated } from "./tabs";

test("a class's replay link opens the recording, its consistency checks and What if?", async ({
  server,
  page,
}) => {
  const lab = await createLab(server, { preset: "postgres-async", sites: 3, title: "Monday’s class" });
  await command(server, lab, { do: "addBots", count: 3 });
  await command(server, lab, { do: "traffic", ratePerSec: 10 });
  const primary = async () => {
    const answer = await fetch(`${server.origin}/api/labs/${lab.code}`);
    return ((await answer.json()) as { pods: { primary: string }[] }).pods[0]?.primary ?? "";
  };
  await expect.poll(primary).not.toBe("");
  const first = await primary();
  await command(server, lab, { do: "crash", site: first });
  await expect.poll(primary).not.toBe(first);

  await page.goto(`${server.origin}/replay/${lab.code}#${lab.replayToken}`);
  await expect(page.getByRole("heading", { level: 1 })).toHaveText("Monday’s class");
  await expect(page.locator("[data-board] [data-site]")).toHaveCount(3);
  await page.getByRole("button", { name: "Why?", exact: true }).click();
  await expect(page.locator("[data-mechanism=heartbeats]")).toContainText("went silent");
  await page.getByRole("button", { name: "Check consistency guarantees" }).click();
  await expect(page.getByRole("heading", { name: "Consistency guarantees" })).toBeVisible();
  await page.getByRole("button", { name: "Back to the run" }).click();
  await page.getByRole("button", { name: "What if?" }).click();
  await expect(page.getByRole("heading", { level: 1 })).toContainText("This run lost");
  await page
    .getByRole("row", { name: /^Raft consensus/ })
    .getByRole("button")
    .click();
  await expect(page.getByRole("combobox", { name: "System" })).toHaveValue("etcd-raft");
  await page.getByRole("button", { name: "Back", exact: true }).click();

  await page.goto(`${server.origin}/replay/${lab.code}#wrong`);
  await page.reload();
  await expect(page.getByRole("heading", { level: 1 })).toContainText("incomplete");
});

test("without a lesson, the replay opens on the latest system", async ({ server, page }) => {
  const lab = await createLab(server, { oneCluster: true, preset: "postgres-async" });
  await command(server, lab, { do: "addBots", count: 3 });
  await command(server, lab, { do: "reset", cluster: { preset: "yjs" } });
  await page.goto(`${server.origin}/replay/${lab.code}#${lab.replayToken}`);
  const runs = page.getByRole("combobox", { name: "Act" });
  await expect(runs.getByRole("option").first()).toContainText("PostgreSQL");
  await expect(runs.locator("option:checked")).toContainText("Yjs");
});

test("an external history is checked and its counterexample is shown", async ({ server, page }) => {
  const calls = [
    "{:process 0, :type :invoke, :f :write, :value 1}",
    "{:process 0, :type :ok, :f :write, :value 1}",
    "{:process 1, :type :invoke, :f :read, :value nil}",
    "{:process 1, :type :ok, :f :read, :value 0}",
  ];
  await gotoHydrated(page, `${server.origin}/replay`);
  const file = { name: "history.edn", mimeType: "text/plain", buffer: Buffer.from(calls.join("\n")) };
  await page.getByLabel("Choose a file").setInputFiles(file);
  await expect(page.getByRole("heading", { level: 1 })).toContainText("violates a guarantee");
  await expect(page.getByLabel("Counterexample")).toHaveText("writes 1reads 0");
});

test("CRLF, UTF-16, gzipped and truncated files open, and unreadable ones show an error", async ({
  server,
  page,
}) => {
  await gotoHydrated(page, `${server.origin}/replay`);
  const open = async (name: string, content: string | Buffer) => {
    const another = page.getByRole("button", { name: "Open another file" });
    if (await another.isVisible()) await another.click();
    const file = { name, mimeType: "application/octet-stream", buffer: Buffer.from(content) };
    await page.getByLabel("Choose a file").setInputFiles(file);
  };
  const steps = (type: string) => [
    `{:process 0, :type :${type}, :value [[:r :x nil] [:w :y 1]]}`,
    `{:process 1, :type :${type}, :value [[:r :y nil] [:w :x 1]]}`,
  ];
  await open("history.edn", [...steps("invoke"), ...steps("ok")].join("\r\n"));
  await expect(page.getByRole("heading", { level: 1 })).toContainText("violates a guarantee");
  await expect(page.getByLabel("Counterexample").getByRole("listitem")).toHaveText([
    /^reads x nothing, writes y 1must precede the next one/,
    /^reads y nothing, writes x 1must precede the first one/,
    /cycle/,
  ]);
  await open("run.zip", Buffer.from("PK\u0003\u0004"));
  const refusal = (words: RegExp) => page.getByRole("alert").filter({ hasText: words });
  await expect(refusal(/a zip/)).toBeVisible();
  await open("comma.json", '{\n  "name": "Two cities",\n}');
  await expect(refusal(/line 3: expected/i)).toBeVisible();

  const trace = gunzipSync(readFileSync("app/(sandbox)/replay/_components/leader-dies.jsonl.gz"));
  await open("cut.jsonl.gz", gzipSync(trace).subarray(0, 60_000));
  await expect(page.getByRole("status").filter({ hasText: "truncated at line" })).toBeVisible();
  await open(
    "scenario.yaml",
    Buffer.from("\ufeffname: Typed by hand\nsites: [mumbai, pune]\ndurationMs: 5000\n", "utf16le"),
  );
  await expect(page.getByRole("button", { name: "What if?" })).toBeVisible();

  const lesson = "name: Packed\nacts:\n  - title: One\n    cluster: { preset: postgres-async }\n";
  await gotoHydrated(page, `${server.origin}/lessons`);
  await page
    .getByLabel("Open a file")
    .setInputFiles({ name: "lesson.yaml.gz", mimeType: "application/gzip", buffer: gzipSync(lesson) });
  await expect(page.getByLabel("Name of the lesson")).toHaveValue("Packed");
});

test("a jump to the end of a long recording waits for that moment, and shows its figures", async ({
  server,
  page,
}) => {
  const traffic = { session: "pune.1", site: "route", everyMs: 500, mix: { increment: 1 }, keys: ["votes"] };
  const scenario = { name: "Long", seed: 1, durationMs: 1, sites: ["mumbai", "pune"], traffic: [traffic] };
  const run = createSoloRun(scenario as Script, 300_250);
  const buffer = Buffer.from(exporters.trace(run.recording()));
  await gotoHydrated(page, `${server.origin}/replay`);
  await page
    .getByLabel("Choose a file")
    .setInputFiles({ name: "long.jsonl", mimeType: "text/plain", buffer });
  await page.getByLabel("Playback position").press("End");
  await expect(page.getByText(`Writes: ${run.result().writes.saved} acknowledged`)).toBeVisible();
  await expect(page.locator("[data-board] [data-site]")).toHaveCount(2);
});
