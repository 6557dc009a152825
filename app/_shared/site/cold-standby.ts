import type { SeatPod } from "@/lib/protocol/lab/seat-snapshot";

/** Explains why a promoted cold standby accepts no writes yet. Null if none is being restored. */
export function describeRestore({ view, sites }: SeatPod): string | null {
  const promoted = sites.find(({ id, status }) => id === view.primary && status === "alive");
  return view.cluster.standby === "cold" && promoted?.role === "candidate"
    ? `${promoted.city} is restoring its backup.`
    : null;
}
