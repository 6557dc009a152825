/** Stores an immutable value as the edits that led to it. Unchanged parts are skipped by identity. */

import { z } from "zod";
import { isContainer } from "../../lib/kernel/changes";

/** Sets the member at `path`, or removes it if there is no `value`. */
export const editSchema = z.object({ path: z.array(z.string()), value: z.unknown().optional() });
export type Edit = z.infer<typeof editSchema>;

export function diff(before: unknown, after: unknown, path: string[] = []): Edit[] {
  if (Object.is(before, after)) return [];
  if (!isContainer(before) || !isContainer(after) || !canGrowInto(before, after))
    return [{ path, value: after }];
  const names = new Set([...Object.keys(before), ...Object.keys(after)]);
  return [...names].flatMap((name) => diff(before[name], after[name], [...path, name]));
}

function canGrowInto(before: object, after: object): boolean {
  if (!Array.isArray(before)) return !Array.isArray(after);
  return Array.isArray(after) && after.length >= before.length;
}

export function applyEdit<Value>(before: Value, { path: [name, ...path], value }: Edit): Value {
  if (name === undefined) return value as Value;
  const { [name]: member, ...others } = before as Readonly<Record<string, unknown>>;
  const edited = applyEdit(member, { path, value });
  if (Array.isArray(before)) return before.toSpliced(Number(name), 1, edited) as Value;
  return (edited === undefined ? others : { ...before, [name]: edited }) as Value;
}
