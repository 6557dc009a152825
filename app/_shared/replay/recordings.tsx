"use client";
import { useEffect, useState } from "react";
import { err, type Result } from "@/lib/kernel/result";
import type { Script } from "@/lib/simulator/playback/scripts";
import type { Act } from "@/lib/teaching/lesson/schema";
import { SimulationLoading } from "../player/simulation-loading";
import { Button } from "../ui/button";
import { lazyComponent } from "../ui/lazy-component";
import { useLessonTextAttributes } from "../ui/lesson-language";
import { MessagePage } from "../ui/message-page";
import { type OpenFile, openReplay } from "./open-replay";
import { LoadingRecording, Recording } from "./recording";
import { Verdicts } from "./verdicts";

const SoloPage = lazyComponent(
  async () => (await import("../player/solo-page")).SoloPage,
  <SimulationLoading />,
);

/** A recording that is loaded on demand. */
export type RecordingSource = {
  readonly name: string;
  readonly takeaway?: Act["takeaway"];
  readonly read: () => Promise<Result<Blob, string>>;
};

/** An act may be run again, and a system may be tried twice. */
export function numberRepeats(names: readonly string[]): readonly string[] {
  return names.map((name, i) => {
    const run = names.slice(0, i + 1).filter((each) => each === name).length;
    return run === 1 && names.lastIndexOf(name) === i ? name : `${name} (run ${run})`;
  });
}

/** Loads and shows one of several recordings, with a selector for the others. */
export function Recordings({
  title,
  recordings,
  first = 0,
  back,
  onClose,
}: {
  readonly title: string;
  readonly recordings: readonly RecordingSource[];
  readonly first?: number;
  /** Label of the close button, when there is a page to return to. */
  readonly back?: string | undefined;
  readonly onClose: () => void;
}) {
  const langAttributes = useLessonTextAttributes();
  const [chosen, setChosen] = useState(first);
  const [opened, setOpened] = useState<Result<OpenFile, string> | null>(null);
  const [sandboxScript, setSandboxScript] = useState<Script | null>(null);
  useEffect(() => {
    let isCurrent = true;
    let file: OpenFile | null = null;
    setOpened(null);
    async function open(): Promise<void> {
      const read = (await recordings[chosen]?.read()) ?? err("The recording was not found.");
      const found = read.ok ? await openReplay(read.value, (error) => setOpened(err(error))) : read;
      file = found.ok ? found.value : null;
      if (isCurrent) setOpened(found);
      else file?.close();
    }
    void open();
    return () => {
      isCurrent = false;
      file?.close();
    };
  }, [recordings, chosen]);

  if (sandboxScript !== null) {
    return (
      <SoloPage
        moment={{ scenario: sandboxScript, atMs: 0 }}
        isEmbedded={false}
        onBack={() => setSandboxScript(null)}
      />
    );
  }
  if (opened === null) return <LoadingRecording title={title} />;
  if (!opened.ok) {
    return (
      <MessagePage
        title="This recording cannot be opened"
        actions={
          <Button tone="main" onClick={onClose}>
            {back ?? "Open another file"}
          </Button>
        }
      >
        <p role="alert">{opened.error}</p>
      </MessagePage>
    );
  }
  const { shown, run } = opened.value;
  if (shown.is === "scenario") {
    return <SoloPage moment={{ scenario: shown.scenario, atMs: 0 }} isEmbedded={false} onBack={onClose} />;
  }
  if (shown.is === "history")
    return <Verdicts lines={shown.lines} truncatedLine={shown.truncatedLine} onClose={onClose} />;
  return (
    <Recording
      key={chosen}
      replay={shown.replay}
      truncatedLine={shown.truncatedLine}
      run={run}
      title={title}
      takeaway={recordings[chosen]?.takeaway}
      onPlay={setSandboxScript}
      others={
        <>
          {recordings.length > 1 && (
            <select
              aria-label="Act"
              value={chosen}
              className="min-h-11 max-w-72 rounded-[0.875rem] bg-surface px-3 font-city inset-ring-[1.5px] inset-ring-outline"
              onChange={({ target }) => setChosen(Number(target.value))}
            >
              {numberRepeats(recordings.map(({ name }) => name)).map((name, i) => (
                <option key={name} value={i} {...langAttributes}>
                  {name}
                </option>
              ))}
            </select>
          )}
          {(back !== undefined || recordings.length === 1) && (
            <Button onClick={onClose}>{back ?? "Open another file"}</Button>
          )}
        </>
      }
    />
  );
}
