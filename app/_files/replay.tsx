import { ReplayEntry } from "../_replay/replay-entry";
import { show } from "./show";

show("replay", <ReplayEntry />);
