import { ExerciseEntry } from "../_exercise/workshop";
import { show } from "./show";

show("merge", <ExerciseEntry />);
