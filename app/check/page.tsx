import type { Metadata } from "next";
import { RoomCheckPage } from "../_check/room-check";

export const metadata: Metadata = { title: "Room check" };

/** Says before class whether this room's network will carry the lesson. */
export default function CheckPage() {
  return <RoomCheckPage />;
}
