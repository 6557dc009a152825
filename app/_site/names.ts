import type { Json } from "@/lib/kernel/json";
import type { SeatPicture, SeatPod } from "@/lib/protocol/lab/seat-picture";
import { valuesIn } from "@/lib/protocol/siblings";
import { shortValue } from "../_kit/format";

/** What people call a node: a city for a site, and a plain name for the two outsiders. */
export type NameOf = (node: string) => string;

const outsiders: Readonly<Record<string, string>> = {
  coordinator: "the coordinator",
  edge: "external clients",
};

/** Names of a pod's nodes; an unknown id is shown as it is. */
export function namesOf(pod: SeatPod | null): NameOf {
  const cities = new Map(pod?.sites.map((site) => [site.id as string, site.city]) ?? []);
  return (node) => cities.get(node) ?? outsiders[node] ?? node;
}

/** The same for a whole class: its customers are cities too. */
export function namesOfClass(lab: SeatPicture | null): NameOf {
  const cities = new Map(lab?.cities.map(({ site, city }) => [site as string, city]) ?? []);
  const inPods = lab?.pods.map(namesOf) ?? [];
  return (node) => {
    const known = cities.get(node);
    if (known !== undefined) return known;
    return inPods.map((nameOf) => nameOf(node)).find((name) => name !== node) ?? node;
  };
}

/** What the site that takes the writes is called. */
export function primaryTerm(pod: Pick<SeatPod, "view"> | null): "leader" | "primary" {
  return pod?.view.cluster.mode === "consensus" ? "leader" : "primary";
}

/** "Mumbai, Pune and Delhi". */
export function listWords(words: readonly string[]): string {
  if (words.length < 2) return words[0] ?? "";
  return `${words.slice(0, -1).join(", ")} and ${words.at(-1)}`;
}

/** A value as people say it: a set is a list, a page its number of lines, a city has its name. */
export function valueWords(value: Json, nameOf: NameOf, chars = 240): string {
  const beside = valuesIn(value);
  if (beside !== null) return beside.map((each) => valueWords(each, nameOf, chars / 2)).join(" or ");
  if (typeof value === "string") return shortValue(nameOf(value), chars);
  if (!Array.isArray(value)) return shortValue(value, chars);
  if (value.length === 0) return "nothing";
  if (value.every((each) => typeof each === "string")) return shortValue(value.map(nameOf).join(", "), chars);
  return value.every(isLine)
    ? `${value.length} ${value.length === 1 ? "line" : "lines"}`
    : shortValue(value, chars);
}

function isLine(value: Json): boolean {
  return value !== null && typeof value === "object" && !Array.isArray(value) && "line" in value;
}
