import { expect, test } from "vitest";
import { shortcutOf } from "@/app/_shared/ui/shortcut";

test.each([
  ["QWERTY", "B", "KeyB", "b"],
  ["Russian", "и", "KeyB", "b"],
  ["Russian", "Е", "KeyT", "t"],
  ["Russian", "ю", "Period", "."],
  ["Russian", ".", "Slash", "."],
  ["Greek", "τ", "KeyT", "t"],
  ["Arabic", "لا", "KeyB", "b"],
  ["Thai", "ิ", "KeyB", "b"],
  ["Dvorak", "b", "KeyN", "b"],
  ["Dvorak", "x", "KeyB", "x"],
  ["Dvorak", "v", "Period", "v"],
  ["AZERTY", ".", "Comma", "."],
  ["AZERTY", ":", "Period", ":"],
  ["BÉPO", "è", "KeyT", "è"],
])("under %s, %s on %s is the shortcut %s", (_, key, code, shortcut) => {
  expect(shortcutOf({ key, code })).toBe(shortcut);
});
