"use client";
import { type Ref, useEffect, useEffectEvent, useMemo, useRef, useState, useSyncExternalStore } from "react";
import { listOf } from "@/lib/protocol/format";
import { limits } from "@/lib/protocol/limits";
import type { Seat, SharedPageView } from "@/lib/session/view-model";
import { createLwwEditor, createMergedEditor, editorLabels } from "./editors";
import { createLwwDraft } from "./lww-draft";

/**
 * The shared page twice: merged by Yjs, and stored as one last-write-wins value. By default, typing in the first
 * also edits the second, so that the two differ only by their merge rule.
 */
export function PagePanes({
  seat,
  page,
  isFrozen,
}: {
  readonly seat: Seat;
  readonly page: SharedPageView;
  readonly isFrozen: boolean;
}) {
  const mergedBox = useRef<HTMLDivElement>(null);
  const lwwBox = useRef<HTMLDivElement>(null);
  const [typesInBoth, setTypesInBoth] = useState(true);
  const [isTooLong, setTooLong] = useState(false);
  const isMirrored = useEffectEvent(() => typesInBoth);
  const draft = useMemo(() => createLwwDraft(seat), [seat]);
  const shared = useSyncExternalStore(seat.store.subscribe, seat.pageDocument);
  // Runs on every render, because a site that has restarted must open its page again.
  useEffect(() => {
    if (!page.ready) seat.openPage();
  });
  useEffect(() => {
    if (shared === null || mergedBox.current === null || lwwBox.current === null) return;
    const options = { draft, onLengthCheck: setTooLong };
    const merged = createMergedEditor(mergedBox.current, { ...options, shared, isMirrored });
    const lww = createLwwEditor(lwwBox.current, options);
    return () => {
      merged.destroy();
      lww.destroy();
    };
  }, [shared, draft]);

  return (
    <>
      <label className="mb-2 flex w-fit items-center gap-2 text-note">
        <input
          type="checkbox"
          checked={typesInBoth}
          onChange={(event) => setTypesInBoth(event.target.checked)}
          className="size-4 shrink-0 accent-accent"
        />
        Copy my typing from the first box to the second
      </label>
      <div className="grid gap-4 md:grid-cols-2">
        <Pane ref={mergedBox} label={editorLabels.merged} readOnlyText={shared === null ? page.text : null}>
          {isFrozen ? "Read-only while the class is paused." : presenceText(page)}
        </Pane>
        <Pane ref={lwwBox} label={editorLabels.lww} readOnlyText={shared === null ? page.lwwText : null}>
          {page.text === page.lwwText ? "The two versions match." : "The two versions differ."}
        </Pane>
      </div>
      <p role="status" className="text-note font-medium">
        {isTooLong &&
          `The page is limited to ${limits.pageChars.toLocaleString("en")} characters, so that edit was not applied.`}
      </p>
    </>
  );
}

function Pane({
  ref,
  label,
  readOnlyText,
  children,
}: {
  readonly ref: Ref<HTMLDivElement>;
  readonly label: string;
  /** Shown while there is no editor. */
  readonly readOnlyText: string | null;
  readonly children: string;
}) {
  return (
    <div className="min-w-0">
      <h3 className="mb-1 text-caption font-medium text-muted">{label}</h3>
      <div
        translate="no"
        className="h-60 resize-y overflow-hidden rounded-lg border border-outline bg-surface font-mono text-base leading-6 outline-offset-2 outline-accent focus-within:outline-2"
      >
        <div ref={ref} className="h-full empty:hidden" />
        {readOnlyText !== null && (
          <textarea
            readOnly
            aria-label={`${label}, read-only`}
            value={readOnlyText}
            className="block size-full resize-none px-3 pt-5 text-muted"
          />
        )}
      </div>
      <p className="mt-1 min-h-5 text-caption text-muted">{children}</p>
    </div>
  );
}

function presenceText({ ready, editors }: SharedPageView): string {
  if (!ready) return "Connecting…";
  return editors.length === 0 ? "Nobody else is editing." : `Also editing: ${listOf(editors)}.`;
}
