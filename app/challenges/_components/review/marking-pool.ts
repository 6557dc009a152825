import { workerPoolSize } from "@/app/_shared/ui/worker-requests";
import type { Answer, Mark } from "@/lib/challenge/homework/answer";

const createWorker = () => new Worker(new URL("./review-worker.ts", import.meta.url), { type: "module" });

/** Far longer than any ordinary answer takes. One slow answer must not hold up the class. */
const timeoutMs = 60_000;

/** Marks answers in Workers, in order. Returns a function that cancels the rest. */
export function markInWorkers(
  answers: readonly (readonly [key: string, answer: Answer])[],
  onMark: (key: string, mark: Mark) => void,
): () => void {
  const queue = [...answers];

  function startLane(): () => void {
    let worker: Worker | null = null;
    let timer: ReturnType<typeof setTimeout> | undefined;
    function stop(): void {
      clearTimeout(timer);
      worker?.terminate();
      worker = null;
    }
    function run(key: string, answer: Answer): void {
      const finish = (mark: Mark) => {
        clearTimeout(timer);
        onMark(key, mark);
        takeNext();
      };
      const giveUp = (detail: string) => {
        stop();
        finish({ outcome: "unchecked", detail });
      };
      worker ??= createWorker();
      worker.onmessage = ({ data }: MessageEvent<Mark>) => finish(data);
      worker.onerror = () => giveUp("The simulator failed to load or to run this answer.");
      timer = setTimeout(() => giveUp("The replay took more than a minute."), timeoutMs);
      worker.postMessage(answer);
    }
    function takeNext(): void {
      const next = queue.shift();
      if (next === undefined) stop();
      else run(...next);
    }
    takeNext();
    return stop;
  }

  const stops = Array.from({ length: workerPoolSize() }, startLane);
  return () => {
    for (const stop of stops) stop();
  };
}
