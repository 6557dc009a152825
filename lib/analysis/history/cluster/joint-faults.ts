import { keep } from "../../../kernel/recent";
import type { JointFault } from "../../../protocol/joint-fault";
import type { Note } from "../../../protocol/note";

/** The sites were asked to fail at `fromMs`, and to return at `recalledMs`. The lab waited for them until `toMs`. */
export type JointPeriod = JointFault & {
  readonly fromMs: number;
  recalledMs: number | null;
  toMs: number | null;
};

const maxKept = 100;

export function createJointFaults() {
  const all: JointPeriod[] = [];
  const current = () => all.findLast(({ toMs }) => toMs === null);
  return {
    add({ step }: Extract<Note, { is: "joint-fault" }>, atMs: number): void {
      const open = current();
      if (typeof step === "object")
        keep(all, { ...step, fromMs: atMs, recalledMs: null, toMs: null }, maxKept);
      else if (open && step === "recalled") open.recalledMs = atMs;
      else if (open) open.toMs = atMs;
    },
    /** A reset discards the fault along with the data. */
    reset: () => void all.splice(0),
    all: (): readonly JointPeriod[] => all,
    current,
  };
}
