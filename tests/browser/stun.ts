import type { TestProject } from "vitest/node";
import { startStun } from "../../server/stun";

declare module "vitest" {
  export interface ProvidedContext {
    /** Port of the built-in STUN responder on 127.0.0.1. Without it, an offline machine has no ICE candidates. */
    stunPort: number;
  }
}

export default async function setup(project: TestProject): Promise<() => Promise<void>> {
  const stun = await startStun({ port: 0, host: "127.0.0.1" });
  project.provide("stunPort", stun.port);
  return stun.close;
}
