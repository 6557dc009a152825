import { ExerciseEntry } from "@/app/merge/_components/workshop";
import { mountPage } from "./mount-page";

mountPage("merge", <ExerciseEntry />);
