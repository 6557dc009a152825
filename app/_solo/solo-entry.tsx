"use client";
import { useEffect, useState, useSyncExternalStore } from "react";
import type { SoloState } from "@/lib/tools/solo/desk";
import { firstRun } from "@/lib/tools/solo/first-run";
import { Button } from "../_kit/button";
import { lazyComponent } from "../_kit/later";
import { MessagePage } from "../_kit/message-page";
import { trimLink } from "../_kit/trim-link";
import { preloadSoloWorker } from "./desk";
import type { SharedMoment } from "./link";
import { SoloPage } from "./solo-page";
import { SimulationLoading } from "./waking";

const Stories = lazyComponent(async () => (await import("./behind")).ScenarioListPage, <SimulationLoading />);
const Rehearsal = lazyComponent(
  async () => (await import("../_replay/rehearsal")).NamedRehearsal,
  <SimulationLoading />,
);

/** An empty `scenario` parameter selects the scenario list. `lesson` selects a rehearsal with bots. */
function parseQuery(search: string) {
  const params = new URLSearchParams(trimLink(search));
  const [scenario, lesson] = [params.get("scenario"), params.get("lesson")];
  return {
    scenario,
    lesson,
    act: params.get("act"),
    isRun: lesson === null && scenario !== "",
    isEmbedded: params.has("embed"),
  };
}

// Starts the simulator's Worker early: it loads while the page does.
if (typeof window !== "undefined" && parseQuery(location.search).isRun) preloadSoloWorker();

type Opened = { readonly place: SharedMoment } | { readonly problem: string };

const subscribeToNothing = () => () => {};

/**
 * Opens a shared run, a bundled scenario or the default run. The URL is read on the client because the page may be a
 * static file. `first` is the default run's precomputed initial state.
 */
export function SoloEntry({ first }: { readonly first: SoloState | null }) {
  const search = useSyncExternalStore(
    subscribeToNothing,
    () => location.search,
    () => null,
  );
  if (search === null) return <SimulationLoading />;
  const { scenario, lesson, act, isRun, isEmbedded } = parseQuery(search);
  if (lesson !== null) return <Rehearsal lesson={lesson} act={act} />;
  if (!isRun) return <Stories />;
  return <RunLoader scenario={scenario} isEmbedded={isEmbedded} first={first} />;
}

function RunLoader({
  scenario,
  isEmbedded,
  first,
}: {
  readonly scenario: string | null;
  readonly isEmbedded: boolean;
  readonly first: SoloState | null;
}) {
  const [opened, setOpened] = useState<Opened | null>(() => (isFresh(scenario) ? fresh : null));
  useEffect(() => {
    if (!isFresh(scenario)) void loadRequestedRun(scenario).then(setOpened);
  }, [scenario]);
  if (opened === null) return <SimulationLoading />;
  if ("place" in opened)
    return <SoloPage place={opened.place} first={opened === fresh ? first : null} isEmbedded={isEmbedded} />;
  return (
    <MessagePage title="This run cannot be opened">
      <p>{opened.problem}</p>
      <Button tone="strong" onClick={() => setOpened(fresh)}>
        Start a new run
      </Button>
    </MessagePage>
  );
}

const fresh: Opened = { place: { scenario: firstRun, atMs: 0 } };
const isFresh = (name: string | null) => name === null && location.hash.length < 2;

/** Imports the decoder and validator on demand, since the default run needs neither. */
async function loadRequestedRun(name: string | null): Promise<Opened> {
  const { decodeRunLink, parseSharedMoment } = await import("./behind");
  if (name === null || location.hash.length > 1) {
    const read = await decodeRunLink(location.hash.slice(1));
    return read.ok ? { place: read.value } : { problem: read.error };
  }
  const { findBundledScenario } = await import("@/lib/scenario/bundled/all");
  const found = findBundledScenario(name);
  if (found === undefined) return { problem: `There is no scenario called ${name.slice(0, 60)}.` };
  const read = parseSharedMoment(found.scenario, 0);
  return read.ok ? { place: read.value } : { problem: read.error };
}
