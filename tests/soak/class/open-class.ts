/** A lab without a lesson, whose students come and go while the teacher changes its system. */
import { presets } from "@/lib/cluster/presets/all";
import { resolveCluster } from "@/lib/cluster/presets/cluster";
import { patchTo } from "@/lib/cluster/presets/preset-of";
import { openMergeCalls } from "@/lib/cluster/quickjs/for-rules";
import { must } from "@/lib/kernel/assert";
import type { SeatId } from "@/lib/protocol/ids";
import { seatSnapshotOf } from "@/lib/protocol/lab/seat-snapshot";
import { maxSitesOf } from "@/lib/teaching/lesson/sizes";
import type { BotCommand } from "@/server/bots/bots";
import { checkHealing } from "./healing";
import { createLedger } from "./ledger";
import { createMesh } from "./mesh";
import { createPhone, type Phone } from "./phone";
import { startServer } from "./server";
import { createDice, createTime, type Dice } from "./time";
import {
  addStudent,
  type Classroom,
  closePrivateWindow,
  command,
  followMoves,
  replaceStudent,
} from "./turnover";

export type OpenClass = Classroom & { readonly bots: Map<SeatId, Phone> };

const turns = 10;
const modes = ["active-passive", "active-passive", "active-active", "consensus", "quorum"] as const;
const systems = presets.flatMap(({ name }) => {
  const cluster = resolveCluster({ preset: name });
  return cluster.ok ? [{ name, cluster: cluster.value }] : [];
});

const oneOf = <T>(choices: readonly T[], dice: Dice) => choices[dice.below(choices.length)];
const snapshotOf = ({ server }: Classroom) => must(server.process(), "the server is running").lab.snapshot();
const viewOf = (room: Classroom) => must(snapshotOf(room).pods[0], "a pod").view;

/** The same seed always gives the same story. `promised` counts the writes that had to survive. */
export async function playOpenClass(seed: number, onStory?: (line: string) => void) {
  await openMergeCalls();
  const time = createTime();
  const ledger = createLedger(time, onStory);
  const dice = createDice(seed, "open class");
  const mode = oneOf(modes, dice);
  const ofMode = systems.filter(({ cluster }) => cluster.mode === mode);
  const preset = must(oneOf(ofMode, dice), "a system").name;
  const phones: Phone[] = [];
  let promised = 0;
  async function play(): Promise<void> {
    ledger.tell(`teacher: opens a lab with ${preset}`);
    const request = { preset, oneCluster: true } as const;
    const server = await startServer(request, time, createDice(seed, "server"), ledger, (sent) =>
      runBot(room, sent),
    );
    const around = { time, server, ledger, isWatched: false, mesh: createMesh(time, seed) };
    const room: OpenClass = { ...around, phones, bots: new Map(), admit: (phone) => phones.push(phone) };
    for (let left = 1 + dice.below(3); left > 0; left -= 1) await addStudent(room);
    const count = Math.max(3, viewOf(room).members.length) - phones.length + dice.below(2);
    if (count > 0) await command(room, { do: "addBots", count });
    await time.sleep(5000);
    for (let turn = 0; turn < turns; turn += 1) {
      await followMoves(room);
      await write(room, dice);
      await disturb(room, dice);
      await time.sleep(dice.seconds(0, 4));
    }
    await fillVacancies(room, dice);
    promised = await checkHealing(room);
  }
  await time.run(play()).catch(ledger.threw);
  return { preset, promised, violations: [...ledger.violations] };
}

/** Stands in for the bots' thread. A bot starts with an empty disk every time. */
export function runBot(room: OpenClass, sent: BotCommand): void {
  if (sent.do !== "join" && sent.do !== "leave") return;
  const seatId = sent.do === "join" ? sent.claim.seatId : sent.seat;
  room.bots.get(seatId)?.discard(false);
  room.bots.delete(seatId);
  if (sent.do === "leave") return;
  const bot = createPhone(room, sent.claim);
  room.ledger.tell(`${bot.name}: a bot starts`);
  room.bots.set(seatId, bot);
  room.admit(bot);
}

/** Each write has a key of its own, so that its absence has no innocent explanation. */
async function write(room: OpenClass, dice: Dice): Promise<void> {
  // The server sends a bot no snapshots.
  for (const bot of room.bots.values()) bot.tab()?.setSnapshot(seatSnapshotOf(snapshotOf(room)));
  const tabs = room.phones.flatMap((phone) => phone.tab() ?? []);
  for (let n = 0; n < 3; n += 1) {
    void oneOf(tabs, dice)?.run({ f: "put", key: `note-${room.ledger.writes.length}`, value: 1 });
    await room.time.sleep(dice.below(2) * 400);
  }
}

async function disturb(room: OpenClass, dice: Dice): Promise<void> {
  const students = room.phones.filter((phone) => !phone.isGone() && !room.bots.has(phone.proof.seatId));
  const primary = students.find(({ site }) => site === viewOf(room).primary);
  const phone = (dice.chance(0.4) ? primary : undefined) ?? oneOf(students, dice);
  if (phone === undefined) return addStudent(room);
  const moves = [
    () => phone.setOffline(true),
    () => phone.close(dice.chance(0.5)),
    () => comeBack(students),
    () => comeBack(students),
    () => closePrivateWindow(room, phone, dice),
    () => replaceStudent(room, phone, dice),
    () => restartServer(room, dice.seconds(0.5, 5)),
    () => change(room, dice),
    () => change(room, dice),
  ];
  await oneOf(moves, dice)?.();
}

async function comeBack(students: readonly Phone[]): Promise<void> {
  for (const phone of students) phone.setOffline(false);
  for (const phone of students) await phone.reopen();
}

export async function restartServer({ server, bots, time }: OpenClass, forMs: number): Promise<void> {
  server.inject({ kind: "crash", forMs });
  for (const bot of bots.values()) bot.discard(false);
  bots.clear();
  await time.sleep(forMs + 500);
}

/** Change keeps the data within an architecture, unless the new system has fewer sites. */
async function change(room: OpenClass, dice: Dice): Promise<void> {
  const { cluster: before, members } = viewOf(room);
  const keeping = systems.filter(
    ({ cluster }) => cluster.mode === before.mode && maxSitesOf(cluster) >= members.length,
  );
  const wanted = oneOf(keeping, dice);
  if (wanted !== undefined)
    await command(room, { do: "configure", cluster: patchTo(wanted.cluster, before) });
}

/** Of three or more sites, one may stay without its student. */
async function fillVacancies(room: OpenClass, dice: Dice): Promise<void> {
  const { members } = viewOf(room);
  const { seats } = must(room.server.process(), "the server is running").lab.state();
  const vacant = room.phones.filter(
    ({ site, proof, isGone }) =>
      isGone() &&
      members.includes(site) &&
      seats.some((seat) => seat.seatId === proof.seatId && seat.site === site && !seat.isBot),
  );
  for (const phone of vacant.slice(members.length < 3 ? 0 : 1)) await replaceStudent(room, phone, dice);
}
