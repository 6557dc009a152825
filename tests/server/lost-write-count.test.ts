/** Counts of lost writes in a class whose tabs close for good, and the report's check of the sites' data. */

import { createElement } from "react";
import { expect, test } from "vitest";
import { describeNoLoss } from "@/app/_shared/board/captions";
import { ConsoleFooter } from "@/app/(class)/console/_components/console-footer";
import { describeLiveLosses } from "@/app/(class)/screen/_components/live-map";
import { ScreenView } from "@/app/(class)/screen/_components/screen-view";
import type { SiteAtEnd } from "@/lib/cluster/trace/evidence";
import type { Command } from "@/lib/protocol/lab/command";
import { listenToClass } from "../oracle/in-class";
import { textOf } from "../soak/class/pages";
import { askedTo, inActOf, resultOf } from "./in-act";
import { inOpenLab, type OpenLab } from "./open-lab";

function withOracle(lab: OpenLab) {
  const { run, check } = listenToClass(lab);
  return {
    async vote(voter: number, times: number): Promise<void> {
      for (let n = 0; n < times; n += 1) {
        await run(lab.phone(voter), { f: "increment", key: "votes", by: 1 });
        await lab.time.sleep(300);
      }
    },
    /** What the projector and the report say, once the oracle has accepted it. */
    async shown() {
      const { finding, claims } = await check();
      expect(finding.faults).toEqual([]);
      const { headline = [], detail = "" } = lab.pod().result ?? {};
      return { result: [...headline, detail].join(" "), report: claims.report };
    },
  };
}

test("[H20] under VRRP, a site that claims an absent primary's epoch has lost that primary's writes", () =>
  inOpenLab({ preset: "keepalived-pair", students: 2 }, async (lab) => {
    const { vote, shown } = withOracle(lab);
    await lab.command({ do: "crash", site: lab.phone(0).site }, 8_000);
    await vote(1, 3);
    await lab.time.sleep(3_000);
    lab.phone(1).close(false);
    await lab.command({ do: "repair" }, 15_000);

    const { result, report } = await shown();
    expect(result).toMatch(/^Mumbai took over .* At least 3 saved votes never reached it\./);
    expect(report).toMatchObject({ ledger: { ackedWrites: 3, erased: 3 }, mayHaveSaved: ["frankfurt"] });
    expect(describeLiveLosses(lab.lab().snapshot(), lab.pod())).toBe(
      "At least 3 saved writes are gone. Frankfurt may have saved more while out of contact.",
    );
  }));

test("[H20] under VRRP, the only primary that is left has lost none of its own writes", () =>
  inOpenLab({ preset: "keepalived-pair", students: 2 }, async (lab) => {
    const { vote, shown } = withOracle(lab);
    await lab.command({ do: "isolate", site: lab.phone(0).site }, 8_000);
    await vote(0, 3);
    lab.phone(1).close(true);
    await lab.command({ do: "repair" }, 15_000);
    await vote(0, 2);
    await lab.time.sleep(5_000);

    const { result, report } = await shown();
    expect(result).not.toMatch(/never received|may have/);
    expect(report.ledger).toMatchObject({ ackedWrites: 5, surviving: 5 });
  }));

test("[H22] a primary that went offline is named until it returns, and its losses are then exact", () =>
  inOpenLab({ preset: "postgres-async", students: 3 }, async (lab) => {
    const { vote, shown } = withOracle(lab);
    lab.phone(0).setOffline(true);
    await vote(0, 3);
    lab.phone(0).close(true);
    await lab.time.sleep(15_000);
    const absent = await shown();
    expect(absent.result).toMatch(/ Mumbai may have saved votes while out of contact\.$/);
    expect(absent.report).toMatchObject({ metrics: { lostWrites: 0 }, mayHaveSaved: ["mumbai"] });

    lab.phone(0).setOffline(false);
    await lab.phone(0).reopen();
    for (let tick = 0; tick < 100; tick += 1) {
      const { figures, mayHaveSaved } = lab.pod();
      expect(mayHaveSaved ?? figures.lostWrites).toBeOneOf([["mumbai"], 3]);
      await lab.time.sleep(100);
    }
    const { result, report } = await shown();
    expect(result).toMatch(/It never received 3 saved votes\. Mumbai’s heartbeats stopped, [^.]*\.$/);
    expect(report).not.toHaveProperty("mayHaveSaved");
  }));

test("[H22] a count stays a lower bound when the absent primary's student is removed and replaced", () =>
  inOpenLab({ preset: "postgres-async", students: 3 }, async (lab) => {
    await lab.vote(0);
    lab.phone(0).setOffline(true);
    await lab.vote(0, 0);
    lab.phone(0).close(false);
    await lab.time.sleep(15_000);
    await lab.command({ do: "kick", site: "mumbai" }, 5_000);
    await lab.join(1);
    await lab.time.sleep(15_000);

    expect(lab.pod().mayHaveSaved).toEqual(["mumbai"]);
    expect(lab.experiments()).toMatchObject([
      { kind: "failover", result: { writes: { mayHaveSaved: ["mumbai"] } } },
    ]);
    expect(await lab.report()).toMatchObject({ mayHaveSaved: ["mumbai"] });
  }));

test("[H22] the logs of a failover give a lower bound while the old primary is out of contact", () =>
  inOpenLab({ preset: "postgres-async", students: 3 }, async (lab) => {
    for (const to of ["frankfurt", "virginia"] as const)
      await lab.command({ do: "cut", from: "mumbai", to }, 100);
    await lab.vote(0, 0);
    lab.phone(0).setOffline(true);
    await lab.time.sleep(15_000);

    const logs = lab.experiments()[0]?.mechanisms.find(({ kind }) => kind === "logs");
    expect(logs).toMatchObject({ missed: 2, isLowerBound: true });
  }));

test.each([
  ["a primary that closes its tab while online", "postgres-async", true],
  ["a synchronous primary, which saves nothing alone", "postgres-sync", false],
  ["a Raft leader", "etcd-raft", false],
])("[H22] the count is exact without %s", (_, preset, isClean) =>
  inOpenLab({ preset, students: 3 }, async (lab) => {
    await lab.vote(0, 1);
    lab.phones.find(({ site }) => site === lab.pod().view.primary)?.close(isClean);
    await lab.time.sleep(15_000);
    expect(lab.pod().result?.kind).toBe("failover");
    expect(lab.pod().mayHaveSaved).toBeUndefined();
    expect(describeNoLoss(lab.pod())).toBe("No saved vote is lost.");
  }),
);

test.each([
  [0, /0 writes known to be lost in this act .*Mumbai may have saved writes while/],
  [2, /at least \d+ writes? lost in this act .*Mumbai may have saved more while/],
])(
  "[H22] an act whose primary never returns, having reported %i unreplicated votes, gives a lower bound",
  (votes, count) =>
    inActOf("hands-on", "primary-offline", async (room) => {
      await room.press({ do: "next" });
      const primary = await askedTo(room, "isolate");
      for (const { site: to } of votes > 0 ? room.phones.filter((each) => each !== primary) : [])
        await room.press({ do: "cut", from: primary.site, to, oneWay: false });
      for (let n = 0; n < votes; n += 1) await primary.tab()?.run({ f: "increment", key: "votes", by: 1 });
      await room.time.sleep(votes * 1_000);
      primary.setOffline(true);
      primary.close(false);
      await resultOf(room);

      const lab = room.snapshot();
      const run = async () => true;
      const projector = textOf(
        createElement(ScreenView, { lab, server: "connected", origin: "http://lab.test" }),
      );
      expect(textOf(ConsoleFooter({ lab, pod: null, run, onDetails: run, children: null }))).toMatch(count);
      expect(projector).toContain("Mumbai may have saved");
      expect(projector).not.toContain("survived");
    }),
);

const withoutVotes = (site: SiteAtEnd): SiteAtEnd => ({
  ...site,
  state: { ...site.state, keys: {} },
  versions: {},
});

test.each(["postgres-async", "dynamodb-global-tables", "yjs", "cassandra-one"])(
  "[H23] a class's report finds that %s does not hold the votes that its trace has",
  (preset) =>
    inOpenLab({ preset, students: 3 }, async (lab) => {
      await lab.vote(0, 1, 2);
      await lab.time.sleep(3_000);
      expect((await lab.report()).ledger).toMatchObject({ ackedWrites: 3, unaccounted: 0 });
      const { ledger, metrics } = await lab.report(withoutVotes);
      expect({ ...ledger, ...metrics }).toMatchObject({ ackedWrites: 3, unaccounted: 3, lostWrites: 0 });
    }),
);

test.each(["postgres-async", "dynamodb-global-tables"])(
  "[H23] data that is ahead of the trace is no disagreement (%s)",
  (preset) =>
    inOpenLab({ preset, students: 3 }, async (lab) => {
      await lab.vote(0, 1, 2);
      await lab.time.sleep(3_000);
      // A script's events wait for the next upload.
      const op = { f: "delete", key: "votes" } as const;
      await lab.command({ do: "op", session: "script", site: lab.phone(0).site, op } as Command, 0);
      for (let tick = 0; tick < 15; tick += 1) {
        expect((await lab.report()).ledger.unaccounted).toBe(0);
        await lab.time.sleep(100);
      }
    }),
);

test("[M51] under CouchDB's rule, identical votes on two sides are lost only once they have met", () =>
  inOpenLab({ preset: "couchdb", students: 3 }, async (lab) => {
    const { vote, shown } = withOracle(lab);
    const lost = async () => [lab.pod().figures.lostWrites, (await lab.report()).metrics.lostWrites];
    await lab.command({ do: "partition", groups: [[lab.phone(0).site]] }, 2_000);
    for (const voter of [0, 1]) await vote(voter, 2);
    await lab.time.sleep(3_000);
    expect(await lost()).toEqual([0, 0]);

    await lab.command({ do: "repair" }, 15_000);
    await shown();
    expect(await lost()).toEqual([2, 2]);
  }));
