"use client";
import { type ReactNode, useCallback, useEffect, useState } from "react";
import type { Lesson } from "@/lib/teaching/lesson/schema";
import { type CreatedLab, createLab, type NewLabRequest } from "../lab/api";
import { openWithKey } from "../lab/console-key";
import { findCreateKey } from "../lab/create-key";
import { Button } from "../ui/button";
import { TextField } from "../ui/field";
import { Modal } from "../ui/modal";
import { useHydrated } from "../ui/use-hydrated";

/** Button that creates a lab for a lesson and opens its console. The caller styles it. */
export function StartLesson({
  lesson,
  className,
  children,
}: {
  /** A bundled lesson's id, or a complete lesson. Null for a lab without one. */
  readonly lesson: string | Lesson | null;
  readonly className: string;
  readonly children: ReactNode;
}) {
  const { isBusy, create, problem, keyField, dismiss } = useCreateLab();
  const request: NewLabRequest = lesson === null ? { oneCluster: true } : { lesson };
  const alert = problem !== null && (
    <p role="alert" className="mt-1 text-note">
      {problem}
    </p>
  );
  return (
    <>
      <button type="button" disabled={isBusy} onClick={() => void create(request)} className={className}>
        {children}
      </button>
      {keyField ? (
        <Modal title="Start a lab" onClose={dismiss}>
          {alert}
          <form
            className="mt-3 grid gap-3 text-left"
            onSubmit={(event) => {
              event.preventDefault();
              void create(request);
            }}
          >
            {keyField}
            <div className="flex justify-end gap-2">
              <Button onClick={dismiss}>Cancel</Button>
              <Button type="submit" tone="main" disabled={isBusy}>
                Start
              </Button>
            </div>
          </form>
        </Modal>
      ) : (
        alert
      )}
    </>
  );
}

/** `create` passes the new lab to `open`, by default opening its console, or sets `problem` to a user-facing error. */
type CreateLabState = {
  readonly isBusy: boolean;
  readonly create: (request: NewLabRequest, open?: (lab: CreatedLab) => void) => Promise<void>;
  readonly problem: string | null;
  /** The server key input, present once the server has demanded a key. */
  readonly keyField: ReactNode;
  /** Clears the problem and the key input. */
  readonly dismiss: () => void;
};

export function openConsole(lab: CreatedLab): void {
  openWithKey(`/console/${lab.code}`, lab);
}

export function useCreateLab(): CreateLabState {
  const [serverKey, setServerKey] = useState("");
  const [needsKey, setNeedsKey] = useState(false);
  const [problem, setProblem] = useState<string | null>(null);
  const [isBusy, setBusy] = useState(false);
  const isHydrated = useHydrated();
  useEffect(() => {
    // Back from the console can restore this page as it was left, with its button disabled.
    const onShow = (event: PageTransitionEvent) => event.persisted && setBusy(false);
    addEventListener("pageshow", onShow);
    return () => removeEventListener("pageshow", onShow);
  }, []);
  const dismiss = useCallback(() => {
    setServerKey("");
    setNeedsKey(false);
    setProblem(null);
  }, []);

  async function create(request: NewLabRequest, open = openConsole): Promise<void> {
    setBusy(true);
    const key = await findCreateKey(serverKey);
    const created = await createLab(request, key);
    if (created.ok) return open(created.value);
    const { code, message } = created.error;
    if (code === "UNAUTHORIZED" || (code === "FORBIDDEN" && key !== "")) setNeedsKey(true);
    setProblem(
      code === "UNAUTHORIZED" ? "Creating a lab from this device requires the server key." : message,
    );
    setBusy(false);
  }

  const keyField = needsKey && (
    <TextField
      label="Server key"
      hint="Ask the server’s administrator. If that is you, paste your CREATE_KEY, or the link that “faultline key” shows."
      type="password"
      autoComplete="current-password"
      autoFocus
      required
      value={serverKey}
      onChange={(event) => setServerKey(event.target.value)}
    />
  );
  return { isBusy: isBusy || !isHydrated, create, problem, keyField, dismiss };
}
