import { fileURLToPath } from "node:url";

/** @type {import("next").NextConfig} */
export default {
  reactStrictMode: true,
  poweredByHeader: false,
  // `npm run dev` would otherwise write instruction files for coding tools into the repository.
  agentRules: false,
  // Disables streamed metadata, which could arrive after a seat has set its own title.
  htmlLimitedBots: /.*/,
  // The installation may be read-only: no image cache and no route cache on disk.
  images: { unoptimized: true },
  experimental: {
    isrFlushToDisk: false,
    // By default a build queries the npm registry for advisories and may prompt to upgrade.
    agentUpgrade: false,
  },
  // `next build` rewrites tsconfig.json unless that has `incremental` and includes both `.next` type folders.
  // `npm test` checks the types of the whole repository; a user's first start need not wait for it.
  typescript: { ignoreBuildErrors: true },
  turbopack: {
    root: fileURLToPath(new URL(".", import.meta.url)),
    // Node's Buffer, 7 KB of gzip, would come along for branches of lib0 that no browser takes.
    resolveAlias: { "next/dist/compiled/buffer": { browser: "./app/no-buffer.ts" } },
    rules: {
      "**/fflate/esm/browser.js": { loaders: ["./server/build/trim-fflate.cjs"] },
      "**/zod/mini/index.js": { loaders: ["./server/build/flatten-zod.cjs"] },
    },
  },
};
