import { presetLabel } from "@/lib/lesson/system-label";

export function PresetName({ preset }: { readonly preset: string }) {
  return presetLabel(preset);
}
