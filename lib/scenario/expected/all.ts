import { writers } from "./every-site";
import type { Kind } from "./expected";
import { leaders } from "./one-leader";

/** Expected behaviour of every preset under each standard fault. Simulation tests check the presets against it. */
export const kinds: readonly Kind[] = [...leaders, ...writers];

export function expectedOf(preset: string): Kind["expects"] | undefined {
  return kinds.find(({ presets }) => presets.includes(preset))?.expects;
}
