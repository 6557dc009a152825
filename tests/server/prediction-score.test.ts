import { expect, test } from "vitest";
import { must } from "@/lib/kernel/assert";
import { lessonSchema } from "@/lib/teaching/lesson/schema";
import { restartServer } from "../soak/class/open-class";
import { inOpenLab, type OpenLab } from "./open-lab";
import { phonePageOf } from "./phone-page";

/** A crashed primary is replaced, so the second answer is right, unless the act is cut short. */
const actNamed = (id: string) => ({
  id,
  title: id,
  minutes: 2,
  cluster: { preset: "postgres-async" },
  task: { do: "vote", ask: "Pizza?" },
  say: { predict: "Guess.", break: "Vote.", see: "Keep voting.", explain: "That is all." },
  predict: {
    ask: "Is there a failover?",
    answers: ["No", "Yes"],
    truth: { metric: "failovers", upTo: [0, 99] },
  },
  break: [{ afterMs: 10_000, do: "crash", site: "$leader" }],
  seeMs: 15_000,
  result: "failover",
});
const lesson = lessonSchema.parse({ name: "Three acts", minutes: 6, acts: ["a", "b", "cut"].map(actNamed) });

/** By student. Null abstains. */
async function predict(lab: OpenLab, answers: readonly (number | null)[]): Promise<void> {
  const act = lab.lab().snapshot().lesson?.act;
  const poll = act ? { act: act.id, poll: act.poll?.id } : { act: "", poll: lab.pod().question?.poll };
  for (const [student, index] of answers.entries())
    if (index !== null)
      lab
        .phone(student)
        .tab()
        ?.uplink.emit("answer", [{ ...poll, index }], () => {});
  await lab.time.sleep(1000);
}

async function play(lab: OpenLab): Promise<void> {
  await lab.command({ do: "next" });
  while (lab.lab().snapshot().lesson?.act?.step !== "explain") await lab.vote(0, 1, 2);
  await lab.time.sleep(5000);
}

test("at the end, each phone counts its own marked predictions, across a reload and a restart", async () => {
  const views = await inOpenLab({ lesson, students: 5 }, async (lab) => {
    const scores = () =>
      lab
        .views()
        .map(({ predictions }) =>
          predictions
            ?.map(({ answer, truth }) => (truth === null ? "?" : answer === truth ? "✓" : "✗"))
            .join(""),
        );
    await lab.command({ do: "act", id: "a" });
    await predict(lab, [1, 0, 0, null, null]);
    await play(lab);

    await lab.command({ do: "act", id: "b" });
    await predict(lab, [1, 0, 0, 0, null]);
    await lab.command({ do: "discuss" });
    await predict(lab, [null, 1, null, null, null]);
    await play(lab);

    await lab.command({ do: "whatIf" }, 10_000);
    await lab.command({ do: "ask", topic: "loss" });
    const kept = must(lab.pod().question, "a question").answers.findIndex((answer) =>
      answer.startsWith("No"),
    );
    await predict(lab, [kept]);
    await lab.vote(0, 1);
    await lab.command({ do: "crash", site: must(lab.pod().view.primary, "a primary") }, 20_000);
    await lab.command({ do: "backToLesson" });

    await lab.command({ do: "act", id: "cut" });
    await predict(lab, [1, 1, 1, 1, 1]);
    await lab.command({ do: "next" }, 3000);
    expect(scores()).toEqual(Array(5).fill(undefined));
    await lab.command({ do: "skip" });
    const expected = ["✓✓✓", "✗✓", "✗✗", "✗", undefined];
    expect(scores()).toEqual(expected);

    lab.phone(1).close(true);
    await restartServer(lab, 1000);
    await lab.phone(1).reopen();
    await lab.time.sleep(10_000);
    expect(scores()).toEqual(expected);
    return lab.views();
  });
  const pages = await Promise.all(views.map(phonePageOf));
  expect(pages.map(({ text }) => /complete\. (.*?) ?See what/.exec(text)?.[1])).toEqual([
    "3 of your 3 predictions were right.",
    "1 of your 2 predictions was right.",
    "None of your 2 predictions was right.",
    "Your prediction was wrong.",
    "",
  ]);
});
