import { expect, test } from "vitest";
import { boardPanelsOf } from "@/app/_shared/board/panels";
import { boardSectionsOf } from "@/app/_shared/board/rows";
import { switchCommand } from "@/app/_shared/fault-controls/architecture";
import { commentaryOf } from "@/app/_shared/site/commentary";
import { shownHoldingOf } from "@/app/(class)/lab/_components/open-lab/holding-panel";
import { must } from "@/lib/kernel/assert";
import { textId } from "@/lib/protocol/lab/redaction";
import { presets } from "../../lib/cluster/presets/all";
import type { OpenLab } from "./open-lab";
import { inOpenLab } from "./open-lab";

const partsIn = (lab: OpenLab) => lab.views().map(({ part }) => part);
const rowsIn = ({ pod }: OpenLab) =>
  boardSectionsOf(pod(), []).flatMap(({ name, rows }) =>
    rows.map(({ site, role, lag }) => [name, site.city, role, lag].filter(Boolean).join(" | ")),
  );

/** Pairs, and systems that count majorities or quorums, open with their preset’s size, and keep it. */
const fixedSizes: Readonly<Record<string, number>> = {
  single: 1,
  "keepalived-pair": 2,
  "oracle-data-guard": 2,
  "rds-multi-az": 2,
  "cassandra-local-quorum": 6,
  "cassandra-one": 3,
  cockroachdb: 3,
  consul: 3,
  "etcd-raft": 3,
  galera: 3,
  "mongodb-replica-set": 3,
  "mysql-group-replication": 3,
  "mysql-group-replication-multi": 3,
  riak: 5,
  zookeeper: 3,
};

test.each(presets.map(({ name }) => name))(
  "under %s, latecomers get a site if the system can grow, and their votes count",
  (preset) =>
    inOpenLab({ preset, students: 6 }, async (lab) => {
      const { primary } = lab.pod().view;
      const writer = Math.max(
        0,
        lab.phones.findIndex(({ site }) => site === primary),
      );
      await lab.vote(writer);
      await lab.join(1);
      await lab.vote(partsIn(lab).at(-1) === "customer" ? 6 : writer);
      const size = fixedSizes[preset] ?? 7;
      expect(lab.pod().view.members).toHaveLength(size);
      expect(partsIn(lab).at(-1)).toBe(size === 7 ? "site" : "customer");
      expect(lab.pod()).toMatchObject({
        situation: { is: "healthy" },
        figures: { writesOk: 2, failovers: 0, lostWrites: 0 },
      });
      expect(shownHoldingOf(must(lab.views().at(-1), "the latecomer"))?.value).toBe(2);
    }),
);

test("a latecomer can become primary, and the board keeps what the closed tabs held", () =>
  inOpenLab({ preset: "postgres-async", students: 2 }, async (lab) => {
    await lab.vote(...Array(20).fill(0));
    await lab.join(1);
    lab.phone(1).close(true);
    lab.phone(0).close(true);
    await lab.time.sleep(2_200);
    await lab.vote(2);
    expect(lab.values()).toEqual([20, 20, 21]);
    expect(rowsIn(lab)).toEqual([
      "Virginia | primary, epoch 2",
      "Mumbai | unreachable, 5 s",
      "Frankfurt | unreachable, 5 s",
    ]);
    expect(commentaryOf(lab.pod()).detail).toContain("Mumbai gave up its lease");
    expect(JSON.stringify(lab.phone(2).tab()?.view()?.snapshot)).not.toContain("holding");
  }));

test("the board counts a deposed primary's unreplicated writes, and a cut-off replica's lag", () =>
  inOpenLab({ preset: "postgres-async", students: 3 }, async (lab) => {
    await lab.vote(0);
    await lab.command({ do: "isolate", site: "virginia" }, 0);
    await lab.vote(0);
    await lab.command({ do: "isolate", site: "mumbai" }, 0);
    await lab.vote(0, 0, 0);
    await lab.time.sleep(3_000);
    expect(lab.pod().since?.rows[0]?.parts).toContainEqual({ state: "only-here", count: 3 });
    expect(rowsIn(lab)).toEqual([
      "Mumbai | fenced",
      "Frankfurt | primary, epoch 2",
      "Virginia | replica | 1 write behind",
    ]);
    await lab.command({ do: "repair" });
    expect(lab.pod().figures.lostWrites).toBe(3);
  }));

test("a student who comes during a partition is a client until it heals", () =>
  inOpenLab({ preset: "yjs", students: 2 }, async (lab) => {
    await lab.command({ do: "isolate", site: "mumbai" });
    await lab.join(1);
    await lab.vote(0, 2, 2);
    expect(lab.values()).toEqual([1, 2]);
    expect(lab.views()[2]).toMatchObject({ part: "customer", serving: { site: "frankfurt", value: 2 } });
    await lab.command({ do: "repair" }, 8_000);
    expect(lab.values()).toEqual([3, 3, 3]);
    expect(lab.pod().comparison).toMatchObject({ crdt: 3, lww: 2, cause: { kind: "partition" } });
  }));

test("another architecture starts the same students on empty data, and survives a server restart", () =>
  inOpenLab({ preset: "postgres-async", students: 7 }, async (lab) => {
    await lab.vote(0, 1);
    await lab.command(switchCommand("consensus"), 8_000);
    expect(partsIn(lab)).toEqual([...Array(5).fill("site"), "customer", "customer"]);
    expect(lab.pod().dataChange).toEqual({ is: "emptied" });
    await lab.vote(6);
    expect(lab.values()).toEqual(Array(5).fill(1));
    expect(lab.pod().dataChange).toBeUndefined();

    lab.phone(0).setOffline(true);
    await lab.time.sleep(6_000);
    await lab.command(switchCommand("active-active"));
    await lab.vote(1, 6);
    lab.server.inject({ kind: "crash", forMs: 1_000 });
    await lab.time.sleep(10_000);
    lab.phone(0).setOffline(false);
    await lab.time.sleep(10_000);
    expect(lab.values()).toEqual(Array(7).fill(2));
  }));

test("one command moves every group to another architecture, even if it is broken", () =>
  inOpenLab({ preset: "postgres-async", students: 6, groupsOf: 3 }, async (lab) => {
    for (const mode of [
      "active-active",
      "consensus",
      "active-passive",
      "consensus",
      "active-active",
      "active-passive",
    ] as const) {
      await lab.command({ do: "isolate", site: "mumbai", pod: lab.pod().id }, 500);
      await lab.command(switchCommand(mode), 12_000);
      expect(lab.pod().dataChange, mode).toEqual({ is: "emptied" });
      await lab.vote(1, 4);
      const pods = lab
        .lab()
        .snapshot()
        .pods.map(({ view, sites, figures }) => [
          view.cluster.mode,
          figures.lostWrites,
          ...sites.map(({ holding }) => holding?.value),
        ]);
      expect(pods).toEqual(Array(2).fill([mode, 0, 1, 1, 1]));
    }
  }));

test(
  "beyond 40 sites, students are clients who take turns and see their site's total",
  () =>
    inOpenLab({ preset: "postgres-async", students: 60 }, async (lab) => {
      await lab.vote(39, 59);
      expect(lab.values()).toEqual(Array(40).fill(2));
      expect(lab.views()[59]).toMatchObject({
        serving: { site: lab.phone(59).site, value: 2 },
        snapshot: { oneCluster: { turnMs: 1_000 } },
      });
      expect(boardPanelsOf(lab.pod(), lab.lab().snapshot().cities)).toMatchObject([
        { name: "40 sites", caption: "20 clients" },
      ]);
    }),
  120_000,
);

test("a failover is not announced again when the old primary leaves as a replica", () =>
  inOpenLab({ preset: "postgres-async", students: 3 }, async (lab) => {
    await lab.command({ do: "crash", site: "mumbai" });
    expect(commentaryOf(lab.pod()).headline).toMatch(/^Frankfurt took over/);
    await lab.command({ do: "restart", site: "mumbai" });
    await lab.command({ do: "crash", site: "mumbai" });
    expect(commentaryOf(lab.pod()).headline).toBe("Mumbai is down. Frankfurt is the primary.");
  }));

test("a lone student can vote, and one who has left gets no site in the next cluster", () =>
  inOpenLab({ preset: "postgres-async", students: 1 }, async (lab) => {
    await lab.vote(0);
    await lab.join(1);
    expect(lab.values()).toEqual([1, 1]);
    lab.phone(0).close(true);
    await lab.time.sleep(1_000);
    await lab.command(switchCommand("active-active"));
    expect(rowsIn(lab)).toEqual(["Frankfurt | active site"]);
    await lab.vote(1, 1);
    await lab.phone(0).reopen();
    await lab.time.sleep(5_000);
    expect(lab.values()).toEqual([2, 2]);
  }));

test("text that the teacher removes is masked on the board", () =>
  inOpenLab({ preset: "postgres-async", students: 2 }, async (lab) => {
    await lab.phone(0).tab()?.run({ f: "put", key: "x", value: "rude" });
    await lab.time.sleep(5_000);
    expect(lab.values()).toEqual(["rude", "rude"]);
    await lab.command({ do: "removeText", id: textId("rude") }, 0);
    expect(lab.values()).toEqual(["[removed 1]", "[removed 1]"]);
  }));

test("a client whose site crashes stays on its side of the partition", () =>
  inOpenLab({ preset: "yjs", students: 2 }, async (lab) => {
    await lab.command({ do: "isolate", site: "mumbai" });
    await lab.join(1);
    await lab.command({ do: "crash", site: "frankfurt" });
    await lab.vote(2);
    expect(lab.views()[2]?.serving?.site).toBe("frankfurt");
    expect(lab.values()).toEqual([null, null]);
  }));

test.each([0, 1, 2])("a newcomer runs the site of student %i, who wrote and was removed", (index) =>
  inOpenLab({ preset: "etcd-raft", students: 3 }, async (lab) => {
    const { site } = lab.phone(index);
    await lab.vote(index);
    await lab.command({ do: "kick", site });
    expect(await lab.lab().seating.claim({})).toMatchObject({ value: { site, place: { part: "site" } } });
  }),
);
