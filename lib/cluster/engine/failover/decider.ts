import { must } from "../../../kernel/assert";
import { type DeciderKind, findDeciderKind, type Parts } from "../parts";
import type { Shell } from "../shell";
import { cancelTimer, isMember, setTimer } from "../site";
import type { DeciderPart } from "../types";
import { createPauseGuard } from "./pause-guard";

/** Maximum interval between ticks. */
const tickMs = 100;

/** Dispatches inputs to the site's failover protocol, if it runs one. */
export type Decider = Omit<DeciderPart, "dueMs">;

/** Starts and stops the protocol as the cluster configuration changes. */
export function createDecider(shell: Shell, available: Parts): Decider {
  const { site } = shell;
  let running: { readonly kind: DeciderKind; readonly part: DeciderPart } | null = null;
  const pauseGuard = createPauseGuard(site);

  function start(kind: DeciderKind) {
    const create = must(available.deciders[kind], `the ${kind} protocol must be loaded before use`);
    return { kind, part: create(shell, pauseGuard) };
  }

  function setWatch(): void {
    setTimer(site, "watch", Math.max(10, Math.min(tickMs, running?.part.dueMs?.() ?? tickMs)));
  }

  return {
    onView(before) {
      const { view } = site;
      if (view === null) return;
      const kind = isMember(site) ? findDeciderKind(view.cluster) : null;
      const wasIdle = running === null;
      if (kind !== running?.kind) running = kind && start(kind);
      running?.part.onView(before);
      if (running === null) {
        site.peers = [];
        if (!wasIdle) cancelTimer(site, "watch");
      } else if (wasIdle) {
        pauseGuard.begin();
        setWatch();
      }
    },
    onMessage(from, message) {
      if (site.view?.members.includes(from)) running?.part.onMessage(from, message);
    },
    onTick() {
      if (site.view === null || running === null) return;
      pauseGuard.tick();
      running.part.onTick();
      setWatch();
    },
    show: () => running?.part.show() ?? null,
  };
}
