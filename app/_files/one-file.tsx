import { SoloEntry } from "../_solo/solo-entry";
import { show } from "./show";

// The run that was saved stands in the file; a link that is opened with it goes first.
const saved = document.getElementById("run")?.textContent ?? "";
if (location.hash === "" && saved !== "") location.hash = saved;
show("solo", <SoloEntry first={null} />);
