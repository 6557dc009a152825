import { expect, test } from "vitest";
import { must } from "@/lib/kernel/assert";
import type { OpId } from "@/lib/protocol/ids";
import { seat } from "../soak/class/room";
import { inOpenLab, type OpenLab } from "./open-lab";

/** Every headline that the projector's result has during the next `ms`, in order. */
async function headlines(lab: OpenLab, ms: number): Promise<readonly string[]> {
  const seen = new Set<string>();
  for (let at = 0; at < ms; at += 100) {
    seen.add(lab.pod().result?.headline[0] ?? "none");
    await lab.time.sleep(100);
  }
  return [...seen];
}

const split = (lab: OpenLab) => lab.command({ do: "partition", groups: [["mumbai", "frankfurt"]] }, 1000);

test("a result stays provisional until the trace of a phone that voted offline has arrived", () =>
  inOpenLab({ preset: "yjs", students: 4 }, async (lab) => {
    const phone = lab.phone(3);
    await split(lab);
    phone.setOffline(true);
    await lab.time.sleep(10_000);
    await lab.vote(3, 3, 3, 0, 1, 2);
    await lab.command({ do: "repair" }, 8000);
    const seen = headlines(lab, 12_000);
    phone.tab()?.site()?.delayUploads(6000);
    phone.setOffline(false);
    expect(await seen).toEqual([
      "The CRDT kept all 3 votes merged so far.",
      "The CRDT kept all 6 votes cast during the partition.",
    ]);
  }));

test("a result names a phone that is in contact, but whose trace has not reached the heal", () =>
  inOpenLab({ preset: "yjs", students: 4 }, async (lab) => {
    await split(lab);
    await lab.vote(0, 1, 2);
    lab.phone(3).tab()?.site()?.delayUploads(15_000);
    await lab.command({ do: "repair" }, 8000);
    expect(lab.pod().result?.detail).toBe("Tokyo may have more.");
    await lab.time.sleep(10_000);
    expect(lab.pod().result).toMatchObject({
      headline: [expect.stringContaining("cast during the partition"), expect.anything()],
      detail: "The Tokyo side’s total was written last.",
    });
  }));

test("a finished merge is due again only when an event about its own time arrives", () =>
  inOpenLab({ preset: "yjs", students: 4 }, async (lab) => {
    await split(lab);
    const outcome = await lab.phone(0).tab()?.run({ f: "increment", key: "votes", by: 1 });
    await lab.vote(2);
    await lab.command({ do: "repair" }, 8000);
    const pod = must(lab.lab().pods()[0], "a pod");
    const due = () => pod.experiments().map(({ isDue }) => isDue);
    const id = must(outcome?.status === "ok" ? outcome.version : null, "a saved vote") as OpId;
    const end = { session: "edge-1", f: "increment", key: "votes", arg: 1, value: 1, epoch: 1 } as const;
    pod.trace.record("edge", {
      ...end,
      kind: "ok",
      id: "edge-1:1" as OpId,
      version: null,
      servedBy: lab.phone(0).site,
    });
    expect(due()).toEqual([false]);
    pod.trace.record("edge", { ...end, kind: "ok", id, version: id, servedBy: lab.phone(0).site });
    expect(due()).toEqual([true]);
    await lab.time.sleep(1000);
    expect(due()).toEqual([false]);
  }));

test("a restarted server does not count a latecomer among the sides of an earlier partition", () =>
  inOpenLab({ preset: "yjs", students: 3 }, async (lab) => {
    await split(lab);
    await lab.vote(0, 1, 2);
    await lab.command({ do: "repair" }, 8000);
    await lab.join(1);
    const merges = () => lab.experiments().map((each) => each.result.merge?.votes);
    const before = merges();
    expect(before).toMatchObject([{ bySide: [{ cast: 2 }, { cast: 1 }] }]);
    lab.server.inject({ kind: "crash", forMs: 2000 });
    await lab.time.sleep(20_000);
    expect(merges()).toEqual(before);
  }));

test("a site that joins after the heal, and tries to vote before it has caught up, leaves the result as it was", () =>
  inOpenLab({ preset: "dynamodb-global-tables", students: 3, latencyMs: 400 }, async (lab) => {
    await split(lab);
    await lab.vote(0, 1, 2, 2, 2);
    await lab.command({ do: "repair" }, 8000);
    const merges = () => lab.experiments().map((each) => each.result.merge?.votes?.bySide);
    const before = merges();
    expect(before).toMatchObject([
      [
        { cast: 2, kept: 0 },
        { cast: 3, kept: 3 },
      ],
    ]);
    const late = await seat(lab, false);
    while (!late.tab()?.view()?.podSnapshot?.view.members.includes(late.site)) await lab.time.sleep(10);
    await late.tab()?.run({ f: "increment", key: "votes", by: 1 });
    await lab.time.sleep(8000);
    expect(lab.values()).toEqual([3, 3, 3, 3]);
    lab.server.inject({ kind: "crash", forMs: 2000 });
    await lab.time.sleep(20_000);
    expect(merges()).toEqual(before);
  }));

test("the side that a returning phone joins is not named after the one city that stayed", () =>
  inOpenLab({ preset: "dynamodb-global-tables", students: 3 }, async (lab) => {
    for (const index of [1, 2]) lab.phone(index).setOffline(true);
    await lab.time.sleep(6000);
    await lab.vote(0, 1, 1, 2, 2, 2);
    lab.phone(1).setOffline(false);
    await lab.time.sleep(10_000);
    await lab.vote(0, 1);
    lab.phone(2).setOffline(false);
    await lab.time.sleep(15_000);
    expect(lab.experiments().at(-1)?.result.merge).toMatchObject({
      votes: {
        bySide: [
          { name: "Online", cast: 3, hasWon: true },
          { name: "Frankfurt", cast: 2 },
          { name: "Virginia", cast: 3 },
        ],
      },
    });
  }));

test("a result is provisional while a lagging site can still change the winner", () =>
  inOpenLab({ preset: "dynamodb-global-tables", students: 4 }, async (lab) => {
    await split(lab);
    await lab.vote(2, 2, 0);
    const slowLinks = (["mumbai", "frankfurt", "virginia"] as const).map(
      (from) => ({ do: "link", from, to: "tokyo", oneWay: true, delayMs: 5000 }) as const,
    );
    await Promise.all([{ do: "heal" } as const, ...slowLinks].map((command) => lab.command(command, 100)));
    const seen = headlines(lab, 20_000);
    await lab.time.sleep(3500);
    await lab.vote(3);
    expect([...(await seen)].filter((each) => each.includes("cast during the partition"))).toEqual([
      "The CRDT kept all 4 votes cast during the partition.",
    ]);
  }));
