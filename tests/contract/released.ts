import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";

/**
 * Releases with fixtures in `released/COMMIT/`, recorded by running them. When you change a format, add the previous
 * version's fixture in the same commit.
 */
export const releases = [
  "26d15ec",
  "a6d858f",
  "b94e576",
  "0e7dd0a",
  "32f9329",
  "64473bf",
  "e1af89b0",
  "179875f8",
  "4f7835f1",
] as const;
export type Release = (typeof releases)[number];

/** `first` and every later release, for fixtures that earlier releases lack. */
export const releasesSince = (first: Release): readonly Release[] => releases.slice(releases.indexOf(first));

export function released<T>(release: Release, file: string): T {
  return JSON.parse(releasedFile(release, `${file}.json`).toString("utf8")) as T;
}

export function releasedFile(release: Release, name: string): Buffer {
  return gunzipSync(readFileSync(new URL(`./released/${release}/${name}.gz`, import.meta.url)));
}

/** A read-only `localStorage` or `sessionStorage` with the recorded items. */
export function storageWith(items: Readonly<Record<string, string>>): Pick<Storage, "getItem"> {
  return Object.assign(Object.create({ getItem: (key: string) => items[key] ?? null }), items);
}
