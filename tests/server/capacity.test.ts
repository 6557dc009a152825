import { expect, onTestFinished, test } from "vitest";
import { reportSchema } from "../../lib/protocol/report";
import { command, createLab, startServer, until } from "./harness";

test("a live site's overload reaches the snapshot and the report", async () => {
  const server = await startServer();
  onTestFinished(() => server.close());
  const lab = await createLab(server);
  await command(server, lab, {
    do: "configure",
    cluster: { mode: "single", capacity: { opsPerSec: 1, queueMs: 0 } },
  });
  await command(server, lab, { do: "addBots", count: 1 });
  await command(server, lab, { do: "traffic", ratePerSec: 20 });
  const site = await until("the site rejects operations", () =>
    server.labs
      .all()[0]
      ?.snapshot()
      .pods[0]?.sites.find(({ load }) => load && load.rejected > 0 && load.utilization > 0),
  );

  const headers = { Authorization: `Bearer ${lab.key}` };
  const reported = await until("the report counts rejections", async () => {
    const response = await fetch(`${server.origin}/api/labs/${lab.code}/report`, { headers });
    const load = reportSchema.parse(await response.json()).load?.[site.id];
    return load?.rejected ? load : null;
  });
  expect(reported.utilization).toBeGreaterThan(0);
  expect(server.errors).toEqual([]);
});
