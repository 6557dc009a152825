"use client";
import { type FormEvent, useState } from "react";
import { useCreateLab } from "@/app/_shared/join/start-lesson";
import { Button } from "@/app/_shared/ui/button";
import { TextField } from "@/app/_shared/ui/field";
import { defaultPreset, presets } from "@/lib/scenario/presets/all";
import { PresetDescription, PresetField } from "./preset-field";

/** Form that creates a lab without a lesson from a preset and a number of sites. */
export function CreateForm() {
  const [title, setTitle] = useState("");
  const [preset, setPreset] = useState(defaultPreset);
  const [sites, setSites] = useState<string | null>(null);
  const { isBusy, create, problem, keyField } = useCreateLab();
  const defaultSites = presets.find(({ name }) => name === preset)?.sites ?? 3;

  function submit(event: FormEvent): void {
    event.preventDefault();
    const trimmedTitle = title.trim();
    const request = { preset, sites: Number(sites ?? defaultSites) };
    void create(trimmedTitle === "" ? request : { ...request, title: trimmedTitle });
  }

  return (
    <form onSubmit={submit}>
      <PresetField label="System" name={preset} onChange={setPreset} />
      <PresetDescription name={preset} />
      <p className="mt-1 text-note text-muted">You can change the system while the lab runs.</p>
      <div className="mt-4 grid grid-cols-[minmax(0,1fr)_9rem] gap-3">
        <TextField
          label="Title (optional)"
          maxLength={80}
          placeholder="Databases, week 6"
          autoCapitalize="sentences"
          value={title}
          onChange={(event) => setTitle(event.target.value)}
        />
        <TextField
          label="Cities per cluster"
          type="number"
          min={1}
          max={40}
          required
          value={sites ?? String(defaultSites)}
          onChange={(event) => setSites(event.target.value)}
        />
      </div>
      <p className="mt-1.5 text-caption text-muted">
        Each student runs one city. When a cluster is full, the next student starts a new one.
      </p>
      {keyField && <div className="mt-4">{keyField}</div>}
      <Button type="submit" tone="main" size="large" className="mt-4 w-full sm:w-auto" disabled={isBusy}>
        {isBusy ? "Creating…" : "Create the lab"}
      </Button>
      <p role="alert" className="mt-2 min-h-6">
        {problem}
      </p>
    </form>
  );
}
