import { normaliseLabCode } from "@/app/_shared/join/join-url";
import { trimLink } from "@/app/_shared/ui/trim-link";

/** The key in a console link or its fragment; null if there is none. */
export function keyInLink(link: string): string | null {
  const [, fragment = ""] = trimLink(link).split("#");
  return new URLSearchParams(fragment).get("key") || null;
}

/** Accepts a whole console link, which may be for another lab, or just the key of the lab `code`. */
export function parseConsoleLink(
  pasted: string,
  code: string,
): { readonly code: string; readonly key: string } | null {
  const key = keyInLink(pasted) ?? /^(?:key=)?([\w-]{16,})$/.exec(pasted.trim())?.[1];
  if (key === undefined) return null;
  return { code: pasted.includes("/console/") ? normaliseLabCode(pasted) : code, key };
}

export const fragmentWith = (key: string) => `#key=${encodeURIComponent(key)}`;
