import * as z from "zod/mini";
import { tabMemory } from "@/lib/tab/disk/tab-memory";
import { readItem, writeItem } from "../drafts/storage";
import { checkLabExists } from "./api";

const labSchema = z.object({ code: z.string(), key: z.string(), title: z.string(), expiresAt: z.string() });
/** A lab whose console was opened in this browser. */
export type RememberedLab = z.infer<typeof labSchema>;

/** One item per lab, so that two consoles never overwrite each other's. */
const prefix = "faultline:console:";

/** Returns false if the browser refused. */
export function rememberLab(lab: RememberedLab): boolean {
  return writeItem(prefix + lab.code, lab);
}

export function rememberedKey(code: string): string | null {
  return labSchema.safeParse(readItem(prefix + code)).data?.key ?? null;
}

export function forgetLab(code: string): void {
  writeItem(prefix + code, null);
  tabMemory.forget(`key:${code}`);
}

/** A server that does not know the lab may have started with the wrong data folder, so the key stays until it expires. */
export async function forgetIfEnded({ code, expiresAt }: RememberedLab): Promise<void> {
  const found = await checkLabExists(code);
  if (found.ok || found.error.code !== "LAB_NOT_FOUND") return;
  if (found.error.ended || Date.parse(expiresAt) <= Date.now()) forgetLab(code);
}

/** The last to expire comes first. */
export function rememberedLabs(): readonly RememberedLab[] {
  try {
    return Object.keys(localStorage)
      .filter((name) => name.startsWith(prefix))
      .flatMap((name) => labSchema.safeParse(readItem(name)).data ?? [])
      .sort((a, b) => b.expiresAt.localeCompare(a.expiresAt));
  } catch {
    // The browser blocks site data.
    return [];
  }
}
