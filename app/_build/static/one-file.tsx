import { SoloEntry } from "@/app/(sandbox)/solo/_components/solo-entry";
import { mountPage } from "./mount-page";

// The saved run is embedded in the HTML. A fragment in the URL takes precedence.
const saved = document.getElementById("run")?.textContent ?? "";
if (location.hash === "" && saved !== "") history.replaceState(null, "", `#${saved}`);
mountPage("solo", <SoloEntry first={null} />);
