import * as z from "zod/mini";
import { iceServerSchema, type Signal, signalSchema } from "./wire";

/** Socket.IO namespace of the room check. It needs no authentication, so everything that it receives is validated. */
export const roomCheckPlane = "/check";
/** Used in place of a lab code, so that a multi-server deployment routes all room check devices to one server. */
export const roomCheckLab = "check";
/** More devices would add no information. */
export const maxRoomDevices = 8;

export const deviceIdSchema = z.string().check(z.regex(/^[a-z0-9]{8}$/));
const ms = z.number().check(z.gte(0), z.lte(600_000));

/** Connectivity to another device: the direct path's state, and round trips directly and through the server. */
const pathSchema = z.object({
  to: deviceIdSchema,
  direct: z.enum(["trying", "open", "blocked"]),
  directMs: z.nullable(ms),
  labMs: z.nullable(ms),
});
export type PathMeasurement = z.infer<typeof pathSchema>;

/** One device's measurements of the room's network. */
export const deviceMeasurementsSchema = z.object({
  kind: z.enum(["phone", "laptop"]),
  socket: z.enum(["websocket", "polling"]),
  /** How far its clock is ahead of the server's; null before it is known. */
  clockMs: z.nullable(z.number()),
  paths: z.array(pathSchema).check(z.maxLength(maxRoomDevices)),
});
export type DeviceMeasurements = z.infer<typeof deviceMeasurementsSchema>;

const deviceSchema = z.object({
  id: deviceIdSchema,
  /** The same number for all devices at one IP address, or `server` for a tab on the server's own machine. */
  source: z.union([z.literal("server"), z.int()]),
  found: z.nullable(deviceMeasurementsSchema),
});

export const roomSchema = z.object({
  /** A device that sends this as `auth.room` joins the room from any address. */
  id: z.string(),
  me: deviceIdSchema,
  devices: z.array(deviceSchema).check(z.maxLength(maxRoomDevices)),
  /** Origins at which other devices can open this page, most likely first. */
  origins: z.array(z.string()),
  isTunnelDown: z.optional(z.boolean()),
  iceServers: z.array(iceServerSchema),
});
/** The devices in the room check and their measurements (`found`). `me` is the recipient's own id. */
export type Room = z.infer<typeof roomSchema>;

export const roomSignalSchema = z.object({ to: deviceIdSchema, signal: signalSchema });
export const roomSignalFromSchema = z.object({ from: deviceIdSchema, signal: signalSchema });

export type RoomServerEvents = {
  room: (room: Room) => void;
  signal: (signal: { readonly from: string; readonly signal: Signal }) => void;
  /** A ping from another device, relayed by the server. */
  echo: (answer: () => void) => void;
};
export type RoomClientEvents = {
  found: (found: DeviceMeasurements) => void;
  signal: (signal: { readonly to: string; readonly signal: Signal }) => void;
  /** Pings another device through the server. */
  echo: (to: string, answer: () => void) => void;
  /** The server's wall clock. */
  clock: (answer: (wallMs: number) => void) => void;
};
