import { ReplayEntry } from "@/app/replay/_components/replay-entry";
import { mountPage } from "./mount-page";

mountPage("replay", <ReplayEntry />);
