import type { NameOf } from "@/app/_shared/site/names";
import { listOf } from "@/lib/protocol/format";
import { type HandStep, pendingIn } from "@/lib/protocol/lab/hand-step";

const maxNamed = 2;

/** What an `op` step asks for, such as "set the price". */
export function describeWrite(request: HandStep["request"]): string {
  return request?.fallback === undefined ? "send a request" : `set the ${request.key}`;
}

/** Says whose turn it is. Null once everybody has done the step. */
export function describeHandStep(step: HandStep, nameOf: NameOf): string | null {
  const pending = pendingIn(step).map(nameOf);
  if (pending.length === 0) return null;
  const who = pending.length > maxNamed ? `${pending.length} sites` : listOf(pending);
  return {
    crash: `Waiting for ${who} to shut down.`,
    isolate: `Waiting for ${who} to go offline.`,
    restart: `Waiting for ${who} to come back.`,
    heal: `Waiting for ${who} to reconnect.`,
    promote: `Waiting for ${who} to promote a replica.`,
    op: `Waiting for ${who} to ${describeWrite(step.request)}.`,
    resolve: `Waiting for ${who} to resolve the conflict.`,
  }[step.do];
}
