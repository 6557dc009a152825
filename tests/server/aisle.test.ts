import { expect, test } from "vitest";
import { usualFaults } from "@/app/(class)/console/_components/usual-faults";
import { displayedSituation, seatPartitionOf } from "@/app/(class)/lab/_components/situation";
import { must } from "@/lib/kernel/assert";
import { roomSideNames } from "@/lib/protocol/lab/room";
import { restartServer } from "../soak/class/open-class";
import { chooseSide, type Seating, sideOfStudent } from "../soak/class/seating";
import { lessonWith } from "../support/lessons";
import { inOpenLab, type OpenLab } from "./open-lab";

const upTo = (count: number) => Array.from({ length: count }, (_, i) => i);
const sidesOfSites = (lab: OpenLab) => Object.fromEntries(lab.pod().sites.map(({ id, side }) => [id, side]));
/** Where the students said that they sit, for as long as each has a city to themselves. */
const said = (lab: OpenLab, seating: Exclude<Seating, "none">) =>
  Object.fromEntries(lab.phones.map(({ site }, i) => [site, sideOfStudent(i, seating)]));
const sidesOnPhones = (lab: OpenLab) =>
  lab.views().map((view) => seatPartitionOf(displayedSituation(view, false, false))?.mine.name);
const namesFor = (students: number, seating: Exclude<Seating, "none">) =>
  upTo(students).map((i) => roomSideNames[sideOfStudent(i, seating)]);

function split(lab: OpenLab): Promise<void> {
  const button = usualFaults(lab.pod()).find(({ label }) => label === "Split the class in two");
  return lab.command(must(button?.commandFor(lab.pod()), "a split"));
}

async function playUntilSplit(lab: OpenLab, id: string): Promise<void> {
  await lab.command({ do: "act", id, step: "break" });
  while (lab.pod().sides.length === 0) await lab.time.sleep(500);
  await lab.time.sleep(1500);
}

test("the sides appear once most have answered, and survive a reload, a new pod and a restart", () =>
  inOpenLab({ preset: "yjs", students: 6 }, async (lab) => {
    for (const i of [0, 1, 2]) await chooseSide(lab.phone(i), i === 1 ? "right" : "left");
    await chooseSide(lab.phone(5), "none");
    expect(lab.pod().sites.filter(({ side }) => side)).toEqual([]);
    await chooseSide(lab.phone(3), "left");
    const expected = ["left", "right", "left", "left", "right", "right"];
    const shown = () => lab.phones.map(({ site }) => sidesOfSites(lab)[site]);
    expect(shown()).toEqual(expected);

    lab.phone(1).close(true);
    await lab.phone(1).reopen();
    await lab.time.sleep(5000);
    await lab.command({ do: "reset" });
    await restartServer(lab, 1000);
    await lab.time.sleep(10_000);
    expect(shown()).toEqual(expected);
    expect(lab.views().map(({ roomSide }) => roomSide)).toEqual([...expected.slice(0, 4), "asked", "none"]);
  }));

test("a split along the aisle is called Left and Right, live and in its result, across a restart", () =>
  inOpenLab({ preset: "dynamodb-global-tables", students: 5, seating: "uneven" }, async (lab) => {
    await split(lab);
    await lab.vote(0, 1, 2, 1, 4);
    await restartServer(lab, 1000);
    await lab.time.sleep(15_000);
    expect(lab.pod().sides.map(({ name }) => name)).toEqual(["Left", "Right"]);
    expect(sidesOnPhones(lab)).toEqual(namesFor(5, "uneven"));
    await lab.command({ do: "repair" }, 15_000);
    expect(lab.experiments().at(-1)?.result.merge?.votes?.bySide).toMatchObject([
      { name: "Left", cast: 3 },
      { name: "Right", cast: 2 },
    ]);
    expect(lab.pod().result?.detail).toMatch(/The (left|right) side’s total/);
  }));

test("neither an answer nor latecomers move a running partition", () =>
  inOpenLab({ preset: "yjs", students: 4, seating: "even" }, async (lab) => {
    const before = said(lab, "even");
    await split(lab);
    expect(await chooseSide(lab.phone(0), "right")).toBe(false);
    await lab.join(5);
    expect(sidesOfSites(lab)).toEqual(before);
    expect(lab.pod().sides.map(({ name }) => name)).toEqual(["Left", "Right"]);
    await lab.command({ do: "repair" });
    expect(await chooseSide(lab.phone(0), "right")).toBe(true);
  }));

test("a class that all sits on one side is split by the map", () =>
  inOpenLab({ preset: "yjs", students: 4 }, async (lab) => {
    for (const phone of lab.phones) await chooseSide(phone, "left");
    await split(lab);
    expect(lab.pod().sides.map(({ name }) => name)).toEqual(["North", "South"]);
  }));

test.for([
  ["students who share a city", "yjs", 43],
  ["the clients of a system with few sites", "keepalived-pair", 8],
] as const)("%s are served on their own side of the room", ([, preset, students]) =>
  inOpenLab({ preset, students, seating: "even" }, async (lab) => {
    await lab.command({ do: "reset" }, 10_000);
    const clients = upTo(students).filter((i) => lab.views()[i]?.part === "customer");
    expect(clients.length).toBeGreaterThan(1);
    const runnerAt = (site: unknown) => lab.phones.findIndex((phone) => phone.site === site);
    expect(clients.map((i) => sideOfStudent(runnerAt(lab.views()[i]?.serving?.site), "even"))).toEqual(
      clients.map((i) => sideOfStudent(i, "even")),
    );

    await split(lab);
    expect(sidesOnPhones(lab)).toEqual(namesFor(students, "even"));
    await lab.vote(...clients);
    await lab.command({ do: "repair" }, 15_000);
    const sides = lab.experiments().at(-1)?.result.partition?.sides ?? [];
    const { cities } = lab.lab().snapshot();
    for (const [at, side] of (["left", "right"] as const).entries()) {
      const count = clients.filter((i) => sideOfStudent(i, "even") === side).length;
      const { service } = must(sides[at], "a side");
      expect(typeof service === "object" && service.saved + service.failed + service.savedLate).toBe(count);
      const near = cities.filter(({ site, servedBy }) => sidesOfSites(lab)[servedBy ?? site] === side);
      expect(near.reduce((sum, city) => sum + (city.clients ?? Number(city.part === "customer")), 0)).toBe(
        count,
      );
    }
  }),
);

test.for(["even", "uneven"] as const)("an act on the board follows an %s aisle", (seating) =>
  inOpenLab({ lesson: lessonWith("room-splits"), students: 7, seating }, async (lab) => {
    await playUntilSplit(lab, "room-splits");
    expect(sidesOfSites(lab)).toEqual(said(lab, seating));
    expect(sidesOnPhones(lab)).toEqual(namesFor(7, seating));
  }),
);

test("in an act, a client's votes count on its own side of the room", () =>
  inOpenLab({ lesson: lessonWith("room-splits"), students: 43, seating: "even" }, async (lab) => {
    await playUntilSplit(lab, "room-splits");
    expect(sidesOnPhones(lab)).toEqual(namesFor(43, "even"));
    // These three share the first three cities, across the aisle from their runners.
    await lab.vote(40, 41, 42);
    const result = () =>
      lab
        .lab()
        .snapshot()
        .lesson?.acts.find(({ id }) => id === "room-splits")?.result;
    while (!result()) await lab.time.sleep(1000);
    expect(result()?.merge?.votes?.bySide).toMatchObject([
      { name: "Left", cast: 1 },
      { name: "Right", cast: 2 },
    ]);
  }));

test("an act that needs a majority keeps its own split", () =>
  inOpenLab({ lesson: lessonWith("leader-with-the-few"), students: 5, seating: "uneven" }, async (lab) => {
    await playUntilSplit(lab, "leader-with-the-few");
    const { sides } = lab.pod();
    expect(sides.map(({ cities }) => cities.length).sort()).toEqual([2, 3]);
    expect(sides.map(({ name }) => name)).not.toContain("Left");
  }));

test.for([
  ["even", "asked"],
  ["none", undefined],
] as const)("with %s seating, a latecomer to a lesson is %s", ([seating, expected]) =>
  inOpenLab({ lesson: lessonWith("room-splits"), students: 4, seating }, async (lab) => {
    await lab.command({ do: "next" });
    await lab.join(1);
    expect(lab.views()[4]?.roomSide).toBe(expected);
  }),
);

test("separate groups are not asked", () =>
  inOpenLab({ preset: "yjs", students: 4, groupsOf: 2 }, async (lab) => {
    expect(lab.views().map(({ roomSide }) => roomSide)).toEqual(upTo(4).map(() => undefined));
    expect(await chooseSide(lab.phone(0), "left")).toBe(false);
  }));
