"use client";
import { type DragEvent, useCallback, useEffect, useState } from "react";
import { readTrace } from "@/app/_shared/lab/api";
import { LabUnavailable } from "@/app/_shared/lab/lab-ended";
import { readRecordings } from "@/app/_shared/lab/records";
import { type RecordingSource, Recordings } from "@/app/_shared/replay/recordings";
import { Button, buttonClass } from "@/app/_shared/ui/button";
import { LessonLanguage } from "@/app/_shared/ui/lesson-language";
import { MessagePage } from "@/app/_shared/ui/message-page";
import { trimLink } from "@/app/_shared/ui/trim-link";
import { useHydrated } from "@/app/_shared/ui/use-hydrated";
import type { Result } from "@/lib/kernel/result";
import type { ApiError } from "@/lib/protocol/lab/api-error";

type Chosen = { readonly title: string; readonly recordings: readonly RecordingSource[] };

/** The replay page. Opens a dropped or selected file locally, without uploading it. */
export function ReplayEntry() {
  const [chosen, setChosen] = useState<Chosen | null>(null);
  const isHydrated = useHydrated();
  function open(file: File | undefined): void {
    if (file === undefined) return;
    const read = () => Promise.resolve({ ok: true, value: file } as const);
    setChosen({ title: file.name, recordings: [{ name: file.name, read }] });
  }
  const drop = {
    onDragOver: (event: DragEvent) => event.preventDefault(),
    onDrop: (event: DragEvent) => {
      event.preventDefault();
      open(event.dataTransfer.files[0]);
    },
  };
  if (chosen !== null) return <Recordings {...chosen} onClose={() => setChosen(null)} />;
  return (
    <div {...drop}>
      <MessagePage
        title="Replay"
        actions={
          <>
            <label className="inline-flex min-h-13 cursor-pointer items-center rounded-[0.875rem] bg-text px-5 font-strong text-canvas has-focus-visible:outline-2 has-focus-visible:outline-offset-2 has-focus-visible:outline-accent">
              Choose a file
              <input
                type="file"
                disabled={!isHydrated}
                className="sr-only"
                onChange={({ target }) => {
                  open(target.files?.[0]);
                  target.value = "";
                }}
              />
            </label>
            <Button size="large" disabled={!isHydrated} onClick={() => setChosen(sampleClass)}>
              Watch a sample class
            </Button>
          </>
        }
      >
        <p>Drop a file here: a trace, a report, a scenario or a Jepsen history. Nothing is uploaded.</p>
      </MessagePage>
    </div>
  );
}

/** Two sample acts with eight sites, for visitors who have no recording. */
const sampleClass: { readonly title: string; readonly recordings: readonly RecordingSource[] } = {
  title: "A class of eight",
  recordings: [
    { name: "The primary crashes", read: () => read(new URL("./leader-dies.jsonl.gz", import.meta.url)) },
    { name: "A network partition", read: () => read(new URL("./room-splits.jsonl.gz", import.meta.url)) },
  ],
};

async function read(url: URL): Promise<Result<Blob, string>> {
  const response = await fetch(url).catch(() => null);
  if (response?.ok !== true)
    return { ok: false, error: "The recording could not be downloaded. Please try again." };
  return { ok: true, value: await response.blob() };
}

type ClassRecordings = {
  readonly title: string;
  readonly lang?: string | undefined;
  readonly recordings: readonly RecordingSource[];
  readonly first: number;
};

/** Replays a recorded class act by act. The URL fragment holds the access token. */
export function ClassEntry({ code }: { readonly code: string }) {
  const [found, setFound] = useState<ClassRecordings | ApiError | null>(null);
  const close = useCallback(() => location.reload(), []);
  useEffect(() => {
    const token = trimLink(location.hash).slice(1).split("&")[0] ?? "";
    void readRecordings(code, token).then((read) => {
      if (!read.ok) return setFound(read.error);
      const { title, lang, runs } = read.value;
      const recordings = runs.map(
        ({ name, system, pod }): RecordingSource => ({
          name: system ?? name,
          read: async () => {
            const trace = await readTrace(code, token, pod);
            return trace.ok ? trace : { ok: false, error: trace.error.message };
          },
        }),
      );
      // Without a lesson, the first run is often just the wait before the teacher chose a system.
      const first = runs.some(({ system }) => system !== undefined) ? runs.length - 1 : 0;
      setFound({ title, lang, recordings, first });
    });
  }, [code]);
  if (found === null) {
    return (
      <MessagePage title="Replay">
        <p role="status">Loading the recordings…</p>
      </MessagePage>
    );
  }
  if ("message" in found) return <NotFound error={found} />;
  if (found.recordings.length === 0) {
    return (
      <MessagePage title="Nothing has been recorded yet">
        <p>Come back when the class has played its first act.</p>
      </MessagePage>
    );
  }
  const { lang, ...recorded } = found;
  return (
    <LessonLanguage lang={lang}>
      <Recordings {...recorded} onClose={close} />
    </LessonLanguage>
  );
}

function NotFound({ error }: { readonly error: ApiError }) {
  if (error.code !== "UNAUTHORIZED" && error.code !== "FORBIDDEN") return <LabUnavailable error={error} />;
  return (
    <MessagePage
      title="This replay link is incomplete"
      actions={
        <a href="/replay" className={buttonClass("main", "normal")}>
          Open a file instead
        </a>
      }
    >
      <p>The part after # is missing or wrong. Ask the sender for the full link.</p>
    </MessagePage>
  );
}
