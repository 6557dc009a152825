import { round } from "../results";
import { hallSize, voteEveryMs } from "./lesson";
import { buildCurrent } from "./programs";
import { readUsage, withServer } from "./room";
import { emitRow } from "./rows";

const lessonMinutes = 50;
const actMinutes = 10;
const votesPerMinute = (hallSize * 60_000) / voteEveryMs;
const samplesPerMinute = 6;
/** Enough to fill the server's window of tracked writes and its trace, and to see what still grows after that. */
const defaultMinutes = 8;
const trendMinutes = 3;

/** Peak resident memory over `HALL_MINUTES` minutes' worth of votes, extrapolated if that is less than a lesson. */
export async function benchHallMemory(): Promise<void> {
  const minutes = Number(process.env.HALL_MINUTES ?? defaultMinutes);
  if (!Number.isInteger(minutes) || minutes <= trendMinutes || minutes > lessonMinutes)
    throw new Error(`HALL_MINUTES must be a whole number from ${trendMinutes + 1} to ${lessonMinutes}.`);
  await withServer(await buildCurrent(), async (openRoom) => {
    const room = await openRoom();
    await room.seat(hallSize);
    const since = Date.now();
    const peaks: number[] = [];
    let peak = 0;
    let votes = 0;
    for (let minute = 0; minute < minutes; minute += 1) {
      // One thread cannot run 40 engines at this rate.
      if (minute % actMinutes === 0)
        await room.startAct(minute % (2 * actMinutes) === 0 ? "five-sites" : "failover");
      for (let sample = 0; sample < samplesPerMinute; sample += 1) {
        votes += await room.students("castVotes", votesPerMinute / samplesPerMinute);
        peak = Math.max(peak, (await readUsage(room)).residentMb);
      }
      peaks.push(peak);
    }
    const growth = (peak - (peaks.at(-1 - trendMinutes) ?? 0)) / trendMinutes;
    const notes = [
      `${minutes} minutes' worth cast at ${round((minutes * 60_000) / (Date.now() - since))} times the rate`,
      "300 connected, 40 of them voting, at most 5 sites",
      minutes === lessonMinutes
        ? "not extrapolated"
        : `extrapolated linearly from the last ${trendMinutes} minutes`,
      `peak by minute: ${peaks.map(Math.round).join(", ")}`,
    ].join("; ");
    const value = Math.round(peak + growth * (lessonMinutes - minutes));
    emitRow(
      { metric: "server memory after 50 minutes' worth of votes", value, unit: "MB", n: votes, notes },
      512,
    );
  });
}
