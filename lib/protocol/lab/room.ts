import * as z from "zod/mini";

/** A side of the aisle, as the students face the projector. */
export const roomSideSchema = z.enum(["left", "right"]);
export type RoomSide = z.infer<typeof roomSideSchema>;

/** `none` is from a student who has skipped the question. */
export const sideAnswerSchema = z.enum([...roomSideSchema.options, "none"]);
export type SideAnswer = z.infer<typeof sideAnswerSchema>;

export const roomSideNames = { left: "Left", right: "Right" } as const;
