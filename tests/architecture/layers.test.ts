import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { posix } from "node:path";
import { expect, test } from "vitest";
import { filesUnder } from "./files";

/** Each folder of `lib` imports only those before it. */
const order = ["kernel", "protocol", "cluster", "analysis", "simulator", "teaching", "tab", "cli"];

const pureFolders = [
  "kernel",
  "protocol",
  ...["clock", "faults", "merge", "engine", "coordinator", "presets", "trace", "runtime"].map(
    (part) => `cluster/${part}`,
  ),
  "analysis",
  "simulator/scenario",
  "teaching/glossary",
  "teaching/lesson",
];

/**
 * What each part may import besides itself, `kernel` and `protocol`. A name is another part without its top folder, or
 * a file of it. Packages come second, where "node:" stands for the built-in modules.
 */
const rules: Readonly<Record<string, readonly [parts: string, packages?: string]>> = {
  kernel: [""],
  protocol: ["", "zod"],
  "cluster/clock": [""],
  "cluster/faults": ["presets/all"],
  "cluster/trace": [""],
  "cluster/presets": ["", "zod"],
  "cluster/merge": ["clock", "yjs"],
  "cluster/quickjs": ["merge", "quickjs-emscripten-core @jitl/quickjs-singlefile-browser-release-sync"],
  "cluster/engine": ["clock merge"],
  "cluster/coordinator": ["clock merge"],
  "cluster/net": ["", "socket.io-client socket.io-parser yjs y-webrtc y-protocols lib0"],
  "cluster/runtime": ["clock merge engine coordinator presets trace net/link net/timing", "fflate"],
  "cluster/site": ["engine net runtime"],
  "analysis/history": ["clock faults merge presets trace"],
  "analysis/checks": ["clock merge trace history"],
  "analysis/diagrams": ["clock faults merge presets trace history results"],
  "analysis/results": ["clock faults merge presets trace history checks"],
  "analysis/watch": ["faults presets trace history results diagrams"],
  "analysis/snapshot": ["clock faults merge coordinator presets trace history diagrams results watch"],
  "simulator/scenario": ["faults presets", "zod"],
  "simulator/sim": [
    "clock faults engine coordinator presets trace runtime net/link net/fault history results snapshot scenario",
  ],
  "simulator/formats": ["presets trace history checks", "@exodus/bytes jschardet jsonc-parser yaml zod"],
  "simulator/playback": [
    "faults presets runtime history checks diagrams results watch snapshot scenario sim formats",
    "zod",
  ],
  "simulator/verify": ["clock faults presets trace scenario sim"],
  "teaching/glossary": [""],
  "teaching/exercise": [""],
  "teaching/exercise/exercise-judge": ["merge scenario sim playback exercise"],
  "teaching/lesson": [
    `faults merge presets scenario exercise glossary diagrams/mechanisms/latency diagrams/mechanisms/pictures
    results/act-metrics results/class-result results/findings results/measures results/sentence watch/pod-watch`,
    "zod",
  ],
  "teaching/lesson/files": ["presets formats lesson", "yaml"],
  "teaching/lesson/outage-strips": ["playback lesson"],
  "teaching/rehearsal": [
    "faults coordinator presets runtime results watch snapshot scenario sim formats playback lesson",
  ],
  "teaching/compare": ["presets runtime history playback"],
  "teaching/challenge": [
    "faults engine presets trace quickjs history results watch scenario sim playback exercise exercise/exercise-judge lesson",
    "zod",
  ],
  tab: ["faults merge engine net runtime site quickjs lesson", "idb socket.io-client zod yjs"],
  cli: [
    "presets quickjs history scenario sim formats playback verify lesson lesson/files rehearsal challenge",
    "node: zod",
  ],
};

const sourcesIn = (...folders: string[]) => folders.flatMap((folder) => filesUnder(folder, /\.tsx?$/));
const sources = sourcesIn("lib", "server", "app", "tests");
const text = new Map(sources.map((file) => [file, readFileSync(file, "utf8")]));

/** A file's imports, as root-relative paths or package names. Read as text: TypeScript 7 has no compiler API. */
function importsOf(file: string): string[] {
  const found = (text.get(file) ?? "").matchAll(/(?:from\s+|import\s*\(\s*|import\s+)"([^"]+)"/g);
  return [...found].map(([, name = ""]) => {
    if (name.startsWith("@/")) return name.slice(2);
    return name.startsWith(".") ? posix.join(file, "..", name) : name;
  });
}

const partOf = (path: string) =>
  Object.keys(rules).findLast((part) => `${path.replace(/\.tsx?$/, "")}/`.startsWith(`lib/${part}/`)) ?? path;

const isLocal = (name: string) => /^(lib|server|app|tests)\//.test(name);

test("relative, aliased and package imports are all recognised", () => {
  expect(importsOf("server/lab-server.ts")).toContain("server/gateway/room-check");
  expect(sourcesIn("app").flatMap(importsOf)).toEqual(expect.arrayContaining(["lib/protocol/ids", "react"]));
});

test("lib's folders depend on each other in order", () => {
  const rankOf = (path: string) => order.indexOf(path.split("/")[1] ?? "");
  expect(sourcesIn("lib").filter((file) => !(partOf(file) in rules))).toEqual([]);
  expect(importsWhere("lib", (file, name) => isLocal(name) && rankOf(name) > rankOf(file))).toEqual([]);
});

test("every part of lib imports only what the table allows", () => {
  function isAllowed(file: string, name: string): boolean {
    const [parts = [], packages = []] = (rules[partOf(file)] ?? []).map((list) => list?.split(/\s+/));
    if (!isLocal(name))
      return packages.some((known) => `${name}/`.startsWith(known === "node:" ? known : `${known}/`));
    if (!name.startsWith("lib/")) return false;
    if ([partOf(file), "kernel", "protocol"].includes(partOf(name))) return true;
    return [`lib/${partOf(name)}`, name].some((path) => parts.includes(path.replace(/^lib\/\w+\//, "")));
  }
  expect(importsWhere("lib", (file, name) => !isAllowed(file, name))).toEqual([]);
});

test("the parts of lib/analysis depend on each other in order, so results never import diagrams", () => {
  const parts = ["history", "checks", "results", "diagrams", "watch", "snapshot"];
  const rankOf = (path: string) => parts.findIndex((part) => partOf(path) === `analysis/${part}`);
  expect(importsWhere("lib/analysis", (file, name) => rankOf(name) > rankOf(file))).toEqual([]);
});

test("server never imports app or session, app never imports server or the simulator", () => {
  const banned: Readonly<Record<string, readonly string[]>> = {
    server: ["app/", "lib/tab/"],
    app: ["server/", "lib/simulator/sim/", "lib/simulator/verify/", "lib/cli/"],
  };
  const violations = Object.entries(banned).flatMap(([folder, prefixes]) =>
    importsWhere(folder, (_, name) => prefixes.some((prefix) => name.startsWith(prefix))),
  );
  expect(violations).toEqual([]);
});

test.each(["lib", "server", "app"])("%s never imports tests or the developer tools there", (folder) => {
  expect(importsWhere(folder, (_, name) => name.startsWith("tests/"))).toEqual([]);
});

function importsWhere(folder: string, matches: (file: string, name: string) => boolean): string[] {
  return sourcesIn(folder).flatMap((file) =>
    importsOf(file)
      .filter((name) => matches(file, name))
      .map((name) => `${file} imports ${name}`),
  );
}

test("no route imports another route's components, and shared code imports no route", () => {
  // The home page's files are directly in `app`.
  const routeOf = (path: string) => /^app\/((?:\(\w+\)\/)?[^/]+)\//.exec(path)?.[1] ?? "_components";
  const sharedInGroupOf = (path: string) => `${path.split("/")[1]}/_shared`;
  const crossings = importsWhere(
    "app",
    (file, name) =>
      name.startsWith("app/") &&
      // The build renders every route, and routes read the data that it computed.
      routeOf(file) !== "_build" &&
      name !== "app/_build/page-data" &&
      ![routeOf(file), sharedInGroupOf(file), "_shared"].includes(routeOf(name)),
  );
  expect(crossings).toEqual([]);
});

test("only stores and file readers import the converters of old data", () => {
  const isConverter = (path: string) => path.includes("/restore/");
  const users = sourcesIn("lib", "app", "server").filter(
    (file) => !isConverter(file) && importsOf(file).some(isConverter),
  );
  expect(users.sort()).toEqual([
    "app/(learn)/challenges/_components/design/draft.ts",
    "app/(teach)/_shared/lesson-drafts/has-stored-lessons.ts",
    "app/(teach)/_shared/lesson-drafts/lesson-storage.ts",
    "app/_shared/player/decode-run-link.ts",
    "lib/cli/command-line.ts",
    "lib/simulator/formats/histories/read-histories.ts",
    "lib/simulator/playback/replay.ts",
    "lib/tab/disk/journal-idb.ts",
    "lib/tab/disk/journal-opener.ts",
    "lib/teaching/challenge/design/design.ts",
    "lib/teaching/lesson/read.ts",
    "server/store/advance-counters.ts",
    "server/store/lab-store.ts",
    "server/store/redis-store.ts",
    "server/store/sqlite-store.ts",
  ]);
});

test("the running server imports no build code", () => {
  const isBuild = (path: string) => path.startsWith("server/build/");
  expect(importsWhere("server", (file, name) => !isBuild(file) && isBuild(name))).toEqual([]);
});

test("state machine outputs are dispatched in one place, shared by every host", () => {
  const placesOf = (output: RegExp) => sources.filter((file) => output.test(text.get(file) ?? ""));
  expect(placesOf(/(case |=== )"(set|cancel)-timer"/)).toEqual(["lib/cluster/runtime/dispatch-outputs.ts"]);
  expect(placesOf(/(case |=== )"fence"/)).toEqual(["lib/cluster/runtime/coordinator-host.ts"]);
});

test("yjs is imported in merge by its crdt file only", () => {
  const users = sourcesIn("lib/cluster/merge").filter((file) => importsOf(file).includes("yjs"));
  expect(users).not.toEqual([]);
  expect(users.every((file) => /^lib\/cluster\/merge\/rules\/crdt/.test(file))).toBe(true);
});

/** Identifiers that would bring time, randomness or I/O into deterministic code. */
const bannedWords: readonly RegExp[] = [
  /\bDate\b/,
  /\bMath\.(random|log|log2|log10|exp|pow|sin|cos|tan)\b/,
  /\bperformance\b/,
  /\bcrypto\b/,
  /\bset(Timeout|Interval|Immediate)\b/,
  /\b(async|await)\b/,
  /\bPromise\b/,
  /\bconsole\b/,
  /\b(window|document|navigator|localStorage)\b/,
  /\bprocess\b/,
];

test("the pure folders use no clock, randomness, promises or I/O", () => {
  const violations: string[] = [];
  for (const file of sourcesIn(...pureFolders.map((folder) => `lib/${folder}`))) {
    // These have a YAML `document`.
    if (partOf(file) === "teaching/lesson/files") continue;
    const code = withoutComments(text.get(file) ?? "");
    for (const word of bannedWords) if (word.test(code)) violations.push(`${file}: ${word.source}`);
  }
  expect(violations).toEqual([]);
});

/** Strips comments and string contents, which may mention banned identifiers. */
function withoutComments(code: string): string {
  return code
    .replaceAll(/\/\*[\s\S]*?\*\//g, "")
    .replaceAll(/"(?:[^"\\\n]|\\.)*"/g, '""')
    .replaceAll(/`(?:[^`\\]|\\.)*`/g, (template) =>
      [...template.matchAll(/\$\{([^}]*)\}/g)].map((m) => m[1]).join(" "),
    )
    .replaceAll(/\/\/.*$/gm, "");
}

test("there are no import cycles, including type-only ones", () => {
  const byName = new Map(sources.map((file) => [file.replace(/\.tsx?$/, ""), file]));
  const graph = new Map(
    sourcesIn("lib", "server", "app").map((file) => [
      file,
      importsOf(file).flatMap((name) => byName.get(name) ?? []),
    ]),
  );
  expect(firstCycle(graph)).toBeNull();
});

function firstCycle(graph: ReadonlyMap<string, readonly string[]>): string | null {
  const done = new Set<string>();
  const path: string[] = [];
  function visit(file: string): string | null {
    if (path.includes(file)) return [...path.slice(path.indexOf(file)), file].join(" → ");
    if (done.has(file)) return null;
    path.push(file);
    for (const next of graph.get(file) ?? []) {
      const cycle = visit(next);
      if (cycle !== null) return cycle;
    }
    path.pop();
    done.add(file);
    return null;
  }
  for (const file of graph.keys()) {
    const cycle = visit(file);
    if (cycle !== null) return cycle;
  }
  return null;
}

/** This only wires other modules together, so splitting it would scatter one job. */
const compositionFiles = ["server/pod/pod.ts"];

test("only composition files exceed 400 lines, and there are no barrel files", () => {
  const long = sources.filter(
    (file) => !compositionFiles.includes(file) && (text.get(file) ?? "").split("\n").length > 400,
  );
  const barrels = sources.filter((file) => /^export \* from/m.test(text.get(file) ?? ""));
  expect({ long, barrels }).toEqual({ long: [], barrels: [] });
});

test("the repository root has no unexpected tracked entries", ({ skip }) => {
  const { status, stdout } = spawnSync("git", ["ls-files", "-z"], { encoding: "utf8" });
  skip(status !== 0 || stdout === "", "this is not a git checkout");
  const known = [
    "package.json",
    "package-lock.json",
    "tsconfig.json",
    "next.config.js",
    "LICENSE",
    "README.md",
  ];
  const folders = ["app", "lib", "server", "public", "tests"];
  const entries = stdout.split("\0").flatMap((file) => /^[^./][^/]*/.exec(file) ?? []);
  expect(new Set(entries)).toEqual(new Set([...known, ...folders]));
});

test("browser code uses zod/mini, not the full zod build", () => {
  const large = sourcesIn("lib", "app").filter((file) => /from "zod"/.test(text.get(file) ?? ""));
  expect(large).toEqual([]);
});

test("exactly the routes that the base stylesheet leaves out load the full one", () => {
  const css = readFileSync("app/base.css", "utf8");
  const leftOut = [...css.matchAll(/@source not "\.\/((?:\(\w+\)\/)?[^/"]+)"/g)].map(
    ([, route]) => `app/${route}/layout.tsx`,
  );
  const loading = sources.filter((file) => importsOf(file).includes("app/_shared/theme/full-styles-layout"));
  expect(loading).not.toEqual([]);
  expect(loading.sort()).toEqual(leftOut.sort());
});
