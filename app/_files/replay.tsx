import { ReplayEntry } from "../_replay/replay-entry";
import { mountPage } from "./show";

mountPage("replay", <ReplayEntry />);
