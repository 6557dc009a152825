/** One act that injects no fault and waits for the teacher, so that a slow browser misses nothing. */
export const shortLesson = {
  name: "A short lesson",
  minutes: 5,
  acts: [
    {
      id: "vote",
      title: "Counting votes",
      minutes: 5,
      cluster: { preset: "yjs" },
      task: { do: "vote", ask: "Pizza on Friday?" },
      say: {
        predict: "Make a guess.",
        break: "Start voting.",
        see: "Keep voting.",
        explain: "The counts merge.",
      },
      predict: {
        ask: "Will every vote count?",
        answers: ["Certainly", "Hardly"],
        truth: { metric: "lostShare", upTo: [0, 1] },
      },
      seeMs: 120_000,
      result: "merge",
      takeaway: { term: "Convergence", text: "All copies end up equal." },
    },
  ],
};
