import type { LinkStatus, LinkVia } from "@/lib/net/link";
import type { NameOf } from "./names";

/** `mumbai.1:15`: the fifteenth operation of the tab that runs Mumbai; `edge-2:7`: of one of the world's clients. */
const opId = /(?<!["\w.])([a-z][a-z-]*)(?:\.(\d+)|-(\d+)):(\d+)/g;
/** The engine knows a city by its id alone, and spells it so: "at Sao Paulo". */
const place = / at (\p{Lu}\p{Ll}+(?: \p{Lu}\p{Ll}+)*)/gu;
/** Where a write was made is part of its name. */
const saidTwice = /(\p{Lu}[\p{L} -]*)'s write (\d+) at \1/gu;

/**
 * A write's id ("Mumbai's write 15"), or a sentence of the engine, in the names that the page uses. What is no
 * write of this pod stays as it is.
 */
export function inWords(text: string, nameOf: NameOf): string {
  const named = text.replace(
    opId,
    (whole, site: string, incarnation?: string, client?: string, n?: string) => {
      if (incarnation !== undefined && nameOf(site) !== site) return `${nameOf(site)}'s write ${n}`;
      return client !== undefined && site === "edge" ? `Client ${client}'s write ${n}` : whole;
    },
  );
  const placed = named.replace(place, (whole, city: string) => {
    const id = city.toLowerCase().replaceAll(" ", "-");
    return nameOf(id) === id ? whole : ` at ${nameOf(id)}`;
  });
  return placed.replace(saidTwice, "$1's write $2");
}

/** A link's status as people say it. */
export const linkWords: Record<LinkStatus, string> = {
  up: "up",
  connecting: "connecting",
  cut: "cut",
  pulled: "unplugged",
};

/** The path a link takes, as its badge says it. */
export const viaWords: Record<LinkVia, string> = {
  direct: "direct",
  turn: "relayed (TURN)",
  relay: "via the server",
  memory: "in this page",
};
