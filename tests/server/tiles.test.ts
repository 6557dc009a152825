/** The board of a class that is too large for its rows. */

import { Window } from "happy-dom";
import { type ComponentProps, createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { SiteBoard } from "@/app/_shared/board/board";
import type { SiteId } from "@/lib/protocol/ids";
import type { Command } from "@/lib/protocol/lab/command";
import type { PodSnapshot } from "@/lib/protocol/lab/snapshot";
import { inOpenLab, type OpenLab } from "./open-lab";

/** What a class sees on a board of six rows. */
function read(pod: PodSnapshot, props: Partial<ComponentProps<typeof SiteBoard>> = {}) {
  const { body } = new Window().document;
  body.innerHTML = renderToStaticMarkup(createElement(SiteBoard, { pod, maxRows: 6, ...props }));
  const awaited = [...body.querySelectorAll("[data-tile], [data-site]")].filter(({ textContent }) =>
    textContent.includes(", awaited"),
  );
  for (const hidden of body.querySelectorAll(".sr-only, svg")) hidden.remove();
  const panels = [...body.querySelectorAll("[data-panel]")];
  const idsIn = (element: Pick<typeof body, "querySelectorAll">, name: string) =>
    [...element.querySelectorAll(`[${name}]`)].map((each) => each.getAttribute(name));
  const places = panels.map((panel) => [...idsIn(panel, "data-tile"), ...idsIn(panel, "data-site")]);
  const blue = [...body.querySelectorAll("[data-tile] > .bg-primary")].map(({ textContent }) =>
    textContent.trim(),
  );
  for (const tiles of body.querySelectorAll("ul")) tiles.remove();
  return {
    places,
    blue,
    summaries: panels.map(({ textContent }) => textContent.replace(/\s+/g, " ").trim()),
    rows: idsIn(body, "data-site"),
    awaited: awaited.map((each) => each.getAttribute("data-tile") ?? each.getAttribute("data-site")),
    text: body.textContent.replace(/\s+/g, " "),
  };
}

const sitesOf = (lab: OpenLab, ...phones: number[]) => phones.map((phone) => lab.phone(phone).site);
const range = (from: number, to: number) => Array.from({ length: to - from }, (_, i) => from + i);

function seated({ pod }: OpenLab, left: readonly SiteId[]): PodSnapshot {
  const { sites, ...rest } = pod();
  return {
    ...rest,
    sites: sites.map((site) => ({ ...site, side: left.includes(site.id) ? "left" : "right" })),
  };
}

test("seated tiles keep their places through a split, a failover, a whole side's crash and the repair", () =>
  inOpenLab({ preset: "postgres-async", students: 9 }, async (lab) => {
    const left = sitesOf(lab, 1, 4, 8);
    const places = [left.toSorted(), sitesOf(lab, 0, 2, 3, 5, 6, 7).sort()];
    expect(read(seated(lab, left)).places).toEqual(places);
    for (const command of [
      { do: "partition", groups: [left] },
      { do: "crash", site: "mumbai" },
      { do: "isolate", site: lab.phone(2).site },
      ...left.map((site) => ({ do: "crash", site }) as const),
      { do: "repair" },
    ] satisfies Command[]) {
      await lab.command(command, 8000);
      expect(read(seated(lab, left)).places, command.do).toEqual(places);
    }
  }));

test(
  "without seating, each side of a partition has a panel with its own total and its clients",
  () =>
    inOpenLab({ preset: "yjs", students: 43 }, async (lab) => {
      const board = () => read(lab.pod(), { cities: lab.lab().snapshot().cities });
      await lab.vote(0, 1);
      expect(board().places.map(({ length }) => length)).toEqual([40]);
      expect(board().summaries[0]).toMatch(/^40 sites 3 clients Votes 2 /);
      const west = lab.pod().sites.flatMap(({ id, lon }) => (lon < 0 ? id : []));
      await lab.command({ do: "partition", groups: [west] }, 1000);
      const voter = lab.phones.findIndex(({ site }) => west.includes(site));
      await lab.vote(voter, voter, voter, 0);
      const { places, summaries } = board();
      expect(places[0]).toEqual(west.toSorted());
      expect(summaries).toEqual([
        expect.stringMatching(/Votes 5 .*2\+3$/),
        expect.stringMatching(/Votes 3 .*2\+1$/),
      ]);
      const clients = summaries.map((text) => Number(/(\d+) client/.exec(text)?.[1] ?? 0));
      expect(clients.reduce((sum, count) => sum + count)).toBe(3);
    }),
  120_000,
);

test("an old primary with lost writes has a row as well as its tile", () =>
  inOpenLab({ preset: "postgres-async", students: 8 }, async (lab) => {
    const { places, rows } = read(lab.pod());
    expect(rows).toEqual([]);
    await lab.command({ do: "partition", groups: [["mumbai"]] }, 100);
    await lab.vote(0, 0, 0);
    await lab.command({ do: "crash", site: "mumbai" }, 8000);
    for (const loss of ["+3 lost (only here)", "3 lost"]) {
      expect(read(lab.pod())).toMatchObject({
        places,
        rows: ["mumbai"],
        text: expect.stringContaining(loss),
      });
      await lab.command({ do: "repair" }, 10_000);
    }
  }));

test("a primary that has fallen silent is blue only until it is replaced", () =>
  inOpenLab({ preset: "postgres-async", students: 7 }, async (lab) => {
    const withSilentMumbai = (): PodSnapshot => ({
      ...lab.pod(),
      sites: lab
        .pod()
        .sites.map((site) =>
          site.id === "mumbai" ? { ...site, presence: "silent", status: "suspect" } : site,
        ),
    });
    expect(read(withSilentMumbai()).blue).toEqual(["Mumbai"]);
    await lab.command({ do: "crash", site: "mumbai", graceful: true });
    const successor = lab.pod().sites.find(({ id }) => id === lab.pod().view.primary);
    expect(read(withSilentMumbai()).blue).toEqual([successor?.city]);
  }));

test("a panel's data is not that of a primary whose last heartbeat is out of date", () =>
  inOpenLab({ preset: "postgres-async", students: 8 }, async (lab) => {
    await lab.vote(0);
    const [earlier] = lab.pod().sites;
    await lab.vote(1, 2);
    await lab.time.sleep(2_000);
    const { sites, ...pod } = seated(lab, sitesOf(lab, ...range(0, 4)));
    const stale = { presence: "reconnecting", holding: earlier?.holding } as const;
    const { summaries } = read({ ...pod, sites: sites.map((site, i) => (i ? site : { ...site, ...stale })) });
    expect(summaries.map((text) => /Votes ?(\d+)/.exec(text)?.[1])).toEqual(["3", "3"]);
  }));

test.each(["offline", "cut off"])(
  "sites that are each %s stay in their panel, and merge as one block",
  (state) =>
    inOpenLab({ preset: "dynamodb-global-tables", students: 12 }, async (lab) => {
      const left = sitesOf(lab, ...range(0, 6));
      const { places } = read(seated(lab, left));
      for (const [phone, site] of left.entries())
        if (state === "offline") lab.phone(phone).setOffline(true);
        else await lab.command({ do: "isolate", site }, 0);
      await lab.time.sleep(5000);
      await lab.vote(...range(0, 8));
      const apart = read(seated(lab, left));
      expect(apart).toMatchObject({ places, rows: [] });
      expect(apart.summaries[0]).toBe(`Left 6 of 6 ${state} Each site has its own data.`);
      for (const phone of range(0, 6)) lab.phone(phone).setOffline(false);
      await lab.command({ do: "repair" }, 10_000);
      const merged = read(seated(lab, left));
      expect(merged.places).toEqual(places);
      expect(merged.summaries[1]).toContain("6 lost 6 sites");
    }),
);

test.each([4, 12])("a class of %i that is asked to fail shows who has not, and who took over", (students) =>
  inOpenLab({ preset: "postgres-async", students }, async (lab) => {
    const sites = sitesOf(lab, ...range(0, students / 2));
    for (const phone of range(2, students / 2)) lab.phone(phone).close(true);
    // Frankfurt's student is slow to act, and its site must not be the one to take over.
    await lab.command({ do: "pause", site: "frankfurt" }, 5000);
    lab.phone(0).close(true);
    await lab.time.sleep(12_000);
    const board = read(seated(lab, sites), { asked: { do: "crash", sites, waiting: sitesOf(lab, 1) } });
    const primary = lab.pod().sites.find(({ id }) => id === lab.pod().view.primary);
    expect(board.places[0]).toEqual(sites.toSorted());
    expect(board.awaited).toEqual(["frankfurt"]);
    expect(board.summaries[0]).toMatch(students === 4 ? /^Left 1 of 2 is down/ : /^Left 5 of 6 are down/);
    expect(board.summaries[1]).toContain(`Right ${primary?.city} took over from Mumbai`);
  }),
);

test.each(["postgres-async", "yjs", "etcd-raft", "riak"])(
  "under %s, a site counts its own student's saved writes, wherever they were saved, and phones are not sent that",
  (preset) =>
    inOpenLab({ preset, students: 7 }, async (lab) => {
      await lab.vote(1, 2, 2, 6);
      const expected = [0, 1, 2, 0, 0, 0, 1].slice(0, lab.pod().sites.length);
      expect(lab.pod().sites.map(({ saved }) => saved)).toEqual(expected);
      for (const site of lab.views()[0]?.snapshot?.pods[0]?.sites ?? [{ saved: 0 }])
        expect(site).not.toHaveProperty("saved");
    }),
);
