"use client";
import { useEffect, useState } from "react";
import { exercises } from "@/lib/exercise/exercises";
import { keepFunction, keptFunction } from "@/lib/session/disk/function-keep";
import type { Seat, SeatAct } from "@/lib/session/view-model";
import { Bench } from "../_exercise/bench";
import { Me } from "./me";

/** A merge exercise within a lesson. The student's draft and last attempt survive a reload. */
export function MergeScene({
  seat,
  act,
  seatId,
  city,
  isConnected,
  onDetails,
}: {
  readonly seat: Seat;
  readonly act: SeatAct;
  readonly seatId: string;
  readonly city: string;
  readonly isConnected: boolean;
  readonly onDetails: () => void;
}) {
  const exercise = exercises.find(({ id }) => id === act.task.exercise);
  const [code, setCode] = useState(
    () => keptFunction(seatId, act.id) ?? act.tried?.code ?? exercise?.start ?? "",
  );
  const [latest, setLatest] = useState(act.tried);
  const isHeard = latest === null || latest.made === act.tried?.made;
  const { tried: tell } = seat;
  // Reports the latest attempt, retrying after a reconnect.
  useEffect(() => {
    if (isConnected && !isHeard && latest !== null) void tell(latest);
  }, [isConnected, isHeard, latest, tell]);
  if (exercise === undefined) return null;
  function write(next: string): void {
    keepFunction(seatId, act.id, next);
    setCode(next);
  }
  return (
    <Bench
      exercise={exercise}
      code={code}
      onCode={write}
      corner={<Me city={city} mark={null} />}
      aside={
        <button type="button" className="min-h-13 rounded-xl px-4 font-medium text-muted" onClick={onDetails}>
          Details
        </button>
      }
      onTried={setLatest}
    />
  );
}
