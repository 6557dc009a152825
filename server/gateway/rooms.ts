import type { Namespace, Socket } from "socket.io";
import type { LabCode, PodId } from "../../lib/protocol/ids";
import type { LabServerEvents } from "../../lib/protocol/lab/wire";

/** Events from a page are untyped until they are validated. */
export type Untyped = Record<string, (...args: unknown[]) => void>;
/** The control namespace. Events are broadcast by room, so each is encoded once. */
export type ControlPlane = Namespace<Untyped, LabServerEvents>;
export type ControlSocket = Socket<Untyped, LabServerEvents>;

/** The room of a lab's consoles, the only one that receives teacher-only data. */
export function consolesRoom(lab: LabCode): string {
  return `${lab}:consoles`;
}

export function screensRoom(lab: LabCode): string {
  return `${lab}:screens`;
}

/** The room of a pod's phones, or of its other seats. `pod` is null in a lab with a lesson, where the whole class shares one. */
export function seatsRoom(lab: LabCode, pod: PodId | null, isPhone = false): string {
  return `${lab}:${pod ?? "class"}${isPhone ? ":phones" : ""}`;
}
