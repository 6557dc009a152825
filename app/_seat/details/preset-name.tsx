import { presetLabel } from "@/lib/lesson/system-words";

export function PresetName({ preset }: { readonly preset: string }) {
  return presetLabel(preset);
}
