import { unreachable } from "../../lib/kernel/assert";
import type { LabCode, SeatId } from "../../lib/protocol/ids";
import type { ActTask } from "../../lib/protocol/lab/lesson";
import { openMergeCalls } from "../../lib/sandbox/for-rules";
import { type Bot, createBot } from "./bot";
import { createBotTime } from "./bot-clock";
import type { BotHub } from "./bot-host";
import type { BotCommand, BotThreadData } from "./bots";

/**
 * Runs all of the server's bots in the bot thread. Loads the merge sandbox first, since a class may use a custom
 * merge function at any time.
 */
export async function startBotPool(
  ...start: Parameters<typeof createBotPool>
): Promise<ReturnType<typeof createBotPool>> {
  await openMergeCalls();
  return createBotPool(...start);
}

function createBotPool(
  { origin, clock }: BotThreadData,
  onError: (error: unknown) => void,
): { readonly handle: (command: BotCommand) => void } {
  const time = createBotTime(clock);
  const bots = new Map<SeatId, { readonly lab: LabCode; readonly bot: Bot }>();
  const hubs = new Map<LabCode, BotHub>();
  const tasks = new Map<LabCode, ActTask | null>();

  function hubOf(lab: LabCode): BotHub {
    const hub = hubs.get(lab) ?? new Map();
    hubs.set(lab, hub);
    return hub;
  }

  return {
    handle(command) {
      switch (command.do) {
        case "join": {
          const { claim } = command;
          const lab = claim.code;
          bots.get(claim.seatId)?.bot.leave();
          const bot = createBot({ claim, origin, time, hub: hubOf(lab), onError });
          bot.setTask(tasks.get(lab) ?? null);
          bots.set(claim.seatId, { lab, bot });
          return;
        }
        case "leave":
          bots.get(command.seat)?.bot.leave();
          bots.delete(command.seat);
          return;
        case "task":
          tasks.set(command.lab, command.task);
          for (const { lab, bot } of bots.values()) if (lab === command.lab) bot.setTask(command.task);
          return;
        default:
          unreachable(command);
      }
    },
  };
}
