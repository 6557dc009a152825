import { pollEveryMs } from "../../analysis/snapshot/write-availability";
import { unreachable } from "../../kernel/assert";
import { type Random, randomStream } from "../../kernel/random";
import type { Operation } from "../../protocol/operation";
import type { Verb } from "../../protocol/verb";
import type { Plan } from "../scenario/plan";
import type { Traffic } from "../scenario/schema";
import { reportAvailability } from "./availability";
import type { Sessions } from "./clients";
import type { Schedule } from "./schedule";
import type { World } from "./world";

type Kind = keyof Traffic["mix"];

/** Schedules a plan's timeline and traffic, and the reports from which its downtime is measured. */
export function startPlan(plan: Plan, world: World): void {
  startTimeline(plan, world);
  startTraffic(plan, world.schedule, world.clients);
  reportAvailability(world, plan.sites, () => world.schedule.nowMs() + pollEveryMs > plan.durationMs);
}

export function startTimeline({ timeline }: Plan, world: World): void {
  for (const { atMs, ...verb } of timeline) world.schedule.after(atMs, () => world.perform(verb as Verb));
}

/** Open-loop workload: each traffic entry issues an operation every `everyMs` without waiting for replies. */
export function startTraffic(plan: Plan, schedule: Schedule, clients: Pick<Sessions, "invoke">): void {
  for (const [i, traffic] of plan.traffic.entries()) {
    const next = createOperationGenerator(traffic, randomStream(plan.seed, `traffic#${i}`));
    const untilMs = Math.min(traffic.toMs ?? plan.durationMs, plan.durationMs);
    const issue = (atMs: number) => {
      if (atMs >= untilMs) return;
      schedule.after(atMs - schedule.nowMs(), () => {
        clients.invoke(traffic.session, traffic, next);
        issue(atMs + traffic.everyMs);
      });
    };
    issue(traffic.fromMs);
  }
}

/** Draws operations of the mix. Values are unique: `c1-17` is written by the 17th operation of `c1`. */
function createOperationGenerator(traffic: Traffic, random: Random): (n: number) => Operation {
  const shares = Object.entries(traffic.mix).flatMap(([f, share = 0]) => [{ f: f as Kind, share }]);
  const total = shares.reduce((sum, { share }) => sum + share, 0);
  /** This entry's last value for each key, used by `cas` and `remove`. */
  const last = new Map<string, string>();
  return (n) => {
    let left = random.unit() * total;
    const chosen = shares.find(({ share }) => {
      left -= share;
      return left < 0;
    });
    const key = traffic.keys[random.below(traffic.keys.length)] ?? "";
    const value = `${traffic.session}-${n}`;
    const op = operationOf(chosen?.f ?? "get", key, { n, value, last: last.get(key) ?? null });
    if (op.f === "put" || op.f === "cas" || op.f === "add") last.set(key, value);
    return op;
  };
}

/** Fields are patched round-robin, so concurrent writes hit both the same and different fields. */
const fieldCount = 3;

type Drawn = { readonly n: number; readonly value: string; readonly last: string | null };

function operationOf(f: Kind, key: string, { n, value, last }: Drawn): Operation {
  switch (f) {
    case "put":
    case "add":
      return { f, key, value };
    case "remove":
      return { f, key, value: last };
    case "cas":
      return { f, key, from: last, to: value };
    case "increment":
      return { f, key, by: 1 };
    case "patch":
      return { f, key, field: `field ${n % fieldCount}`, value };
    case "insert":
      return { f, key, at: 0, text: value };
    case "erase":
      return { f, key, at: 0, length: 1 };
    case "get":
    case "delete":
      return { f, key };
    default:
      return unreachable(f);
  }
}
