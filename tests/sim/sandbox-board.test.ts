import { expect, test } from "vitest";
import { siteIdSchema } from "@/lib/protocol/ids";
import { createSoloController } from "@/lib/simulator/playback/controller";
import { firstRun } from "@/lib/simulator/playback/first-run";
import type { Script } from "@/lib/simulator/playback/scripts";
import { createSoloRun } from "@/lib/simulator/playback/solo";

test("a crashed site keeps what it held when it crashed, wherever the clock is moved", () => {
  const script: Script = {
    ...firstRun,
    timeline: [{ atMs: 2_240, do: "crash", site: siteIdSchema.parse("frankfurt"), disk: "kept" }],
  };
  const plain = createSoloRun(script, 2_239);
  const sandbox = createSoloController(script);
  for (const atMs of [9_000, 2_250]) {
    sandbox.perform({ do: "go", atMs });
    expect(sandbox.state().snapshot.sites[0]).toMatchObject({
      presence: "crashed",
      cannotWrite: "This site is down.",
      holding: { key: "votes", value: plain.site("frankfurt")?.keys.votes?.value },
    });
  }
  expect(plain.moments().at(-1)?.snapshot.sites[0]).not.toHaveProperty("holding");
});
