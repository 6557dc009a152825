import { expect, test } from "vitest";
import { humaniseIds } from "../../../../../app/_shared/site/display-text";

const cities: Readonly<Record<string, string>> = {
  mumbai: "Mumbai",
  virginia: "Virginia",
  "sao-paulo": "São Paulo",
  edge: "the world's clients",
};
const nameOf = (id: string) => cities[id] ?? id;

test("write and site ids in engine messages are replaced with display names", () => {
  expect(humaniseIds("virginia.1:7 at Virginia was written without knowing of it.", nameOf)).toBe(
    "Virginia's write 7 was written without knowing of it.",
  );
  expect(humaniseIds("It was written after mumbai.2:15 had been seen at Virginia.", nameOf)).toBe(
    "It was written after Mumbai's write 15 had been seen at Virginia.",
  );
  expect(humaniseIds("sao-paulo.1:27 at Sao Paulo was written without knowing of it.", nameOf)).toBe(
    "São Paulo's write 27 was written without knowing of it.",
  );
  expect(
    humaniseIds("It was written after mumbai.2:15 had been seen at Sao Paulo, yet that one won.", nameOf),
  ).toBe("It was written after Mumbai's write 15 had been seen at São Paulo, yet that one won.");
  expect(humaniseIds("edge-3:12", nameOf)).toBe("Client 3's write 12");
});

test("keys, positions and unknown sessions that resemble write ids are unchanged", () => {
  for (const text of [
    'The key "mumbai.1:7" holds 2 values.',
    "log ends at 1:22",
    "alice:4",
    "lima.1:4 is kept",
    "at once",
  ])
    expect(humaniseIds(text, nameOf)).toBe(text);
});
