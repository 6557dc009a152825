import { expect, test } from "vitest";
import { withAbsencesResolved } from "@/lib/history/outages/resolved-absences";
import { arrival, fault, type Line, traceOf, view } from "./events";

const sites = ["lima", "oslo", "pune"];
const observed = (verb: string, site: string) => ({ ...fault(verb, { site }), cause: "accident" });

/** The server loses `away` for 20 s. Every site writes meanwhile, and reaches only its own group until then. */
function faultsOf(away: readonly string[], groups: readonly (readonly string[])[]) {
  const writes = groups.flatMap((group) =>
    group.flatMap((author) =>
      sites.map((site): Line => {
        const event = arrival(site === author ? "append" : "apply", `${author}:1`, { [author]: 1 }, null);
        return [site === author ? 10_000 : group.includes(site) ? 10_020 : 22_000, site, event];
      }),
    ),
  );
  const lines: Line[] = [
    [0, "coordinator", { ...view(null, 1, "active-active"), members: sites }],
    ...away.map((site): Line => [1000, "coordinator", observed("isolate", site)]),
    ...away.map((site): Line => [21_000, "coordinator", observed("reconnect", site)]),
    ...writes,
  ];
  return withAbsencesResolved(traceOf(...lines.sort(([a], [b]) => a - b))).flatMap((event) =>
    event.kind === "fault" && event.atMs === 1000
      ? [[event.verb, ...Object.values(event.fields ?? {})].join(" ")]
      : [],
  );
}

test("sites that lost only the server are not isolated in the report or the replay", () => {
  expect(faultsOf(["lima"], [sites])).toEqual(["cut lima coordinator"]);
  expect(faultsOf(sites, [sites])).toEqual(sites.map((site) => `cut ${site} coordinator`));
});

test("a site that reached nobody is isolated", () => {
  expect(faultsOf(["lima"], [["lima"], ["oslo", "pune"]])).toEqual(["isolate lima"]);
});

test("two sites that reached only each other keep their link", () => {
  expect(faultsOf(["lima", "oslo"], [["lima", "oslo"], ["pune"]])).toEqual([
    "cut lima coordinator",
    "cut lima pune",
    "cut oslo coordinator",
    "cut oslo pune",
  ]);
});
