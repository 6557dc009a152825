import type { LinkStatus, LinkVia } from "@/lib/net/link";
import type { NameOf } from "./names";

/** Matches operation ids: `mumbai.1:15` is Mumbai's 15th operation, and `edge-2:7` is background client 2's 7th. */
const opIdPattern = /(?<!["\w.])([a-z][a-z-]*)(?:\.(\d+)|-(\d+)):(\d+)/g;
/** The engine has only site ids, so its messages spell cities without accents: "at Sao Paulo". */
const cityPattern = / at (\p{Lu}\p{Ll}+(?: \p{Lu}\p{Ll}+)*)/gu;
/** Matches the redundant location in "Mumbai's write 15 at Mumbai". */
const repeatedCityPattern = /(\p{Lu}[\p{L} -]*)'s write (\d+) at \1/gu;

/**
 * Replaces operation and site ids in an engine message with display names, such as "Mumbai's write 15". Ids that do
 * not belong to this pod are left unchanged.
 */
export function humaniseIds(text: string, nameOf: NameOf): string {
  const named = text.replace(
    opIdPattern,
    (whole, site: string, incarnation?: string, client?: string, n?: string) => {
      if (incarnation !== undefined && nameOf(site) !== site) return `${nameOf(site)}'s write ${n}`;
      return client !== undefined && site === "edge" ? `Client ${client}'s write ${n}` : whole;
    },
  );
  const placed = named.replace(cityPattern, (whole, city: string) => {
    const id = city.toLowerCase().replaceAll(" ", "-");
    return nameOf(id) === id ? whole : ` at ${nameOf(id)}`;
  });
  return placed.replace(repeatedCityPattern, "$1's write $2");
}

export const linkStatusLabels: Record<LinkStatus, string> = {
  up: "up",
  connecting: "connecting",
  cut: "cut",
  pulled: "unplugged",
};

export const transportLabels: Record<LinkVia, string> = {
  direct: "direct",
  turn: "relayed (TURN)",
  relay: "via the server",
  memory: "in this page",
};
