import { err, ok, type Result } from "../../lib/kernel/result";
import { cityOf } from "../../lib/protocol/format";
import type { PodId, SiteId } from "../../lib/protocol/ids";
import type { Lab } from "./lab";
import { seatsInCity } from "./seats";
import { hasGroups, placeOf } from "./state";

/**
 * Makes a city's phone ask to be held up: that of the student who runs its site or, if it has none, of all its
 * students. An error says why no phone shows it.
 */
export async function findStudent(
  { state, seating }: Pick<Lab, "state" | "seating">,
  site: SiteId,
  group: PodId | undefined,
): Promise<Result<null, string>> {
  const lab = state();
  const city = cityOf(site);
  const inCity = seatsInCity(lab, site).filter(({ pod }) => !hasGroups(lab) || pod === (group ?? pod));
  const runners = inCity.filter((seat) => placeOf(lab, seat).part === "site");
  if (runners.length > 1) return err(`group: several groups have a ${city}, so specify one.`);
  const seats = runners.length > 0 ? runners : inCity;
  if (seats.length === 0) return err(`Nobody is in ${city}.`);
  const students = seats.filter(({ isBot }) => !isBot);
  if (students.length === 0) return err(`${city} is a bot, so it has no phone.`);
  const shown = await Promise.all(students.map(({ seatId }) => seating.find(seatId)));
  return shown.includes(true)
    ? ok(null)
    : err(`${city}’s phone cannot show it: it is locked, offline or not on the lab’s page.`);
}
