"use client";
import { useEffect, useState, useSyncExternalStore } from "react";
import { flushSync } from "react-dom";
import type { SharedMoment } from "@/app/_shared/player/run-link";
import { SimulationLoading } from "@/app/_shared/player/simulation-loading";
import { preloadSoloWorker } from "@/app/_shared/player/solo-client";
import { SoloPage } from "@/app/_shared/player/solo-page";
import { Button } from "@/app/_shared/ui/button";
import { isDataFragment } from "@/app/_shared/ui/fragment";
import { lazyComponent } from "@/app/_shared/ui/lazy-component";
import { MessagePage } from "@/app/_shared/ui/message-page";
import { trimLink } from "@/app/_shared/ui/trim-link";
import type { SoloState } from "@/lib/simulator/playback/controller";
import { firstRun } from "@/lib/simulator/playback/first-run";

const ScenarioListPage = lazyComponent(
  async () => (await import("@/app/_shared/player/deferred-chunk")).ScenarioListPage,
  <SimulationLoading />,
);
const Rehearsal = lazyComponent(
  async () => (await import("@/app/_shared/replay/rehearsal")).NamedRehearsal,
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

type Opened = { readonly moment: SharedMoment } | { readonly problem: string };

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
  if (!isRun) return <ScenarioListPage />;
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
  const [opened, setOpened] = useState<Opened | null>(() =>
    isFresh(scenario, location.hash) ? fresh : null,
  );
  useEffect(() => {
    const load = (hash: string) => void loadRequestedRun(scenario, hash).then(setOpened);
    function follow({ newURL }: HashChangeEvent): void {
      const { hash } = new URL(newURL);
      if (hash !== "" && !isSharedRun(hash)) return;
      // Closes the old run at once, or it would save itself over the new address.
      flushSync(() => setOpened(null));
      load(hash);
    }
    if (!isFresh(scenario, location.hash)) load(location.hash);
    addEventListener("hashchange", follow);
    return () => removeEventListener("hashchange", follow);
  }, [scenario]);
  if (opened === null) return <SimulationLoading />;
  if ("moment" in opened)
    return (
      <SoloPage moment={opened.moment} first={opened === fresh ? first : null} isEmbedded={isEmbedded} />
    );
  return (
    <MessagePage title="This run cannot be opened">
      <p>{opened.problem}</p>
      <Button tone="main" onClick={() => setOpened(fresh)}>
        Start a new run
      </Button>
    </MessagePage>
  );
}

const fresh: Opened = { moment: { scenario: firstRun, atMs: 0 } };
const isSharedRun = (hash: string) => isDataFragment(hash.slice(1));
const isFresh = (name: string | null, hash: string) => name === null && !isSharedRun(hash);

/** Imports the decoder and validator on demand, since the default run needs neither. */
async function loadRequestedRun(name: string | null, hash: string): Promise<Opened> {
  const { decodeRunLink, parseSharedMoment } = await import("@/app/_shared/player/deferred-chunk");
  if (isSharedRun(hash)) {
    const read = await decodeRunLink(hash.slice(1));
    return read.ok ? { moment: read.value } : { problem: read.error };
  }
  if (name === null) return fresh;
  const { findBundledScenario } = await import("@/lib/simulator/scenario/bundled/all");
  const found = findBundledScenario(name);
  if (found === undefined) return { problem: `There is no scenario called ${name.slice(0, 60)}.` };
  const read = parseSharedMoment(found.scenario, 0);
  return read.ok ? { moment: read.value } : { problem: read.error };
}
