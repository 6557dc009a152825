import { StrictMode } from "react";
import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";
// Imported eagerly, so that no screenshot lacks the land outlines.
import "@/app/_shared/map/land";
import { classSizeStates } from "./class-size-states";
import { consoleStates } from "./console-states";
import { experimentStates } from "./experiment-states";
import { homeStates } from "./home-states";
import { mapStates } from "./map-states";
import type { PageState } from "./page-state";
import { pollStates } from "./poll-states";
import { pagesWith, type TeacherTexts } from "./projector-limits";
import { reportStates } from "./report-states";
import { screenStates } from "./screen-states";
import { seatStates } from "./seat-states";
import { takeawayStates } from "./takeaway-states";

/** Every state that `npm run pictures` shows. Each page has its own file of states. */
const states: readonly PageState[] = [
  ...homeStates,
  ...consoleStates,
  ...mapStates,
  ...screenStates,
  ...experimentStates,
  ...takeawayStates,
  ...seatStates,
  ...pollStates,
  ...reportStates,
  ...classSizeStates,
];

const container = document.getElementById("root");
const root = container === null ? null : createRoot(container);

/** Mounts a state in place of the previous one. */
function show(name: string): void {
  const state = states.find((each) => each.name === name);
  flushSync(() => root?.render(<StrictMode key={name}>{state?.draw()}</StrictMode>));
}

function showWithTexts(page: string, texts: TeacherTexts): void {
  flushSync(() => root?.render(<StrictMode key={page}>{pagesWith(texts)[page]}</StrictMode>));
}

/** The API that tests call. `?state=screen-rift` selects the initial state. */
Object.assign(window, { states: states.map(({ name, on }) => ({ name, on })), show, showWithTexts });
show(new URLSearchParams(location.search).get("state") ?? "");
