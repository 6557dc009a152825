import type { Seat } from "@/lib/session/view-model";

/** The last-write-wins version of the shared page, including local edits that are not yet stored. */
export type LwwDraft = {
  readonly read: () => string;
  readonly subscribe: (listener: () => void) => () => void;
  readonly write: (text: string) => void;
};

const quietMs = 400;
/** How long to wait for a write to appear in the store before reverting to the stored value. */
const patienceMs = 2_000;

/**
 * Debounces keystrokes into a write of the whole value, like a form with autosave. The draft is shown optimistically
 * until the stored value changes, and discarded if the write times out.
 */
export function createLwwDraft(seat: Seat): LwwDraft {
  const listeners = new Set<() => void>();
  let draft: { readonly text: string; readonly over: string } | null = null;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let saved = false;

  function stored(): string {
    const view = seat.store.get();
    return view.phase === "running" && view.part === "site" ? view.page.lwwText : "";
  }
  function tell(): void {
    for (const listener of listeners) listener();
  }
  function giveUp(): void {
    draft = null;
    tell();
  }
  function save(): void {
    if (draft === null) return;
    saved = true;
    draft = { text: draft.text, over: stored() };
    seat.writeLwwPage(draft.text);
    timer = setTimeout(giveUp, patienceMs);
  }
  function read(): string {
    if (draft !== null && saved && stored() !== draft.over) draft = null;
    return draft?.text ?? stored();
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
      draft = { text, over: stored() };
      saved = false;
      clearTimeout(timer);
      timer = setTimeout(save, quietMs);
      tell();
    },
  };
}
