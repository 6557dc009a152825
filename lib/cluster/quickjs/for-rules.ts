import { type AppRule, isCodeRule } from "../../protocol/cluster";
import { hasMergeCalls, provideMergeCalls } from "../merge/rules/merge-function";

/** Loads the sandbox if any rule needs it, which most clusters do not. Await this before running a cluster. */
export async function loadSandboxIfNeeded(rules: readonly AppRule[] = []): Promise<void> {
  if (rules.some(isCodeRule)) await openMergeCalls();
}

/** For hosts whose cluster may get a merge function while it runs. */
export async function openMergeCalls(): Promise<void> {
  if (!hasMergeCalls()) {
    const { openSandbox } = await import("./sandbox");
    provideMergeCalls((await openSandbox()).call);
  }
}
