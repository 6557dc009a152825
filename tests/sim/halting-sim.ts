/** The `sim` command with a bug planted in it: the second site halts one second into every run. */
import { productionMachines } from "../../lib/simulator/sim/pod";
import { mutateInputs } from "./mutants/plant";

Object.assign(
  productionMachines,
  mutateInputs((input, { identity }) => {
    if (identity.index === 1 && identity.incarnation === 1 && input.now.mono > 1000) throw new Error("A bug");
    return input;
  }),
);
void import("../../lib/cli/sim");
