/** Matches a Worker's responses to requests by id. */
type Answers = {
  /** Calls `post` with a new request id and resolves with the response passed to `came`. */
  readonly ask: <Answer>(post: (id: number) => void) => Promise<Answer>;
  readonly came: (id: number, value: unknown) => void;
  /** Rejects all pending requests after a Worker failure. */
  readonly failed: (why: Error) => void;
};

type Waiting = { readonly resolve: (value: never) => void; readonly reject: (why: Error) => void };

export function createAnswers(): Answers {
  const waiting = new Map<number, Waiting>();
  let asked = 0;
  return {
    ask(post) {
      asked += 1;
      const id = asked;
      return new Promise((resolve, reject) => {
        waiting.set(id, { resolve, reject });
        post(id);
      });
    },
    came(id, value) {
      waiting.get(id)?.resolve(value as never);
      waiting.delete(id);
    },
    failed(why) {
      for (const { reject } of waiting.values()) reject(why);
      waiting.clear();
    },
  };
}

/**
 * Runs one request at a time in a Worker. A new request cancels the one in progress. `leave` terminates the Worker.
 */
export function createLastAsked<Question, Answer>(hire: () => Worker) {
  let worker: Worker | null = null;
  let isBusy = false;
  function leave(): void {
    worker?.terminate();
    worker = null;
    isBusy = false;
  }
  return {
    ask(question: Question, onAnswer: (answer: Answer) => void, isLast: (answer: Answer) => boolean): void {
      // Replacing a busy Worker is faster than waiting for its obsolete result.
      if (isBusy) leave();
      worker ??= hire();
      isBusy = true;
      worker.onmessage = ({ data }: MessageEvent<Answer>) => {
        onAnswer(data);
        if (isLast(data)) isBusy = false;
      };
      worker.postMessage(question);
    },
    /** Cancels the request in progress. An idle Worker is retained for reuse. */
    drop(): void {
      if (isBusy) leave();
    },
    leave,
  };
}

/** Beyond this, memory is the bottleneck instead of cores. */
const workersMost = 4;

/** The number of Workers to use for a long job on this machine. */
export const handsHere = () => Math.min(workersMost, Math.max(1, navigator.hardwareConcurrency ?? 2));
