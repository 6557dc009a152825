import * as z from "zod/mini";

/** Replaces the schema in the load generator, where validating the same snapshot 300 times would stall the sites. */
export const seatSnapshotSchema = z.unknown();
