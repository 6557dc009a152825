import type { Answer } from "@/lib/challenge/homework/answer";
import { markAnswer } from "@/lib/challenge/homework/mark";

self.onmessage = ({ data }: MessageEvent<Answer>) => {
  // A rejected promise would not reach the page's error handler by itself.
  markAnswer(data).then(
    (mark) => self.postMessage(mark),
    (error) => reportError(error),
  );
};
