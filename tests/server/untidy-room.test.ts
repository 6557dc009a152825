/** What the pages say in situations that a tidy demonstration never reaches. */

import { createElement } from "react";
import { expect, test } from "vitest";
import { Feed } from "@/app/(class)/_shared/timeline/feed";
import { feedbackLines } from "@/app/(class)/lab/_components/feedback-lines";
import { HoldingPanel } from "@/app/(class)/lab/_components/open-lab/holding-panel";
import { ScreenView } from "@/app/(class)/screen/_components/screen-view";
import { must } from "@/lib/kernel/assert";
import { capitalise } from "@/lib/protocol/format";
import { stubSeat } from "../pictures/seat-fixtures";
import { textOf } from "../soak/class/pages";
import type { Phone } from "../soak/class/phone";
import { askedTo, inActOf } from "./in-act";
import { inOpenLab, type OpenLab } from "./open-lab";

const vote = { f: "increment", key: "votes", by: 1 } as const;
const nameOf = capitalise;

const projectorOf = (lab: OpenLab) =>
  textOf(
    createElement(ScreenView, { lab: lab.lab().snapshot(), server: "connected", origin: "http://lab.test" }),
  );

const feedbackAt = (phone: Phone) =>
  feedbackLines(must(phone.tab()?.view(), "a running seat"), { nameOf, cut: null, cutSince: null }).map(
    ({ text }) => text,
  );

test("where three of five sites store the votes, the other two neither save nor count them", async () => {
  const views = await inOpenLab({ preset: "cassandra-one", students: 5, groupsOf: 5 }, async (lab) => {
    await lab.vote(0, 0, 0, 0, 1);
    expect(lab.values()).toEqual([null, 5, null, 5, 5]);
    expect(feedbackAt(lab.phone(0))).toEqual([expect.stringMatching(/^Saved by (Frankfurt|Tokyo|Lagos) in/)]);
    expect(feedbackAt(lab.phone(1))).toEqual([expect.stringMatching(/^Saved here in/)]);
    const board = projectorOf(lab);
    expect(board.match(/\w+(?= replica does not store this key)/g)).toEqual(["Mumbai", "Virginia"]);
    expect(board.match(/Votes: \S+/g)).toEqual(["Votes: 5", "Votes: 5", "Votes: 5"]);
    return lab.views().slice(0, 2);
  });
  const task = { do: "vote", ask: "", key: "votes", by: "site" } as const;
  const panels = () =>
    views.map((view) => textOf(createElement(HoldingPanel, { seat: stubSeat, view, task, nameOf })));
  // This part of the panel loads on demand.
  await expect
    .poll(panels)
    .toEqual([
      expect.stringMatching(/Mumbai does not store “votes”\. Frankfurt, Tokyo and Lagos do\.$/),
      expect.stringMatching(/Votes 5$/),
    ]);
});

test("the projector stops counting a failover's losses at the next fault", () =>
  inOpenLab({ preset: "postgres-async", students: 3 }, async (lab) => {
    async function loseVotes(count: number): Promise<void> {
      const from = must(lab.pod().view.primary, "a primary");
      for (const { site: to } of lab.phones)
        if (to !== from) await lab.command({ do: "cut", from, to, oneWay: false }, 0);
      await lab.vote(...Array(count).fill(lab.phones.findIndex(({ site }) => site === from)));
      await lab.command({ do: "crash", site: from }, 10_000);
      await lab.command({ do: "repair" }, 10_000);
      await lab.command({ do: "hideResult" });
    }
    await loseVotes(3);
    expect(projectorOf(lab)).toContain("3 saved writes are gone.");
    const site = must(
      lab.phones.find(({ site }) => site !== lab.pod().view.primary),
      "a replica",
    ).site;
    await lab.command({ do: "isolate", site });
    expect(projectorOf(lab)).not.toContain("gone");
    await lab.command({ do: "repair" }, 10_000);
    expect(projectorOf(lab)).not.toContain("gone");
    await loseVotes(2);
    expect(projectorOf(lab)).toContain("5 saved writes are gone in all.");
  }));

test("the console blames no timeout for a primary that released its lease", () =>
  inOpenLab({ preset: "postgres-async", students: 3 }, async (lab) => {
    lab.phone(0).close(true);
    await lab.time.sleep(15_000);
    const events = must(lab.lab().pods()[0], "a pod").timeline.recent("operators");
    const feed = textOf(createElement(Feed, { events, nameOf, mode: "active-passive" }));
    expect(lab.pod().result?.detail).toContain("nobody waited for a timeout");
    expect(feed).toContain("declares Mumbai dead. It shut down, and has not restarted.");
    expect(feed).not.toContain("timeout");
  }));

test("an offline primary's vote fails for want of a connection, not of a primary", () =>
  inActOf("hands-on", "primary-offline", async (room) => {
    await room.press({ do: "next" });
    const primary = await askedTo(room, "isolate");
    primary.setOffline(true);
    await room.time.sleep(8_000);
    await primary.tab()?.run(vote);
    expect(feedbackAt(primary)).toEqual(["Not sent: no connection"]);
  }));
