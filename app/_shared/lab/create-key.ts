import * as z from "zod/mini";
import { readItem, writeItem } from "../drafts/storage";

const item = "faultline:create-key";
const itemSchema = z.object({ key: z.string() });

const keyIn = (link: string) => /#create-key=([\w-]+)/.exec(link)?.[1];

/** Stores the key from the link that `--tunnel` prints, and takes it out of the address bar, which may be projected. */
export function keepCreateKey(link = location.hash): void {
  const key = keyIn(link);
  if (key !== undefined && writeItem(item, { key }) && link === location.hash)
    history.replaceState(history.state, "", location.pathname + location.search);
}

/** `typed` may be the key, or the whole printed link. */
export function findCreateKey(typed = ""): string {
  if (typed !== "") return keyIn(typed) ?? typed;
  return keyIn(location.hash) ?? itemSchema.safeParse(readItem(item)).data?.key ?? "";
}
