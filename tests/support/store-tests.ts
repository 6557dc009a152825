/** Vitest's arguments for the tests of the SQLite store, which must pass on every driver and system. */
export const storeTestArgs = [
  ...["node_modules/vitest/vitest.mjs", "run", "-c", "tests/vitest.config.ts"],
  ...["store-files", "migration", "full-disk", "erasure"].map((name) => `tests/server/${name}.test.ts`),
  ...["lab-store", "released-backups", "released-classes"].map((name) => `tests/contract/${name}.test.ts`),
];
