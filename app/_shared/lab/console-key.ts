import { tabMemory } from "@/lib/tab/disk/tab-memory";
import { fragmentWith, keyInLink } from "./console-link";
import { keyFragment, setKeyFragment } from "./key-fragment";
import { rememberedKey } from "./remembered-labs";

/** The lab key from this page's link, or else from tab storage, which also reaches a window that this tab opens. */
export function findTabKey(code: string): string | null {
  return keyInLink(keyFragment()) ?? tabMemory.find(`key:${code}`);
}

/** A remembered key comes first: the server has accepted it, whereas a link may be cut short. */
export function findConsoleKey(code: string): string | null {
  return rememberedKey(code) ?? findTabKey(code);
}

/** Keeps a key that the server has issued or accepted. If storage is blocked, this page's history entry holds it. */
export function keepTabKey(code: string, key: string): void {
  setKeyFragment(tabMemory.save(`key:${code}`, key) ? "" : fragmentWith(key));
}

/**
 * Opens a new lab's page in this tab. The browser lists every address that was visited, even one that the page then
 * replaced, so the key is in the address only if it cannot be stored.
 */
export function openWithKey(path: string, { code, key }: Readonly<Record<"code" | "key", string>>): void {
  location.assign(tabMemory.save(`key:${code}`, key) ? path : path + fragmentWith(key));
}
