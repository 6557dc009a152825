import { hasMergeCalls, provideMergeCalls } from "../merge/rules/merge-function";
import { type AppRule, isFunction } from "../protocol/cluster";

/** Set where a page is one file: the sandbox would be in there once for each Worker, and is larger than all the rest. */
declare const FAULTLINE_WITHOUT_SANDBOX: true | undefined;

/** Whoever runs a cluster waits for this first: its functions cannot be called before, and most clusters have none. */
export async function openForRules(rules: readonly AppRule[] = []): Promise<void> {
  if (rules.some(isFunction)) await openMergeCalls();
}

/** For hosts whose cluster may get a merge function while it runs. */
export async function openMergeCalls(): Promise<void> {
  if (typeof FAULTLINE_WITHOUT_SANDBOX === "undefined" && !hasMergeCalls()) {
    const { openSandbox } = await import("./sandbox");
    provideMergeCalls((await openSandbox()).call);
  }
}
