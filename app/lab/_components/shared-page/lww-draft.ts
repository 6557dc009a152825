import type { Seat } from "@/lib/session/view-model";

/** The last-write-wins version of the shared page, including local edits that are not yet stored. */
export type LwwDraft = {
  readonly read: () => string;
  readonly subscribe: (listener: () => void) => () => void;
  readonly write: (text: string) => void;
};

const debounceMs = 400;
/** How long to wait for a write to appear in the store before reverting to the stored value. */
const writeTimeoutMs = 2_000;

/**
 * Debounces keystrokes into a write of the whole value, like a form with autosave. The draft is shown optimistically
 * until the stored value changes, and discarded if the write times out.
 */
export function createLwwDraft(seat: Seat): LwwDraft {
  const listeners = new Set<() => void>();
  let draft: { readonly text: string; readonly over: string } | null = null;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let isSubmitted = false;

  function storedText(): string {
    const view = seat.store.get();
    return view.phase === "running" && view.part === "site" ? view.page.lwwText : "";
  }
  function notify(): void {
    for (const listener of listeners) listener();
  }
  function discardDraft(): void {
    draft = null;
    notify();
  }
  function save(): void {
    if (draft === null) return;
    isSubmitted = true;
    draft = { text: draft.text, over: storedText() };
    seat.writeLwwPage(draft.text);
    timer = setTimeout(discardDraft, writeTimeoutMs);
  }
  function read(): string {
    if (draft !== null && isSubmitted && storedText() !== draft.over) draft = null;
    return draft?.text ?? storedText();
  }
  return {
    read,
    subscribe(listener) {
      listeners.add(listener);
      const unsubscribe = seat.store.subscribe(listener);
      return () => {
        listeners.delete(listener);
        unsubscribe();
      };
    },
    write(text) {
      draft = { text, over: storedText() };
      isSubmitted = false;
      clearTimeout(timer);
      timer = setTimeout(save, debounceMs);
      notify();
    },
  };
}
