import { expect, test } from "vitest";
import { mapModelOf } from "../../../../../app/_shared/map/map-model";
import { aPod, aSide, aSite, fourteenSites } from "../../../../pictures/lab-builders";

test("a partition with too many sides for a rift still shows who is cut off", () => {
  const [offline, online] = [fourteenSites.slice(0, 6), fourteenSites.slice(6)];
  const sides = [...offline.map((id) => aSide(id, [id])), aSide("The rest", online)];
  const { cities } = mapModelOf(
    [],
    aPod(
      fourteenSites.map((id) => aSite(id)),
      { sides },
      "yjs",
    ),
  );
  expect(cities.filter(({ label }) => label?.endsWith("cut off")).map(({ id }) => id)).toEqual(offline);
});
