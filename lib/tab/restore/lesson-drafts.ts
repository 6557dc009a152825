/** Earlier releases kept all lessons in one `localStorage` item, and not one draft in each. */

const listKey = "faultline-lessons";

type ListedLesson = { readonly id: string; readonly lesson: unknown };
type ReadItem = (key: string) => unknown;

function readList(readItem: ReadItem): readonly ListedLesson[] {
  const list = readItem(listKey);
  return Array.isArray(list) ? list.filter((entry) => typeof entry?.id === "string") : [];
}

/** The listed lessons as drafts that were never saved. A draft in `savedIds` hides the lesson that it was edited from. */
export function restoreLessonDrafts(readItem: ReadItem, savedIds: readonly string[]) {
  return readList(readItem).flatMap(({ id, lesson }) =>
    savedIds.includes(id) ? [] : [{ id, revision: null, lesson }],
  );
}

export function forgetRestoredLesson(
  id: string,
  readItem: ReadItem,
  writeItem: (key: string, value: object) => void,
): void {
  const list = readList(readItem);
  const others = list.filter((entry) => entry.id !== id);
  if (others.length < list.length) writeItem(listKey, others);
}
