import { expect, test } from "vitest";
import { reduceFaults } from "../../lib/faults/reducer";
import { noFaults } from "../../lib/protocol/faults";
import type { SiteId } from "../../lib/protocol/ids";
import type { SideSnapshot } from "../../lib/protocol/lab/lesson";
import type { PodSnapshot } from "../../lib/protocol/lab/snapshot";
import { consequenceOf } from "../../server/lab/commands";
import { aPod, aSide, aSite } from "../pictures/lab-builders";

const sites = ["mumbai", "lima", "lagos", "tokyo"] as SiteId[];
const [mumbai, lima, lagos, tokyo] = sites as [SiteId, SiteId, SiteId, SiteId];
const podOf = (more: Partial<PodSnapshot> = {}, preset?: string) =>
  aPod(
    sites.map((id) => aSite(id, id === mumbai ? { role: "primary" } : {})),
    more,
    preset,
  );
const unwritableSide = (name: string, why: string) => aSide(name, [], { canWrite: false, why });

test("a partition's description says which sides can write, and groups the rest by reason", () => {
  const cut = { do: "isolate", site: mumbai } as const;
  const describeSides = (...sides: SideSnapshot[]) => consequenceOf(cut, [podOf({ sides })], true);
  expect(
    describeSides(unwritableSide("The rest", "No primary is reachable."), aSide("Mumbai", [mumbai])),
  ).toBe("Mumbai can write. The rest cannot write. No primary is reachable.");
  expect(
    describeSides(
      unwritableSide("North", "A majority is needed, but only 2 of the 5 voters can be reached."),
      aSide("South", [mumbai]),
      unwritableSide("Lima", "A majority is needed, but only 2 of the 5 voters can be reached."),
    ),
  ).toBe(
    "South can write. North and Lima cannot write. A majority is needed, but only 2 of the 5 voters can be reached.",
  );
  const served = { leaders: [], why: "No primary is reachable." };
  expect(
    describeSides(
      aSide("The rest", [mumbai]),
      aSide("Lima", [lima], served),
      aSide("Lagos", [lagos], served),
    ),
  ).toBe(
    "The rest can write. Lima and Lagos cannot replicate; only clients in cities without a site are still served.",
  );
  expect(describeSides(aSide("North", [tokyo]), aSide("South", [lima, lagos]))).toBe(
    "North and South keep accepting writes, but cannot replicate them to each other.",
  );
});

test("a repair is never described as a fault", () => {
  const slow = { do: "link", from: mumbai, to: lima, oneWay: false, delayMs: 1000 } as const;
  const faults = reduceFaults(noFaults, slow, sites);
  expect(consequenceOf(slow, [podOf({ faults })], true)).toBe("Writes from Mumbai reach Lima 1 s later.");
  expect(consequenceOf({ ...slow, delayMs: 0 }, [podOf()], true)).toBeNull();
  expect(consequenceOf({ do: "clock", site: lima, skewMs: 0 }, [podOf()], true)).toBe(
    "Lima’s clock is correct again.",
  );
  const stillCut = reduceFaults(noFaults, { do: "cut", from: lagos, to: tokyo, oneWay: false }, sites);
  const mend = { do: "mend", from: mumbai, to: lima, oneWay: false } as const;
  expect(consequenceOf(mend, [podOf({ faults: stillCut })], true)).not.toContain("All cities");
  expect(consequenceOf({ do: "repair" }, [podOf()], false)).not.toContain("Every city is up");
});

test("a replica crash's description says whether writes continue", () => {
  const crash = { do: "crash", site: lima, disk: "kept" } as const;
  expect(consequenceOf(crash, [podOf()], true)).toBe(
    "Lima is down. Mumbai is still the primary. Replication is asynchronous, so writes continue.",
  );
  const dead = sites.map((id) =>
    aSite(id, { role: id === mumbai ? "primary" : "replica", status: id === mumbai ? "alive" : "dead" }),
  );
  expect(consequenceOf(crash, [aPod(dead, {}, "etcd-raft")], true)).toContain("so nobody can write");
});
