/** Students who lose their site's disk for good, and what the teacher does about it. */
import type { Command } from "@/lib/protocol/lab/command";
import { runCommand } from "@/server/lab/commands";
import { seatById } from "@/server/lab/seats";
import { createPhone, type Phone } from "./phone";
import { diskFull } from "./server";
import type { Surroundings } from "./tab";
import type { Dice } from "./time";

export type Classroom = Surroundings & {
  /** Includes those that are gone. */
  readonly phones: readonly Phone[];
  readonly admit: (phone: Phone) => void;
};

/** Longer than the longest lease, for which a change may wait. */
const answerWithinMs = 70_000;

/** Resolves to null if the server is down, fails to store the request, or dies before it answers. */
async function ask<Reply>(
  { server, time }: Surroundings,
  request: (lab: NonNullable<ReturnType<typeof server.process>>["lab"]) => Promise<Reply>,
): Promise<Reply | null> {
  const running = server.process();
  if (running === null) return null;
  const reply = request(running.lab).catch((error) => (error === diskFull ? null : Promise.reject(error)));
  return Promise.race([reply, time.sleep(answerWithinMs).then(() => null)]);
}

/** A button that leaves the lesson where it is. Resolves to whether the lab accepted it. */
export async function command(room: Surroundings, body: Command): Promise<boolean> {
  room.ledger.tell(`teacher: ${JSON.stringify(body)}`);
  const answer = await ask(room, (lab) => runCommand(lab, body));
  if (answer?.ok === false) room.ledger.tell(`teacher: sees "${answer.error.message}"`);
  return answer?.ok === true;
}

async function join(room: Classroom, proof: Partial<Phone["proof"]> = {}): Promise<Phone | null> {
  const claim = await ask(room, (lab) => lab.seating.claim(proof));
  if (!claim?.ok) return null;
  const phone = createPhone(room, claim.value);
  room.ledger.tell(`${phone.name}: joins`);
  return phone;
}

export async function addStudent(room: Classroom): Promise<void> {
  const phone = await join(room);
  if (phone !== null) room.admit(phone);
}

/** The student returns as a newcomer, and asks for the old site if the page offers it. */
export async function closePrivateWindow(room: Classroom, old: Phone, dice: Dice): Promise<void> {
  old.discard(dice.chance(0.5));
  await room.time.sleep(dice.seconds(2, 20));
  const phone = await join(room);
  if (phone === null) return;
  await room.time.sleep(dice.seconds(2, 6));
  if (!phone.tab()?.feedback()?.recovery?.sites.includes(old.site)) return room.admit(phone);
  phone.tab()?.uplink.emit("request-seat", [old.site]);
  await room.time.sleep(dice.seconds(1, 8));
  await command(room, { do: "allowSeat", id: phone.proof.seatId });
  // The server may have died before it answered.
  while (room.server.process() === null) await room.time.sleep(1000);
  if (await isMoved(room, phone)) await rejoin(room, phone);
  else room.admit(phone);
}

async function isMoved(room: Classroom, phone: Phone): Promise<boolean> {
  const seat = await ask(room, async (lab) => seatById(lab.state(), phone.proof.seatId));
  return seat !== null && (seat.site !== phone.site || seat.number !== phone.number);
}

async function rejoin(room: Classroom, phone: Phone): Promise<void> {
  phone.discard(true);
  const moved = await join(room, phone.proof);
  if (moved !== null) room.admit(moved);
}

/** The server gives a vacant site to a client and disconnects its page, which then claims its seat again. */
export async function followMoves(room: Classroom): Promise<void> {
  for (const phone of room.phones.filter((each) => !each.isGone() && !each.isOffline()))
    if (await isMoved(room, phone)) await rejoin(room, phone);
}

export async function replaceStudent(room: Classroom, old: Phone, dice: Dice): Promise<void> {
  const removed = command(room, { do: "kick", site: old.site, seat: old.number });
  if (!old.isGone()) old.discard(false);
  await removed;
  await room.time.sleep(dice.seconds(0, 10));
  await addStudent(room);
}

/** The teacher continues from the best survivor only if the console offers it, and waiting cannot help. */
export async function recoverIfOffered(room: Classroom): Promise<boolean> {
  const pod = room.server.process()?.lab.snapshot().pods[0];
  if (pod?.impasse === undefined) return false;
  const facts = room.ledger.of(pod.id);
  const { lost, surviving } = facts.disks;
  if (lost.size === 0 || pod.impasse.awaited.some((site) => surviving.has(site))) return false;
  facts.isOverridden = true;
  return command(room, { do: "recover" });
}

/** Goes on until the lesson is over. Students who leave for good are replaced, so that every act can still be played. */
export async function turnOver(room: Classroom, dice: Dice, isPaused: () => boolean): Promise<never> {
  for (;;) {
    await room.time.sleep(dice.seconds(20, 120));
    const runners = room.phones.filter((phone) => phone.tab()?.site());
    const primary = runners.find((phone) => phone.tab()?.site()?.runtime()?.snapshot().role === "primary");
    const phone = (dice.chance(0.5) ? primary : undefined) ?? runners[dice.below(runners.length)];
    if (phone === undefined || isPaused()) continue;
    const event = dice.pick({ forgets: 0.5, isReplaced: 0.3 });
    if (event === "forgets") await closePrivateWindow(room, phone, dice);
    else if (event === "isReplaced") await replaceStudent(room, phone, dice);
    else {
      phone.discard(false);
      await addStudent(room);
    }
  }
}
