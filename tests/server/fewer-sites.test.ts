import { expect, onTestFinished, test } from "vitest";
import { must } from "../../lib/kernel/assert";
import { command, createLab, openConsole, startServer, until } from "./harness";

test("[L58] bots take turns in an act that is limited to fewer sites", async () => {
  const server = await startServer();
  onTestFinished(() => server.close());
  const say = { predict: "Guess.", break: "Vote.", see: "Watch.", explain: "Discuss." };
  const cluster = { preset: "postgres-async" };
  const act = { id: "vote", title: "Vote", minutes: 1, cluster, task: { do: "vote", by: "route" }, say };
  const lab = await createLab(server, { lesson: { name: "Weak Wi-Fi", minutes: 1, acts: [act] } });
  const teacher = await openConsole(server, lab);
  onTestFinished(() => void teacher.socket.close());
  const snapshot = () => must(teacher.picture, "the lab's snapshot");
  const bots = 15;
  await command(server, lab, { do: "addBots", count: bots });
  await until("the bots are there", () => snapshot().cities.filter(({ isHere }) => isHere).length === bots);

  const startMs = performance.now();
  await command(server, lab, { do: "act", id: act.id, maxSites: 3 });
  await until("a bot has voted twice", () => (snapshot().pods[0]?.figures.writesOk ?? 0) > bots);
  expect(performance.now() - startMs).toBeGreaterThan(5000);
  expect(snapshot().lesson?.act?.turnMs).toBe(5000);
  expect(server.errors).toEqual([]);
});
