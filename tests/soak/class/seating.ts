/** How a simulated class answers "Which side of the room are you on?". */

import { must } from "@/lib/kernel/assert";
import type { RoomSide, SideAnswer } from "@/lib/protocol/lab/room";
import type { Phone } from "./phone";

export const seatings = ["even", "uneven", "none"] as const;
export type Seating = (typeof seatings)[number];

/**
 * By order of joining. An uneven class has a quarter on the right. The pattern shifts after every 40, so that students
 * who share a city sit on both sides.
 */
export function sideOfStudent(index: number, seating: Exclude<Seating, "none">): RoomSide {
  return (index + Math.floor(index / 40)) % (seating === "even" ? 2 : 4) === 1 ? "right" : "left";
}

export function chooseSide(phone: Phone, side: SideAnswer): Promise<boolean> {
  return must(phone.tab(), "an open tab").uplink.call<boolean>("side", side);
}

export async function takeSides(phones: readonly Phone[], seating: Seating): Promise<void> {
  if (seating !== "none")
    await Promise.all(phones.map((phone, i) => chooseSide(phone, sideOfStudent(i, seating))));
}
