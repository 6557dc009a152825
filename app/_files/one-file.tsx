import { SoloEntry } from "../_solo/solo-entry";
import { show } from "./show";

// The saved run is embedded in the HTML. A fragment in the URL takes precedence.
const saved = document.getElementById("run")?.textContent ?? "";
if (location.hash === "" && saved !== "") location.hash = saved;
show("solo", <SoloEntry first={null} />);
