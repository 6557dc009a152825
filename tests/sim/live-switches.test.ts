import { expect, test } from "vitest";
import { presets } from "@/lib/cluster/presets/all";
import { must } from "@/lib/kernel/assert";
import { lessonNamed } from "@/lib/teaching/lesson/bundled/all";
import { runCommand } from "@/server/lab/commands";
import { inRoom, type Room } from "../soak/class/room";
import { obedient } from "../soak/class/student";

const lesson = must(lessonNamed("hands-on"), "a bundled lesson");
const settleMs = 15_000;

async function send(room: Room, command: object) {
  const answer = await runCommand(must(room.server.process(), "the server is running").lab, command);
  if (!answer.ok) throw new Error(answer.error.message);
  return answer.value;
}

async function put(room: Room, site: string, key: string, value: string) {
  const { outcome } = await send(room, { do: "op", session: site, site, op: { f: "put", key, value } });
  return outcome?.status === "ok" ? "ok" : outcome?.error;
}

async function switchAndWrite(room: Room, preset: string): Promise<void> {
  const pod = () => must(room.snapshot().pods[0], "the act's pod");
  const before = pod().view.epoch;
  await send(room, { do: "configure", cluster: { preset } });
  await room.time.sleep(settleMs);
  const { cluster, members, primary } = pod().view;
  const states = () => room.phones.map((phone) => must(phone.tab()?.site(), "a site").inspect()?.state);
  expect(pod().preset).toBe(preset);
  for (const state of states()) expect(state?.epoch, preset).toBeGreaterThan(before);

  const hasPrimary = cluster.mode === "active-passive" || cluster.mode === "consensus";
  const writers = members.filter((site) => !hasPrimary || site === primary || cluster.writeAt === "forward");
  // Where siblings are kept, a put replaces only what its session has read.
  if (cluster.merge === "siblings")
    for (const site of [...members, "route"])
      await send(room, { do: "op", session: site, site, op: { f: "get", key: site } });
  for (const site of members)
    expect(await put(room, site, site, preset), `${preset} at ${site}`).toBe(
      writers.includes(site) ? "ok" : "NOT_PRIMARY",
    );
  expect(await put(room, "route", "route", preset), preset).toBe("ok");
  await room.time.sleep(settleMs);

  const written = Object.fromEntries([...writers, "route"].map((key) => [key, preset]));
  for (const [key, value] of Object.entries({ ...written, kept: "from the beginning" })) {
    const copies = states().filter((state) => state?.keys[key] === value).length;
    expect(copies, `${preset}: ${key}`).toBeGreaterThanOrEqual(
      cluster.mode === "quorum" ? Math.min(cluster.quorum.n, members.length) : members.length,
    );
  }
}

test("a running pod switches through every preset, keeps its data and accepts writes", async () => {
  await inRoom({ lesson, seed: 1, students: 4, habits: obedient }, async (room) => {
    await room.press({ do: "act", id: "offline-crdt", step: "predict" });
    await room.time.sleep(settleMs);
    expect(await put(room, "route", "kept", "from the beginning")).toBe("ok");
    for (const { name, cluster } of presets) if (cluster.mode !== "single") await switchAndWrite(room, name);
  });
});
