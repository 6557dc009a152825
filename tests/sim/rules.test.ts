import { afterEach, describe, expect, test, vi } from "vitest";
import { createCoordinator } from "../../lib/cluster/coordinator/coordinator";
import { coordinatorRules, withInvariantChecks } from "../../lib/cluster/coordinator/invariants";
import type { CoordinatorOutput } from "../../lib/cluster/coordinator/types";
import { allParts, createEngine } from "../../lib/cluster/engine/all-parts";
import { succeed } from "../../lib/cluster/engine/answer";
import { siteRules } from "../../lib/cluster/engine/invariants";
import { createMachine } from "../../lib/cluster/engine/machine";
import type { Mode, ModeKind } from "../../lib/cluster/engine/mode";
import type { Site } from "../../lib/cluster/engine/site";
import { must } from "../../lib/kernel/assert";
import type { OpId, SiteId } from "../../lib/protocol/ids";
import { unserved } from "../../lib/protocol/operation";
import type { View } from "../../lib/protocol/view";
import type { Machines } from "../../lib/simulator/sim/pod";
import { guaranteeRows } from "../swarm/guarantees";
import { verifySeed } from "../swarm/verify";
import { mutateMessages } from "./mutants/plant";

/** The invariant that the module mocks below currently violate, if any. */
const planted = vi.hoisted((): { rule: string | null } => ({ rule: null }));

vi.mock("../../lib/cluster/engine/log/log", async (load) => {
  const original = await load<typeof import("../../lib/cluster/engine/log/log")>();
  return {
    ...original,
    isContiguous: (...run: Parameters<typeof original.isContiguous>) =>
      planted.rule === "log" || original.isContiguous(...run),
    applyThrough(...[log, lsn, each]: Parameters<typeof original.applyThrough>) {
      original.applyThrough(log, planted.rule === "committed" ? original.endOf(log).lsn : lsn, each);
    },
    truncate(...[log, lsn]: Parameters<typeof original.truncate>) {
      const { appliedLsn } = log;
      original.truncate(log, lsn);
      if (planted.rule === "shown") log.appliedLsn = appliedLsn;
    },
  };
});

vi.mock("../../lib/cluster/engine/quorum/version", async (load) => {
  const original = await load<typeof import("../../lib/cluster/engine/quorum/version")>();
  const join = (...[rule, here, there]: Parameters<typeof original.join>) =>
    planted.rule === "versions" ? there : original.join(rule, here, there);
  return { ...original, join };
});

vi.mock("../../lib/cluster/engine/quorum/preference-list", async (load) => {
  const original = await load<typeof import("../../lib/cluster/engine/quorum/preference-list")>();
  function requiredQuorum(...args: Parameters<typeof original.requiredQuorum>) {
    const quota = original.requiredQuorum(...args);
    return planted.rule === "quorum" && quota !== null ? { ...quota, isMet: () => true } : quota;
  }
  return { ...original, requiredQuorum };
});

vi.mock("../../lib/cluster/clock/hlc", async (load) => {
  const original = await load<typeof import("../../lib/cluster/clock/hlc")>();
  const sendHlc = (...[clock, wall]: Parameters<typeof original.sendHlc>) =>
    planted.rule === "stamps" ? { l: wall, c: 0 } : original.sendHlc(clock, wall);
  return { ...original, sendHlc };
});

/** Engines with one replication mode overridden. */
function withMode(kind: ModeKind, change: (mode: Mode, site: Site) => Partial<Mode>): Machines {
  function faulty(site: Site): Mode {
    const mode = must(allParts.modes[kind], "every mode is there")(site);
    return { ...mode, ...change(mode, site) };
  }
  const parts = { ...allParts, modes: { ...allParts.modes, [kind]: faulty } };
  return { createCoordinator, createEngine: (identity) => createMachine(identity, parts) };
}

/** Engines that corrupt their state after three seconds. */
function withLateBug(corrupt: (site: Site, mode: Mode) => void, kind: ModeKind = "log"): Machines {
  return withMode(kind, (mode, site) => ({
    onTimer(id) {
      mode.onTimer(id);
      if (site.now.mono > 3000 && site.view !== null) corrupt(site, mode);
    },
  }));
}

const allPrimaries = withMode("log", () => ({
  roleStatus: () => ({ role: "primary", reason: "It says so." }),
}));

/** Drops the first entry of every append. */
const skipping = mutateMessages("append", (message) => ({ ...message, entries: message.entries.slice(1) }));

/** A site bug and the guarantee row whose swarm triggers it. Without `machines`, a mock above injects it. */
type Bug = { readonly machines?: Machines; readonly row?: string };

const bugs: Readonly<Record<keyof typeof siteRules, Bug>> = {
  epochs: {
    machines: withLateBug((site) => {
      site.epochSeen -= 1;
    }),
  },
  views: {
    machines: withLateBug((site) => {
      const view = must(site.view, "it has one");
      site.view = { ...view, number: view.number - 1 };
    }),
  },
  generations: {
    machines: withLateBug((site) => {
      site.generation -= 1;
    }),
  },
  disk: {
    machines: withLateBug((site) => {
      site.persistedSeq = site.persistSeq + 1;
    }),
  },
  seen: {
    machines: withLateBug((site) => {
      site.shadow = {};
    }),
  },
  answers: {
    machines: withLateBug((site) => {
      const outcome = unserved("fail", "TIMEOUT");
      site.outputs.push({ type: "reply", opId: "nobody:1" as OpId, outcome });
    }),
  },
  lease: {
    machines: withLateBug((site) => {
      for (const request of [...site.requests.values()])
        if (request.op.f !== "get" && site.leadership.primary !== site.identity.site)
          succeed(site, request, null, request.opId);
    }),
  },
  log: { machines: skipping },
  roles: { machines: allPrimaries },
  shown: {},
  committed: { row: "consensus" },
  merged: { machines: withLateBug((_, mode) => mode.recovered(), "merge"), row: "active-active lww" },
  stamps: { row: "active-active lww" },
  quorum: { row: "quorum R+W>N" },
  versions: { row: "quorum R+W>N" },
};

/** A coordinator that corrupts one output, at the first opportunity after three seconds. */
function withWrongOutput(
  change: (output: CoordinatorOutput, view: View, before: View) => CoordinatorOutput | null,
): Machines {
  let hasSlipped = false;
  function create() {
    const original = createCoordinator();
    return withInvariantChecks({
      ...original,
      step(input) {
        if (hasSlipped || input.mono < 3000 || input.type === "start") return original.step(input);
        const before = original.snapshot(input.mono).view;
        const outputs = original.step(input);
        const { view } = original.snapshot(input.mono);
        return outputs.map((output) => {
          const changed = hasSlipped ? null : change(output, view, before);
          hasSlipped ||= changed !== null;
          return changed ?? output;
        });
      },
    });
  }
  return { createEngine, createCoordinator: create };
}

/** A coordinator that persists a different view from the one it chose. */
function withWrongStoredView(change: (view: View, before: View) => Partial<View> | null): Machines {
  return withWrongOutput((output, view, before) => {
    const wrong = output.type === "persist" ? change(view, before) : null;
    if (output.type !== "persist" || wrong === null) return null;
    return { ...output, memory: { ...output.memory, view: { ...view, ...wrong } } };
  });
}

const coordinatorBugs: Readonly<Record<keyof typeof coordinatorRules, Machines>> = {
  epochs: withWrongStoredView(({ epoch }) => ({ epoch: epoch - 2 })),
  views: withWrongStoredView(({ number }) => ({ number: number - 2 })),
  generations: withWrongStoredView(({ generation }) => ({ generation: generation - 1 })),
  newPrimary: withWrongStoredView(({ epoch }, before) =>
    epoch > before.epoch ? { epoch: before.epoch } : null,
  ),
  members: withWrongStoredView(({ epoch }) => ({ epoch: epoch + 1, primary: "atlantis" as SiteId })),
  stored: withWrongOutput((output) => {
    if (output.type !== "send" || output.message.type !== "view") return null;
    const { view } = output.message;
    return { ...output, message: { type: "view", view: { ...view, number: view.number + 1 } } };
  }),
  leases: withWrongOutput((output, view) => {
    if (output.type !== "send" || output.message.type !== "beat-reply" || output.to === view.primary)
      return null;
    return { ...output, message: { ...output.message, granted: true } };
  }),
};

const seeds = Array.from({ length: 20 }, (_, i) => i + 1);

/** The first invariant failure in any seed. */
function firstStop({ machines, row = "async" }: Bug): string | null {
  const { swarm } = must(
    guaranteeRows.find(({ name }) => name === row),
    row,
  );
  for (const seed of seeds) {
    const [stop] = verifySeed(swarm, seed, [], { machines }).run.stops;
    if (stop !== undefined) return stop;
  }
  return null;
}

describe("an injected bug stops its state machine and names the violated invariant", () => {
  afterEach(() => {
    planted.rule = null;
  });

  test.each(Object.entries(siteRules))("a site: %s", (name, rule) => {
    planted.rule = name;
    expect(firstStop(bugs[name as keyof typeof siteRules])).toContain(rule);
  });

  test.each(Object.entries(coordinatorRules))("the coordinator: %s", (name, rule) => {
    const machines = coordinatorBugs[name as keyof typeof coordinatorRules];
    expect(firstStop({ machines })).toContain(rule);
  });
});
