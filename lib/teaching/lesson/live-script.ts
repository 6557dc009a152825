import type { Values } from "../../protocol/lab/values";
import { watchedUntilMs } from "./result";
import type { Act } from "./schema";
import type { ActRun } from "./state";
import { taskOf } from "./submissions";

function shapeOf({ task, break: script }: Act): Values["shape"] {
  if (task.do === "book") return "seats";
  return task.do === "cart" || script.some((step) => step.do === "op" && step.op.f === "add")
    ? "set"
    : "register";
}

/** What a live meter needs to know of an act's current `run`, besides its trace. */
export function liveScriptOf(act: Act, run: () => ActRun | null | undefined) {
  function lastSent() {
    const steps = run()?.steps ?? [];
    const index = steps.findLastIndex((each) => each.do === "op");
    const step = act.break[index];
    const site = steps[index]?.sites[0];
    return step?.do === "op" && step.op.f === "put" && site ? { site, value: step.op.value } : undefined;
  }
  return { key: taskOf(act).key, shape: shapeOf(act), actEndMs: () => watchedUntilMs(run()), lastSent };
}
