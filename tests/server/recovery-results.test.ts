/** What the pages say when a cluster goes on without some of its disks. */

import { createElement } from "react";
import { expect, test } from "vitest";
import { commentaryOf } from "@/app/_shared/site/commentary";
import { namesOf } from "@/app/_shared/site/names";
import { DataDecisions } from "@/app/(class)/console/_components/data-decisions";
import { explainLostWrite } from "@/app/(class)/lab/_components/lost/loss-explanation";
import { ScreenView } from "@/app/(class)/screen/_components/screen-view";
import { must } from "@/lib/kernel/assert";
import type { SiteId } from "@/lib/protocol/ids";
import { totalIn } from "@/lib/protocol/lab/since";
import { traceLines } from "@/server/store/lab-store";
import { restartServer } from "../soak/class/open-class";
import { textOf } from "../soak/class/pages";
import { inOpenLab, type OpenLab } from "./open-lab";

const [mumbai, frankfurt, virginia] = ["mumbai", "frankfurt", "virginia"] as [SiteId, SiteId, SiteId];

const projectorOf = ({ lab }: OpenLab) =>
  textOf(
    createElement(ScreenView, { lab: lab().snapshot(), server: "connected", origin: "http://lab.test" }),
  );

const decisionOf = ({ lab }: OpenLab) =>
  textOf(createElement(DataDecisions, { lab: lab().snapshot(), run: async () => true }));

/** The result as the console and the phones have it. The projector must say the same. */
function resultOf(open: OpenLab): string {
  const { headline, detail } = commentaryOf(open.pod());
  expect(projectorOf(open)).toContain(headline);
  return `${headline} ${detail}`;
}

function receiptsOf(open: OpenLab, index: number): string[] {
  const { site, tab } = open.phone(index);
  return (tab()?.feedback()?.causes ?? []).map((cause) => {
    const { title, text } = explainLostWrite(cause, {
      me: site,
      leader: null,
      sides: [],
      nameOf: namesOf(open.pod()),
    });
    return `${cause.count}: ${title}. ${text}`;
  });
}

/** Virginia misses four votes. Of the sites that have them, one closes its tab and the other loses its disk. */
async function forceRecovery(open: OpenLab): Promise<void> {
  await open.vote(0, 1, 2);
  await open.command({ do: "crash", site: virginia });
  await open.vote(0, 1, 1, 1);
  open.phone(1).close(true);
  await open.command({ do: "crash", site: mumbai, disk: "lost" }, 1_000);
  for (const site of [mumbai, virginia]) await open.command({ do: "restart", site });
  expect(decisionOf(open)).toContain("every write that Virginia lacks is lost");
  await open.command({ do: "recover" }, 15_000);
}

test("[H25] a forced recovery of Raft is the operator's doing, and no election", () =>
  inOpenLab({ preset: "etcd-raft", students: 3 }, async (open) => {
    await forceRecovery(open);
    await open.phone(1).reopen();
    await open.time.sleep(15_000);
    expect(open.values()).toEqual([3, 3, 3]);
    expect(resultOf(open)).toBe(
      "The operator continued from Virginia. 4 saved votes are gone. " +
        "The operator forced the cluster to continue from Virginia’s data, without waiting for Frankfurt.",
    );
    expect(projectorOf(open)).toContain("without waiting for Frankfurt");
    expect(projectorOf(open) + JSON.stringify(open.experiments().at(-1))).not.toMatch(/elected|"raft"/);
    expect(receiptsOf(open, 1)).toEqual([
      "3: The operator continued from Virginia. The operator forced the cluster to continue from Virginia’s data, " +
        "without waiting for Frankfurt. Your writes were not on that disk.",
    ]);
  }));

test("a second recovery counts only what it lost itself", () =>
  inOpenLab({ preset: "etcd-raft", students: 3 }, async (open) => {
    await forceRecovery(open);
    for (const site of [mumbai, virginia]) await open.command({ do: "crash", site, disk: "lost" }, 0);
    for (const site of [mumbai, virginia]) await open.command({ do: "restart", site }, 10_000);
    expect(
      open
        .lab()
        .state()
        .experiments.flatMap(({ result }) => (result.recovery ? result.writes.lost : [])),
    ).toEqual([4, 3]);
  }));

test("continuing from an empty disk is announced as that, and nothing that it gave up may return", () =>
  inOpenLab({ preset: "postgres-async", students: 3 }, async (open) => {
    await open.vote(0, 1, 2);
    for (const phone of open.phones) phone.discard(false);
    await open.time.sleep(10_000);
    await open.join(3);
    await open.time.sleep(30_000);
    expect(decisionOf(open)).toContain("Tokyo’s disk is empty. If you continue, every saved write is lost");

    await open.command({ do: "recover" }, 15_000);
    expect(resultOf(open)).toMatch(
      /^The operator continued from Tokyo\. (At least )?3 saved votes are gone\./,
    );
    expect(resultOf(open)).toContain(
      "Tokyo’s empty disk, without waiting for Mumbai, Frankfurt and Virginia.",
    );
    expect(open.pod().since?.rows.flatMap(({ parts }) => parts.map(({ state }) => state))).not.toContain(
      "only-here",
    );
  }));

test("writes that Redis drops for an empty primary are blamed on that, and not on replication", () =>
  inOpenLab({ preset: "redis-sentinel", students: 3 }, async (open) => {
    await open.vote(0, 0, 0, 0, 0);
    await open.command({ do: "crash", site: mumbai, disk: "lost" }, 0);
    await open.command({ do: "restart", site: mumbai }, 15_000);
    expect(resultOf(open)).toMatch(/^The cluster trusted Mumbai’s empty disk\. 5 saved votes are gone\./);
    expect(receiptsOf(open, 0)).toEqual([
      expect.stringMatching(/^5: The cluster trusted Mumbai’s empty disk/),
    ]);
  }));

test.for(["etcd-raft", "redis-sentinel", "postgres-async"])(
  "under %s, a change of primary after the lab server's restart is blamed on the restart",
  (preset) =>
    inOpenLab({ preset, students: 0 }, async (open) => {
      await open.command({ do: "addBots", count: 2 });
      await open.join(preset === "redis-sentinel" ? 3 : 1);
      await restartServer(open, 2_000);
      await open.time.sleep(30_000);
      expect(resultOf(open)).toContain("The lab server restarted");
      expect(projectorOf(open)).toContain("The lab server restarted");
      expect(resultOf(open) + projectorOf(open)).not.toMatch(/elected|heartbeats|two primaries|took over in/);
    }),
);

test("a newcomer gets no receipts for the writes of the student who had the site", () =>
  inOpenLab({ preset: "postgres-sync", students: 3 }, async (open) => {
    await open.vote(0, 0, 0, 0, 0);
    for (const phone of open.phones) {
      await open.command({ do: "kick", site: phone.site, seat: phone.number }, 0);
      phone.discard(false);
    }
    await open.join(3);
    await open.time.sleep(15_000);
    expect(open.phone(3).tab()?.feedback()).toMatchObject({ lost: [] });
    expect(open.phone(3).tab()?.feedback()?.moreLost).toBeUndefined();
    expect(resultOf(open)).toMatch(/^The cluster restarted from Mumbai\. 5 saved votes are gone\./);

    await open.vote(3);
    for (const site of [mumbai, frankfurt, virginia])
      await open.command({ do: "crash", site, disk: "lost" }, 0);
    await open.time.sleep(10_000);
    expect(receiptsOf(open, 3)).toEqual([expect.stringMatching(/^1: You lost your disk/)]);
  }));

test("a newcomer is not told of the votes that last-write-wins dropped for the student before", () =>
  inOpenLab({ preset: "yjs", students: 3 }, async (open) => {
    await open.command({ do: "isolate", site: mumbai });
    await open.vote(0, 0, 1);
    await open.command({ do: "heal" });
    expect(open.phone(0).tab()?.feedback()?.droppedVotes).toBe(2);
    await open.command({ do: "kick", site: mumbai }, 0);
    open.phone(0).discard(false);
    await open.join(1);
    expect(open.phone(3).name).toBe("mumbai");
    expect(open.phone(3).tab()?.feedback()?.droppedVotes).toBeUndefined();
  }));

test("a client is not shown the data of a site that is rebuilding, and Raft's events speak of terms", () =>
  inOpenLab({ preset: "etcd-raft", students: 3 }, async (open) => {
    const { lab, server, phones } = open;
    while (phones.at(-1)?.tab()?.view()?.part === "site") await open.join(1);
    const client = must(phones.at(-1)?.tab(), "a client");
    await open.vote(0, 1);
    const site = must(client.feedback()?.serving?.site, "the client's site");
    const others = open.pod().view.members.filter((each) => each !== site);
    await open.command({ do: "crash", site, disk: "lost" }, 0);
    for (const each of others.slice(1)) await open.command({ do: "crash", site: each }, 0);
    await open.command({ do: "restart", site }, 10_000);
    expect(open.pod().sites.find(({ id }) => id === site)?.role).toBe("rebuilding");
    expect(client.feedback()?.serving).toMatchObject({ site: others[0], value: 2 });

    await open.command({ do: "repair" }, 10_000);
    const pod = must(lab().pods()[0], "a pod");
    await pod.trace.flush();
    for await (const lines of traceLines(server.store, lab().code, pod.id, []))
      expect(lines.match(/[^"]*epoch \d[^"]*/g)).toBeNull();
  }));

test("the board's totals start again on the disks that continued without the data", () =>
  inOpenLab({ preset: "cassandra-one", students: 3 }, async (lab) => {
    await lab.vote(0, 1, 2, 0, 1, 2);
    lab.phone(2).close(false);
    await lab.time.sleep(5_000);
    for (const phone of lab.phones.slice(0, 2)) {
      phone.discard(false);
      await lab.command({ do: "kick", site: phone.site });
    }
    await lab.join(2);
    await lab.command({ do: "recover" });
    await lab.vote(3, 4);
    expect(lab.values()).toEqual([2, 2, 6]);
    expect(lab.pod().since?.rows.map(totalIn)).toEqual([2, 2, 6]);
  }));
