import type { SoloState } from "@/lib/tools/solo/desk";
import { SoloEntry } from "../_solo/solo-entry";
import { mountPage } from "./show";

// The initial state of the default run is computed at build time.
const { first = "null" } = document.getElementById("page")?.dataset ?? {};
mountPage("solo", <SoloEntry first={JSON.parse(first) as SoloState | null} />);
