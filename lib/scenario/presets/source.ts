/**
 * Where a reader can check a claim: pages or files, in the version for which the claim holds. What has none, such as
 * the manual of a managed service, has the month in which it was read.
 */
export type Source = { readonly of: string; readonly pages: string } & (
  | { readonly version: string }
  | { readonly readIn: `${Month} 20${number}` }
);
type Month = "August" | "December";

/** "PostgreSQL 18: libpq, connection strings". */
export function sourceWords(source: Source): string {
  if ("version" in source) return `${source.of} ${source.version}: ${source.pages}`;
  return `${source.of}, accessed ${source.readIn}: ${source.pages}`;
}
