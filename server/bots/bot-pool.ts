import { openMergeCalls } from "../../lib/cluster/quickjs/for-rules";
import { unreachable } from "../../lib/kernel/assert";
import type { LabCode, SeatId } from "../../lib/protocol/ids";
import { type Bot, createBot } from "./bot";
import { createBotTime } from "./bot-clock";
import { type BotHub, createBotHub } from "./bot-host";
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
  const bots = new Map<SeatId, { readonly lab: LabCode; readonly hub: BotHub; readonly bot: Bot }>();
  const botsIn = (code: LabCode) => [...bots.values()].filter(({ lab }) => lab === code);

  return {
    handle(command) {
      switch (command.do) {
        case "join": {
          const { claim, hasLostDisk } = command;
          const lab = claim.code;
          bots.get(claim.seatId)?.bot.leave();
          // Only its bots refer to a lab's hub, so it is freed with the last of them.
          const hub = botsIn(lab)[0]?.hub ?? createBotHub();
          const bot = createBot({ claim, hasLostDisk, origin, time, hub, onError });
          bots.set(claim.seatId, { lab, hub, bot });
          return;
        }
        case "leave":
          bots.get(command.seat)?.bot.leave();
          bots.delete(command.seat);
          return;
        case "task":
          for (const { bot } of botsIn(command.lab)) bot.setTask(command.task);
          return;
        case "rest":
          for (const { bot } of botsIn(command.lab)) bot.setPhase(command.phase);
          return;
        default:
          unreachable(command);
      }
    },
  };
}
