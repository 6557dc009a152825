import { afterEach, describe, expect, test, vi } from "vitest";
import { createCoordinator } from "../../lib/coordinator/coordinator";
import { coordinatorRules, heldToRules } from "../../lib/coordinator/rules";
import type { CoordinatorOutput } from "../../lib/coordinator/types";
import { allParts, createEngine } from "../../lib/engine/all-parts";
import { succeed } from "../../lib/engine/answer";
import { createMachine } from "../../lib/engine/machine";
import type { Mode, ModeKind } from "../../lib/engine/mode";
import { siteRules } from "../../lib/engine/rules";
import type { Site } from "../../lib/engine/site";
import { must } from "../../lib/kernel/assert";
import type { OpId, SiteId } from "../../lib/protocol/ids";
import { unserved } from "../../lib/protocol/operation";
import type { View } from "../../lib/protocol/view";
import type { Machines } from "../../lib/sim/pod";
import { promiseRows } from "../../lib/tools/promises";
import { judgeSeed } from "../../lib/tools/soak";
import { misreading } from "./mutants/plant";

/** The invariant that the module mocks below currently violate, if any. */
const planted = vi.hoisted((): { rule: string | null } => ({ rule: null }));

vi.mock("../../lib/engine/log/log", async (load) => {
  const sound = await load<typeof import("../../lib/engine/log/log")>();
  return {
    ...sound,
    isRun: (...run: Parameters<typeof sound.isRun>) => planted.rule === "log" || sound.isRun(...run),
    showTo(...[log, lsn, each]: Parameters<typeof sound.showTo>) {
      sound.showTo(log, planted.rule === "committed" ? sound.endOf(log).lsn : lsn, each);
    },
    truncate(...[log, lsn]: Parameters<typeof sound.truncate>) {
      const { shownLsn } = log;
      sound.truncate(log, lsn);
      if (planted.rule === "shown") log.shownLsn = shownLsn;
    },
  };
});

vi.mock("../../lib/engine/quorum/version", async (load) => {
  const sound = await load<typeof import("../../lib/engine/quorum/version")>();
  const join = (...[rule, here, there]: Parameters<typeof sound.join>) =>
    planted.rule === "versions" ? there : sound.join(rule, here, there);
  return { ...sound, join };
});

vi.mock("../../lib/engine/quorum/preference-list", async (load) => {
  const sound = await load<typeof import("../../lib/engine/quorum/preference-list")>();
  function quotaIn(...asked: Parameters<typeof sound.quotaIn>) {
    const quota = sound.quotaIn(...asked);
    return planted.rule === "quorum" && quota !== null ? { ...quota, isMet: () => true } : quota;
  }
  return { ...sound, quotaIn };
});

vi.mock("../../lib/clock/hlc", async (load) => {
  const sound = await load<typeof import("../../lib/clock/hlc")>();
  const sendHlc = (...[clock, wall]: Parameters<typeof sound.sendHlc>) =>
    planted.rule === "stamps" ? { l: wall, c: 0 } : sound.sendHlc(clock, wall);
  return { ...sound, sendHlc };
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
function slipping(slip: (site: Site, mode: Mode) => void, kind: ModeKind = "log"): Machines {
  return withMode(kind, (mode, site) => ({
    onTimer(id) {
      mode.onTimer(id);
      if (site.now.mono > 3000 && site.view !== null) slip(site, mode);
    },
  }));
}

const pretending = withMode("log", () => ({
  standing: () => ({ role: "primary", reason: "It says so." }),
}));

/** Drops the first entry of every append. */
const skipping = misreading("append", (message) => ({ ...message, entries: message.entries.slice(1) }));

/** A site bug and the guarantee row whose swarm triggers it. Without `machines`, a mock above injects it. */
type Bug = { readonly machines?: Machines; readonly row?: string };

const bugs: Readonly<Record<keyof typeof siteRules, Bug>> = {
  epochs: {
    machines: slipping((site) => {
      site.epochSeen -= 1;
    }),
  },
  views: {
    machines: slipping((site) => {
      const view = must(site.view, "it has one");
      site.view = { ...view, number: view.number - 1 };
    }),
  },
  generations: {
    machines: slipping((site) => {
      site.generation -= 1;
    }),
  },
  disk: {
    machines: slipping((site) => {
      site.persistedSeq = site.persistSeq + 1;
    }),
  },
  seen: {
    machines: slipping((site) => {
      site.shadow = {};
    }),
  },
  answers: {
    machines: slipping((site) => {
      const outcome = unserved("fail", "TIMEOUT");
      site.outputs.push({ type: "reply", opId: "nobody:1" as OpId, outcome });
    }),
  },
  right: {
    machines: slipping((site) => {
      for (const request of [...site.requests.values()])
        if (request.op.f !== "get" && site.leadership.primary !== site.identity.site)
          succeed(site, request, null, request.opId);
    }),
  },
  log: { machines: skipping },
  roles: { machines: pretending },
  shown: {},
  committed: { row: "consensus" },
  merged: { machines: slipping((_, mode) => mode.recovered(), "merge"), row: "active-active lww" },
  stamps: { row: "active-active lww" },
  quorum: { row: "quorum R+W>N" },
  versions: { row: "quorum R+W>N" },
};

/** A coordinator that corrupts one output, at the first opportunity after three seconds. */
function misspeaking(
  change: (output: CoordinatorOutput, view: View, before: View) => CoordinatorOutput | null,
): Machines {
  let hasSlipped = false;
  function create() {
    const sound = createCoordinator();
    return heldToRules({
      ...sound,
      step(input) {
        if (hasSlipped || input.mono < 3000 || input.type === "start") return sound.step(input);
        const before = sound.snapshot(input.mono).view;
        const outputs = sound.step(input);
        const { view } = sound.snapshot(input.mono);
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
function misremembering(change: (view: View, before: View) => Partial<View> | null): Machines {
  return misspeaking((output, view, before) => {
    const wrong = output.type === "persist" ? change(view, before) : null;
    if (output.type !== "persist" || wrong === null) return null;
    return { ...output, memory: { ...output.memory, view: { ...view, ...wrong } } };
  });
}

const coordinatorBugs: Readonly<Record<keyof typeof coordinatorRules, Machines>> = {
  epochs: misremembering(({ epoch }) => ({ epoch: epoch - 2 })),
  views: misremembering(({ number }) => ({ number: number - 2 })),
  generations: misremembering(({ generation }) => ({ generation: generation - 1 })),
  reigns: misremembering(({ epoch }, before) => (epoch > before.epoch ? { epoch: before.epoch } : null)),
  members: misremembering(({ epoch }) => ({ epoch: epoch + 1, primary: "atlantis" as SiteId })),
  stored: misspeaking((output) => {
    if (output.type !== "send" || output.message.type !== "view") return null;
    const { view } = output.message;
    return { ...output, message: { type: "view", view: { ...view, number: view.number + 1 } } };
  }),
  leases: misspeaking((output, view) => {
    if (output.type !== "send" || output.message.type !== "beat-reply" || output.to === view.primary)
      return null;
    return { ...output, message: { ...output.message, granted: true } };
  }),
};

const seeds = Array.from({ length: 20 }, (_, i) => i + 1);

/** The first invariant failure in any seed. */
function firstStop({ machines, row = "async" }: Bug): string | null {
  const { swarm } = must(
    promiseRows.find(({ name }) => name === row),
    row,
  );
  for (const seed of seeds) {
    const [stop] = judgeSeed(swarm, seed, [], machines).run.stops;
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
