import { ExerciseEntry } from "../_exercise/workshop";
import { mountPage } from "./show";

mountPage("merge", <ExerciseEntry />);
