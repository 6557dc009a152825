import type { Metadata } from "next";
import { ExerciseEntry } from "../_exercise/workshop";

export const metadata: Metadata = { title: "Write your own merge" };

/** Ten merges to be written, each tried on two hundred accidents. */
export default function Merge() {
  return <ExerciseEntry />;
}
