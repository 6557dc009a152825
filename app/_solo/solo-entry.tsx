"use client";
import { useEffect, useState, useSyncExternalStore } from "react";
import type { SoloState } from "@/lib/tools/solo/desk";
import { firstRun } from "@/lib/tools/solo/first-run";
import { Button } from "../_kit/button";
import { later } from "../_kit/later";
import { MessagePage } from "../_kit/message-page";
import { trimLink } from "../_kit/trim-link";
import { wakeDesk } from "./desk";
import type { SharedMoment } from "./link";
import { SoloPage } from "./solo-page";
import { Waking } from "./waking";

const Stories = later(async () => (await import("./behind")).Stories, <Waking />);
const Rehearsal = later(async () => (await import("../_replay/rehearsal")).NamedRehearsal, <Waking />);

/** An empty `scenario` parameter selects the scenario list. `lesson` selects a rehearsal with bots. */
function wanted(search: string) {
  const asked = new URLSearchParams(trimLink(search));
  const [scenario, lesson] = [asked.get("scenario"), asked.get("lesson")];
  return {
    scenario,
    lesson,
    act: asked.get("act"),
    isRun: lesson === null && scenario !== "",
    isEmbedded: asked.has("embed"),
  };
}

// Starts the simulator's Worker early: it loads while the page does.
if (typeof window !== "undefined" && wanted(location.search).isRun) wakeDesk();

type Opened = { readonly place: SharedMoment } | { readonly problem: string };

const never = () => () => {};

/**
 * Opens a shared run, a bundled scenario or the default run. The URL is read on the client because the page may be a
 * static file. `first` is the default run's precomputed initial state.
 */
export function SoloEntry({ first }: { readonly first: SoloState | null }) {
  const search = useSyncExternalStore(
    never,
    () => location.search,
    () => null,
  );
  if (search === null) return <Waking />;
  const { scenario, lesson, act, isRun, isEmbedded } = wanted(search);
  if (lesson !== null) return <Rehearsal lesson={lesson} act={act} />;
  if (!isRun) return <Stories />;
  return <OneRun scenario={scenario} isEmbedded={isEmbedded} first={first} />;
}

function OneRun({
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
    if (!isFresh(scenario)) void placeWanted(scenario).then(setOpened);
  }, [scenario]);
  if (opened === null) return <Waking />;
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
async function placeWanted(name: string | null): Promise<Opened> {
  const { placeIn, readPlace } = await import("./behind");
  if (name === null || location.hash.length > 1) {
    const read = await placeIn(location.hash.slice(1));
    return read.ok ? { place: read.value } : { problem: read.error };
  }
  const { scenarioNamed } = await import("@/lib/scenario/bundled/all");
  const found = scenarioNamed(name);
  if (found === undefined) return { problem: `There is no scenario called ${name.slice(0, 60)}.` };
  const read = readPlace(found.scenario, 0);
  return read.ok ? { place: read.value } : { problem: read.error };
}
