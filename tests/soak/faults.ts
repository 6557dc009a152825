import type { Random } from "../../lib/kernel/random";
import { type Created, command, type ServerAddress } from "../server/harness";
import type { ServerProcess } from "../server/process";
import { attack } from "./attacks";
import { openWritingSeat, type WritingSeat } from "./seat";

/** A lab under load. `saved` holds the values of its acknowledged writes. */
export type Class = {
  readonly lab: Created;
  readonly seats: WritingSeat[];
  readonly saved: Set<string>;
};

/** Context for injecting one fault. `others` excludes the first class, an untouched control. */
type Round = {
  readonly random: Random;
  readonly others: readonly Class[];
  readonly server: () => ServerProcess;
  /** Kills and restarts the server, optionally capping the database's page count. */
  readonly restart: (maxPages?: number) => Promise<void>;
};

export const pause = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

/** Sends a command. Returns `{}` if the server is down, which is expected here. */
export function tryCommand(
  server: ServerAddress,
  lab: Created,
  body: object,
): Promise<Record<string, unknown>> {
  return command(server, lab, body).then(
    ({ body: answer }) => answer,
    () => ({}),
  );
}

export const soakFaults: Readonly<Record<string, (round: Round) => Promise<void>>> = {
  kill: ({ restart }) => restart(),
  async "full disk"({ restart }) {
    await restart(80);
    await pause(3_000);
    await restart();
  },
  /** Leaves the server a tenth of the CPU time. */
  async starve({ server }) {
    const { process: starved } = server();
    for (let n = 0; n < 40; n += 1) {
      starved.kill("SIGSTOP");
      await pause(90);
      starved.kill("SIGCONT");
      await pause(10);
    }
  },
  /** One tab per class sends garbage. The rest of its class must be unaffected. */
  async attack({ others, random }) {
    for (let n = 0; n < 10; n += 1) {
      for (const { seats } of others) for (const seat of seats.slice(0, 1)) attack(seat, random, 5);
      await pause(100);
    }
  },
  /** A whole class sends garbage, and must work normally after reloading. */
  async "hostile class"({ others, server, random }) {
    for (let n = 0; n < 40; n += 1) {
      for (const seat of others[0]?.seats ?? []) attack(seat, random, 5);
      await pause(50);
    }
    for (const { lab, seats } of others.slice(0, 1))
      for (const [index, seat] of seats.entries())
        seats[index] = await openWritingSeat(server(), lab.code, seat);
  },
  async "break and heal"({ server, others }) {
    for (const { lab } of others) await tryCommand(server(), lab, { do: "isolate", site: "mumbai" });
    await pause(4_000);
    for (const { lab } of others) await tryCommand(server(), lab, { do: "heal" });
  },
};
