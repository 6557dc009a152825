import type { Json } from "../kernel/json";

/** Unwraps `{siblings: [...]}`, the representation of an unresolved conflict. Null for any other value. */
export function siblingValuesOf(value: Json | undefined): readonly Json[] | null {
  if (typeof value !== "object" || value === null || Array.isArray(value)) return null;
  const { siblings } = value as { readonly siblings?: Json };
  return Array.isArray(siblings) ? siblings : null;
}
