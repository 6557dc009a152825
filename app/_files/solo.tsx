import type { SoloState } from "@/lib/tools/solo/desk";
import { SoloEntry } from "../_solo/solo-entry";
import { show } from "./show";

// The first picture of a fresh run was simulated when the page was built.
const { first = "null" } = document.getElementById("page")?.dataset ?? {};
show("solo", <SoloEntry first={JSON.parse(first) as SoloState | null} />);
