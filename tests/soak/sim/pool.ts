import { join } from "node:path";
import { Worker } from "node:worker_threads";
import { build } from "esbuild";
import type { Seeds } from "../../../lib/cli/command-line";
import type { SoakFailure } from "./batch";

/** A unit of work for one worker. `row` indexes `guaranteeRows`. */
export type Batch = { readonly row: number; readonly seeds: Seeds; readonly shouldShrink: boolean };

/**
 * The young generation of V8's heap, in MB: large enough that the objects of a running seed are not
 * promoted to the old one.
 */
const youngMb = 64;

/** Runs batches on a pool of worker threads until `next` returns null. Calls `done` after each. */
export async function runBatches(
  cores: number,
  next: () => Batch | null,
  done: (batch: Batch, failures: readonly SoakFailure[]) => void,
): Promise<void> {
  const code = await workerCode();
  await Promise.all(Array.from({ length: cores }, () => runOn(startWorker(code), next, done)));
}

/**
 * Bundles the worker, which cannot load TypeScript. The bundle starts quickly and runs a quarter faster than under
 * tsx.
 */
async function workerCode(): Promise<string> {
  const entry = join(import.meta.dirname, "worker.ts");
  const options = { bundle: true, platform: "node", format: "cjs", write: false } as const;
  const { outputFiles } = await build({ entryPoints: [entry], ...options });
  return outputFiles[0]?.text ?? "";
}

function startWorker(code: string): Worker {
  return new Worker(code, {
    eval: true,
    execArgv: [],
    resourceLimits: { maxYoungGenerationSizeMb: youngMb },
  });
}

function runOn(
  worker: Worker,
  next: () => Batch | null,
  done: (batch: Batch, failures: readonly SoakFailure[]) => void,
): Promise<void> {
  return new Promise((resolve, reject) => {
    let batch: Batch | null = null;
    const dispatchNext = () => {
      batch = next();
      if (batch !== null) worker.postMessage(batch);
      else void worker.terminate().then(() => resolve());
    };
    worker.on("message", (failures: readonly SoakFailure[]) => {
      if (batch !== null) done(batch, failures);
      dispatchNext();
    });
    worker.on("error", reject);
    dispatchNext();
  });
}
