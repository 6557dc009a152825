import * as z from "zod/mini";

/** A side of the aisle, as the students face the projector. */
export const roomSideSchema = z.enum(["left", "right"]);
export type RoomSide = z.infer<typeof roomSideSchema>;

export const roomSideNames = { left: "Left", right: "Right" } as const;
