// Every access to localStorage throws in a browser that blocks site data, and writes throw when it is full.

/** A student's work. What the browser refuses of it stays in memory, so that it can still be handed in. */
export const progressKinds = ["merge", "solved", "challenge", "design", "student", "act"] as const;
export type DraftKind = "lesson" | (typeof progressKinds)[number];

export const draftKey = (kind: DraftKind, id: string) => `faultline:draft:${kind}:${id}`;
const isProgress = (key: string) => progressKinds.some((kind) => key.startsWith(draftKey(kind, "")));

/** The JSON text of refused progress, by key. It hides an older stored value, and lasts as long as the document. */
const unsaved = new Map<string, string>();
const listeners = new Set<() => void>();
let progressVersion = 0;

export function draftIds(kind: DraftKind): readonly string[] {
  const prefix = draftKey(kind, "");
  return [...new Set([...storedKeys(), ...unsaved.keys()])]
    .filter((key) => key.startsWith(prefix))
    .map((key) => key.slice(prefix.length));
}

function storedKeys(): readonly string[] {
  try {
    return Object.keys(localStorage);
  } catch {
    return [];
  }
}

/** Null if the item is absent or unreadable. */
export function readItem(key: string): unknown {
  try {
    return JSON.parse(unsaved.get(key) ?? localStorage.getItem(key) ?? "null");
  } catch {
    return null;
  }
}

/** Null removes the item. Returns false if the write is lost, which never happens to progress. */
export function writeItem(key: string, value: object | null): boolean {
  const text = value && JSON.stringify(value);
  const isStored = store(key, text);
  if (!isProgress(key)) return isStored;
  if (isStored || text === null) unsaved.delete(key);
  else unsaved.set(key, text);
  notify();
  return true;
}

function store(key: string, text: string | null): boolean {
  try {
    if (text === null) localStorage.removeItem(key);
    else localStorage.setItem(key, text);
    return true;
  } catch {
    return false;
  }
}

/** Whether closing this page would lose progress. */
export const hasUnsavedProgress = () => unsaved.size > 0;

/** Changes whenever the progress may have. */
export const currentProgressVersion = () => progressVersion;

function notify(): void {
  progressVersion += 1;
  for (const listener of listeners) listener();
}

/** Reports writes by this tab and by others. Returns an unsubscribe function. */
export function subscribeToProgress(listener: () => void): () => void {
  // These outlive the subscription, as the version does. A page in the back-forward cache misses `storage` events.
  addEventListener("storage", notify);
  addEventListener("pageshow", notify);
  listeners.add(listener);
  return () => listeners.delete(listener);
}
