import * as z from "zod/mini";
import { readItem, writeItem } from "../drafts/storage";
import { checkCreateKey } from "./api";
import { keyFragment, setKeyFragment } from "./key-fragment";

const item = "faultline:create-key";
const itemSchema = z.object({ key: z.string() });

const keyIn = (link: string) => /#create-key=([\w-]+)/.exec(link)?.[1];
const storedKey = () => itemSchema.safeParse(readItem(item)).data?.key;

/** Whether this page was opened with a key that is not stored. */
export const hasLinkedKey = () => keyIn(keyFragment()) !== undefined;

/**
 * The key to create a lab with, or the empty string. `typed` may be the key, or the whole link that the server prints.
 * A link's key is stored once the server has accepted it.
 */
export async function findCreateKey(typed = ""): Promise<string> {
  const linked = keyIn(typed || keyFragment());
  if (linked === undefined) return typed || (storedKey() ?? "");
  if (!(await checkCreateKey(linked)).ok) return typed === "" ? (storedKey() ?? linked) : linked;
  if (writeItem(item, { key: linked }) && hasLinkedKey()) setKeyFragment("");
  return linked;
}
