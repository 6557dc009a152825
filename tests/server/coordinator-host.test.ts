import { expect, test } from "vitest";
import { createCoordinator } from "../../lib/cluster/coordinator/coordinator";
import type { Coordinator, CoordinatorMemory } from "../../lib/cluster/coordinator/types";
import { reduceFaults } from "../../lib/cluster/faults/reducer";
import type { CoordinatorToSite } from "../../lib/protocol/coordination/message";
import { noFaults } from "../../lib/protocol/faults";
import type { SiteId } from "../../lib/protocol/ids";
import { origin } from "../../lib/protocol/position";
import { planLab } from "../../server/catalogue";
import { createServerClock } from "../../server/clock";
import { type CoordinatorHostOptions, createCoordinatorHost } from "../../server/pod/coordinator-host";
import { until } from "./harness";

const sites = ["mumbai", "frankfurt"] as SiteId[];
const [mumbai] = sites as [SiteId, SiteId];

function hostOf(options: Partial<CoordinatorHostOptions> = {}) {
  const plan = planLab({});
  if (!plan.ok) throw new Error(plan.error);
  const sent: CoordinatorToSite[] = [];
  const errors: unknown[] = [];
  const remembered: CoordinatorMemory[] = [];
  const host = createCoordinatorHost({
    sites,
    cluster: plan.value.cluster,
    memory: null,
    timing: createServerClock(),
    remember: async (memory) => void remembered.push(memory),
    record: () => {},
    send: (_, message) => sent.push(message),
    onView: () => {},
    fence: async () => false,
    onError: (error) => errors.push(error),
    ...options,
  });
  let beats = 0;
  const beat = () => {
    beats += 1;
    const { view } = host.snapshot();
    const believed = {
      viewNumber: view.number,
      epoch: view.epoch,
      generation: view.generation,
      position: origin,
    };
    const rest = {
      disk: 1,
      seenDigest: "",
      syncSet: [],
      hidden: false,
      appliedLsn: 0,
      upstream: null,
      peers: [],
      role: "primary" as const,
    };
    host.receive(mumbai, {
      type: "heartbeat",
      incarnation: 1,
      beat: beats,
      sentMono: 0,
      ...believed,
      ...rest,
    });
  };
  return { host, sent, errors, remembered, beat };
}

test("a crashed coordinator restarts from persisted state without regressing the epoch", async () => {
  let failNext = false;
  const brittle = (): Coordinator => {
    const real = createCoordinator();
    return {
      ...real,
      step: (input) => {
        if (failNext && input.type === "message") {
          failNext = false;
          throw new Error("a bug");
        }
        return real.step(input);
      },
    };
  };
  const { host, sent, errors, beat } = hostOf({ create: brittle });
  host.setConnection(mumbai, 1);
  beat();
  await until("the first primary is promoted", () => host.snapshot().view.primary === mumbai);
  const { epoch } = host.snapshot().view;
  failNext = true;
  beat();
  expect(errors).toHaveLength(1);
  expect(host.snapshot().view.epoch).toBeGreaterThanOrEqual(epoch);
  const sentBefore = sent.length;
  beat();
  await until("heartbeats are answered again", () =>
    sent.slice(sentBefore).some(({ type }) => type === "beat-reply"),
  );
  host.close();
});

test("a crash-looping coordinator gives up and reports the cause to callers", async () => {
  const notes: string[] = [];
  let isBroken = false;
  const broken = (): Coordinator => {
    const real = createCoordinator();
    return {
      ...real,
      step(input) {
        if (isBroken && input.type !== "start") throw new Error("a bug at every turn");
        return real.step(input);
      },
    };
  };
  const record: CoordinatorHostOptions["record"] = (body) =>
    void (body.kind === "note" && notes.push(body.text));
  const { host, errors } = hostOf({ create: broken, record });
  host.setConnection(mumbai, 1);
  const { epoch } = host.snapshot().view;
  isBroken = true;
  await until("it has given up", () => notes.some((text) => text.includes("stopped after repeated errors")));
  expect(await host.promote(mumbai)).toMatch(/repeated errors.*a bug at every turn/);
  expect(errors).toHaveLength(10);
  expect(host.snapshot().view.epoch).toBeGreaterThanOrEqual(epoch);
  host.close();
});

test("an epoch is withheld until the store accepts it", async () => {
  let refusals = 2;
  const stored: number[] = [];
  const { host, sent, beat } = hostOf({
    remember: async ({ view }) => {
      if (view.epoch > 0 && refusals > 0) {
        refusals -= 1;
        throw new Error("the disk is full");
      }
      stored.push(view.epoch);
    },
  });
  host.setConnection(mumbai, 1);
  beat();
  const epochs = () => sent.flatMap((message) => (message.type === "view" ? [message.view.epoch] : []));
  await until("the epoch is announced", () => epochs().includes(1));
  expect(refusals).toBe(0);
  expect(stored).toContain(1);
  host.close();
});

test("a cut hides heartbeats and disconnects from the coordinator; a pulled cable is noticed at once", async () => {
  const { host, sent, beat } = hostOf();
  host.setConnection(mumbai, 1);
  beat();
  const status = () => host.snapshot().sites[0]?.status;
  await until("alive", () => status() === "alive");
  host.setFaults(
    reduceFaults(noFaults, { do: "cut", from: mumbai, to: "coordinator", oneWay: false }, sites),
  );
  host.setConnection(mumbai, null);
  expect(status()).toBe("alive");
  const sentBefore = sent.length;
  beat();
  expect(sent.length).toBe(sentBefore);
  host.setFaults(noFaults);
  expect(status()).toBe("suspect");
  host.setConnection(mumbai, 1);
  beat();
  await until("alive again", () => status() === "alive");
  host.setFaults(reduceFaults(noFaults, { do: "pull", from: mumbai, to: "coordinator" }, sites));
  expect(status()).toBe("suspect");
  host.close();
});

test("forget() resolves only once the lost disk is recorded durably", async () => {
  let release: () => void = () => {};
  const held = new Promise<void>((resolve) => {
    release = resolve;
  });
  let hold = false;
  const stored: CoordinatorMemory[] = [];
  const { host, beat } = hostOf({
    remember: async (memory) => {
      if (hold) await held;
      stored.push(memory);
    },
  });
  host.setConnection(mumbai, 1);
  beat();
  await until("mumbai is primary", () => stored.at(-1)?.reign?.primary === mumbai);
  hold = true;
  let forgotten = false;
  const done = host.forget(mumbai).then(() => {
    forgotten = true;
  });
  await new Promise((resolve) => setImmediate(resolve));
  expect(forgotten).toBe(false);
  release();
  await done;
  expect(stored.at(-1)?.reign).toMatchObject({ primary: mumbai, diskLost: true });
  host.close();
});
