import { round } from "../results";
import { hallSize, voteEveryMs } from "./lesson";
import { buildCurrent } from "./programs";
import { readUsage, withServer } from "./room";
import { emitRow } from "./rows";

const lessonMinutes = 50;
const actMinutes = 10;
const votesPerMinute = (hallSize * 60_000) / voteEveryMs;
const samplesPerMinute = 6;

/** Peak resident memory over a lesson's worth of votes, cast as fast as the machine allows. */
export async function benchHallMemory(): Promise<void> {
  await withServer(await buildCurrent(), async (openRoom) => {
    const room = await openRoom();
    await room.seat(hallSize);
    const since = Date.now();
    const peaks: number[] = [];
    let peak = 0;
    let votes = 0;
    for (let minute = 0; minute < lessonMinutes; minute += 1) {
      // One thread cannot run 40 engines at this rate.
      if (minute % actMinutes === 0)
        await room.startAct(minute % (2 * actMinutes) === 0 ? "five-sites" : "failover");
      for (let sample = 0; sample < samplesPerMinute; sample += 1) {
        votes += await room.students("castVotes", votesPerMinute / samplesPerMinute);
        peak = Math.max(peak, (await readUsage(room)).residentMb);
      }
      peaks.push(peak);
    }
    const notes = [
      `cast at ${round((lessonMinutes * 60_000) / (Date.now() - since))} times the rate`,
      "300 connected, 40 of them voting, at most 5 sites",
      `peak by minute: ${peaks.map(Math.round).join(", ")}`,
    ].join("; ");
    const value = Math.round(peak);
    emitRow({ metric: "server memory after 50 minutes' worth of votes", value, unit: "MB", n: votes, notes });
  });
}
