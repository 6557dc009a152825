import { expect, test } from "vitest";
import { mapModelOf } from "@/app/_shared/map/map-model";
import { must } from "@/lib/kernel/assert";
import { inActOf } from "./in-act";
import { inOpenLab } from "./open-lab";

test.each([
  ["lecture-1", "a-copy-by-hand"],
  ["lecture-2", "by-name"],
  ["routing", "clients-move"],
])("in %s, %s, a client's line goes where its phone says that its votes were saved", (lesson, id) =>
  inActOf(
    lesson,
    id,
    async (room) => {
      const servers = new Set<string>();
      await room.press({ do: "next" });
      while (room.result() === null) {
        await room.time.sleep(500);
        // The room's own snapshot may be older than a phone's last reply.
        const { cities, pods } = must(room.server.process(), "a running server").lab.snapshot();
        const [pod = null] = pods;
        const { links } = mapModelOf(cities, pod);
        for (const phone of room.phones) {
          const view = phone.tab()?.view();
          // The server knows an outcome a moment before the phone does.
          if (view?.part !== "customer" || view.ops.some(({ outcome }) => outcome === null)) continue;
          const savedBy = view.ops.flatMap(({ op, outcome }) =>
            op.f !== "get" && outcome?.status === "ok" ? outcome.servedBy : [],
          );
          for (const { to, kind } of links.filter(({ from }) => from === phone.site)) {
            expect(to).toBe(savedBy[0]);
            if (pod?.situation.is === "outage") expect(kind).toBe("waiting");
            if (kind === "client") servers.add(to);
          }
        }
      }
      expect(servers.size).toBe(2);
    },
    8,
  ),
);

test("an offline active-active site does not have the mark of a crashed one", () =>
  inOpenLab({ preset: "yjs", students: 3 }, async (lab) => {
    lab.phone(0).setOffline(true);
    await lab.command({ do: "crash", site: "frankfurt" }, 10_000);
    expect(mapModelOf([], lab.pod()).cities.map(({ state }) => state)).toEqual([
      "suspect",
      "dead",
      "primary",
    ]);
  }));

test("a client whose nearest site forwards its votes is joined to that site", () =>
  inActOf(
    "lecture-3",
    "distant-primary",
    async (room) => {
      await room.press({ do: "next" });
      await room.time.sleep(15_000);
      const { cities, pods } = room.snapshot();
      const lines = mapModelOf(cities, pods[0] ?? null).links.filter(({ kind }) => kind === "client");
      expect(new Set(lines.map(({ to }) => to)).size).toBeGreaterThan(1);
      for (const { from, to } of lines) expect(to).toBe(cities.find(({ site }) => site === from)?.servedBy);
    },
    10,
  ));

test("a site that is reconnecting after a partition does not have the mark of a crashed one", () =>
  inOpenLab({ preset: "yjs", students: 3 }, async (lab) => {
    await lab.command({ do: "isolate", site: "mumbai" }, 10_300);
    await lab.command({ do: "heal" }, 0);
    expect(lab.pod().sites[0]?.presence).toBe("reconnecting");
    expect(mapModelOf([], lab.pod()).cities[0]?.state).toBe("syncing");
  }));

test("a client in a city without a site waits only for the delays that the act states", () =>
  inActOf(
    "lecture-4",
    "they-meet",
    async (room) => {
      await room.press({ do: "next" });
      await room.time.sleep(15_000);
      const waits = room.phones.flatMap((phone) => {
        const view = phone.tab()?.view();
        return (view?.part === "customer" ? view.ops : []).flatMap(({ op, outcome, tookMs }) =>
          op.f === "put" && outcome?.status === "ok" ? tookMs : [],
        );
      });
      expect(waits.length).toBeGreaterThan(8);
      for (const ms of waits) expect(ms).toBeLessThan(700);
    },
    13,
  ));
