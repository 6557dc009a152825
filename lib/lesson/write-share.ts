import { limits } from "../protocol/limits";

/** A large class shares this budget equally, which gives each of 300 students one write every 1.25 s. */
const classWritesPerSec = 240;

/** Takes one write from a student's share, if any is left. `students` is how many share the budget now. */
export type WriteShare = (nowMs: number, students: number) => boolean;

/**
 * The generic cell rate algorithm, allowing `burst` writes at once. A refused write costs nothing, so tapping faster
 * neither helps nor hurts. A class in which everyone can run a site is never limited.
 */
export function createWriteShare(burst: number): WriteShare {
  let dueMs = Number.NEGATIVE_INFINITY;
  return (nowMs, students) => {
    if (students <= limits.sitesPerPod) return true;
    const intervalMs = (1000 * students) / classWritesPerSec;
    if (dueMs - nowMs > (burst - 1) * intervalMs) return false;
    dueMs = Math.max(dueMs, nowMs) + intervalMs;
    return true;
  };
}
